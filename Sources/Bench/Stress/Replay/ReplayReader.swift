import FastJSON
import MKChecking
import MKCluster
import MKDriving
import MKExplaining
import MKPlatform

/// Reads the requests and faults of a replay file, and refuses whatever would not be played as written.
struct ReplayReader {
  /// A limit is needed because the load scans all clients for each request.
  private static let clientCountMax: Int = 10_000
  private static let messageNumberMax: Int = 1_000_000
  private static let overlapMax: Int = 1_000_000
  private static let pauseMillisecondsMax: Int = 1_000_000

  private let options: Options
  private let workload: WorkloadDescription
  private let nodes: NodeNames
  private var run: Replay = Replay()
  private var slots: ClientSlots
  private var nodesOfClients: [Int: Int] = [:]
  /// The index of each fault that has not ended.
  private var openFaults: [FaultKind: Int] = [:]
  /// The values that have been sent, by key, if the checker relies on their being unique.
  private var sentValues: [[UInt8]: Set<[UInt8]>] = [:]

  /// Creates a reader for a run with the workload and the nodes of `options`.
  init(_ options: Options) {
    self.options = options
    workload = options.workload.description
    nodes = NodeNames(count: options.nodeCount)
    slots = ClientSlots(nodeCount: options.nodeCount)
  }

  /// Reads a line after the options.
  mutating func read(_ bytes: RawSpan) throws(ReplayError) {
    let line: JSONDocument = try JSONDocument(replayLine: bytes)
    if (try? line.root.member("begin") != nil) == true {
      try beginFault(line)
    } else if (try? line.root.member("end") != nil) == true {
      try endFault(line)
    } else {
      try readRequest(line)
    }
  }

  /// Returns the run.
  ///
  /// Faults that have not ended last until its end.
  consuming func finish() -> Replay {
    for index in openFaults.values { endFault(at: index) }
    return run
  }

  // MARK: Requests

  private mutating func readRequest(_ line: JSONDocument) throws(ReplayError) {
    try line.checkNames(
      of: "a request", allowed: ["src", "dest", "body", "meanwhile", "wait", "held", "id"])
    let source: String = (try? line["src"].string()) ?? ""
    guard source.first == "c", let client: Int = Int(source.dropFirst()), client >= 0 else {
      throw line.mismatch("src", "a client, such as \"c1\"")
    }
    let destination: [UInt8] = Array(((try? line["dest"].string()) ?? "").utf8)
    guard let node: Int = nodes.node(named: destination.bytes) else {
      let count: Int = options.nodeCount
      let last: String = count == 1 ? "" : " to \"\(nodes.name(of: count - 1))\""
      throw line.mismatch("dest", "a node of --node-count \(count): \"n0\"\(last)")
    }
    guard nodesOfClients.updateValue(node, forKey: client) ?? node == node else {
      throw ReplayError("\(source) has used another node before, and a client stays with one node")
    }
    guard nodesOfClients.count <= Self.clientCountMax else {
      throw ReplayError(
        "there are more clients than the limit of \(Quantity.grouped(Self.clientCountMax))")
    }
    guard let body: ReplayBody = line.text(of: "body").flatMap({ ReplayBody($0) }) else {
      throw line.mismatch("body", "an object with a string as its type")
    }
    try check(body)
    run.operations.append(
      Replay.Operation(
        client: slots.slot(of: client, node: node), body: body,
        overlap: try Self.count("meanwhile", in: line, upTo: Self.overlapMax, unit: "requests"),
        pause: try Self.count(
          "wait", in: line, upTo: Self.pauseMillisecondsMax, unit: "milliseconds"),
        held: try heldMessages(in: line)))
  }

  private func heldMessages(in line: JSONDocument) throws(ReplayError) -> [HeldMessage] {
    guard let text: [UInt8] = line.text(of: "held") else { return [] }
    guard text.first == UInt8(ascii: "["),
      let entries: [[UInt8]] = try? line["held"].map({ line.bytes.extracting($1.slice).copy }),
      entries.allSatisfy({ $0.first == UInt8(ascii: "{") })
    else {
      throw line.mismatch(
        "held", "an array of objects")
    }
    var identities: Set<HeldMessage> = []
    return try entries.map { entry throws(ReplayError) in
      let message: HeldMessage = try heldMessage(JSONDocument(replayLine: entry.bytes))
      guard identities.insert(message.identity).inserted else {
        throw ReplayError(
          "held names a message twice: \(PrintableText.of(entry, byteCountMax: 80))")
      }
      return message
    }
  }

  private func heldMessage(_ entry: JSONDocument) throws(ReplayError) -> HeldMessage {
    try entry.checkNames(
      of: "a held message", allowed: ["src", "dest", "type", "number", "delay", "blocks"])
    guard let source: String = try? entry["src"].string(),
      let destination: String = try? entry["dest"].string(),
      let link: MessageLink = MessageLink(from: source, to: destination, between: nodes)
    else {
      throw ReplayError(
        "src and dest of a held message must be two nodes, or a node and a service, within "
          + "--node-count \(options.nodeCount)")
    }
    guard let type: String = try? entry["type"].string() else {
      throw entry.mismatch("type", "the type of the held message")
    }
    guard
      let blocks: Bool = entry.text(of: "blocks") == nil ? false : try? entry["blocks"].boolean()
    else { throw entry.mismatch("blocks", "true or false") }
    func positive(_ name: String, upTo limit: Int) throws(ReplayError) -> Int? {
      guard entry.text(of: name) != nil else { return nil }
      guard let number: Int = try? Int(exactly: entry[name].double()), 1...limit ~= number else {
        throw entry.mismatch(name, "a whole number from 1 to \(Quantity.grouped(limit))")
      }
      return number
    }
    return HeldMessage(
      link: link, type: type, index: try (positive("number", upTo: Self.messageNumberMax) ?? 1) - 1,
      delayMilliseconds: try positive("delay", upTo: HeldMessage.delayMillisecondsMax),
      blocks: blocks)
  }

  private mutating func check(_ body: ReplayBody) throws(ReplayError) {
    guard let index: Int = workload.rpcIndex(of: body) else {
      let type: String = PrintableText.of(body.type, byteCountMax: 40)
      let hint: String =
        ["init", "topology"].contains(type) ? "; the bench sends \(type) itself" : ""
      throw ReplayError(
        "type is \"\(type)\", and the requests of \(workload.name) are "
          + workload.rpcs.map { "\($0.type)" }.joined(separator: ", ") + hint)
    }
    let text: [UInt8] = body.text
    try JSONDocument(replayLine: text.bytes).check(workload.rpcs[index])
    guard workload.uniqueness != .none else { return }
    for literal in workload.rpcs[index].literals(in: text.bytes) {
      if let key: [UInt8] = literal.key { try check(value: literal.text, of: key) }
    }
  }

  private mutating func check(value: [UInt8], of key: [UInt8]) throws(ReplayError) {
    func shown(_ text: [UInt8]) -> String { PrintableText.of(text, byteCountMax: 60) }
    if options.hasGeneratedPayloads, options.kafka.value(of: value) ?? .max > 1_000_000 {
      throw ReplayError(
        "msg is \(shown(value)), and must be a value that --payload \(options.kafka.payload.rawValue) "
          + "generates; without --payload, any value is allowed")
    }
    guard sentValues[canonicalSpelling(key), default: []].insert(canonicalSpelling(value)).inserted
    else {
      throw ReplayError(
        "\(shown(value)) is sent a second time\(key.isEmpty ? "" : " to key \(shown(key))"), and the "
          + "checker needs distinct values")
    }
  }

  /// Returns a member that is a count, or 0 if it is absent.
  private static func count(_ name: String, in line: JSONDocument, upTo limit: Int, unit: String)
    throws(ReplayError) -> Int
  {
    guard (try? line.root.member(name) != nil) == true else { return 0 }
    // Some tools write 200 as 200.0.
    guard let number: Int = try? Int(exactly: line[name].double()), 0...limit ~= number else {
      throw line.mismatch(name, "a whole number of \(unit) up to \(Quantity.grouped(limit))")
    }
    return number
  }

  // MARK: Faults

  private mutating func beginFault(_ line: JSONDocument) throws(ReplayError) {
    try line.checkNames(of: "the beginning of a fault", allowed: ["begin", "of"])
    let kind: FaultKind = try Self.kind("begin", in: line)
    guard openFaults[kind] == nil else {
      throw ReplayError("another \(kind.rawValue) has not ended")
    }
    let fault: ReplayFault = ReplayFault(
      kind: kind, targets: (try? line["of"].map { $0.isEmpty ? try $1.string() : "" }) ?? [],
      operations: run.operations.count..<run.operations.count)
    guard fault.event(between: nodes) != nil else {
      let form: String =
        kind.blocksLinks
        ? "links between two nodes, such as [\"n0 n1\"]" : "nodes, such as [\"n0\"]"
      throw line.mismatch("of", "an array of \(form), within --node-count \(options.nodeCount)")
    }
    openFaults[kind] = run.faults.count
    run.faults.append(fault)
  }

  private mutating func endFault(_ line: JSONDocument) throws(ReplayError) {
    try line.checkNames(of: "the end of a fault", allowed: ["end"])
    let kind: FaultKind = try Self.kind("end", in: line)
    guard let index: Int = openFaults.removeValue(forKey: kind) else {
      throw ReplayError("no \(kind.rawValue) has begun")
    }
    endFault(at: index)
  }

  private mutating func endFault(at index: Int) {
    run.faults[index].operations = run.faults[index].operations.lowerBound..<run.operations.count
  }

  private static func kind(_ name: String, in line: JSONDocument) throws(ReplayError) -> FaultKind {
    guard let kind: FaultKind = try? FaultKind(rawValue: line[name].string()) else {
      throw line.mismatch(
        name, "one of \(FaultKind.allCases.map(\.rawValue).joined(separator: ", "))")
    }
    return kind
  }
}
