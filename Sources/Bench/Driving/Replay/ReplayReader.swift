import Explaining
import Checking
import Cluster
import FastJSON
import Platform

/// Reads the requests and faults of a replay file, and refuses whatever would not be played as written.
package struct ReplayReader {
  /// The reason why a line is refused.
  package struct Refusal: Error {
    package let reason: String

    package init(_ reason: String) { self.reason = reason }
  }

  private typealias Members = [(name: String, value: [UInt8])]

  /// A limit is needed because the load scans all clients for each request.
  private static let clientCountMax: Int = 10_000
  private static let overlapMax: Int = 1_000_000
  private static let pauseMillisecondsMax: Int = 1_000_000

  private let nodes: NodeNames
  private let schema: MessageSchema
  private let payload: PayloadShape?
  private let kafka: KafkaOptions
  private var run: Replay = Replay()
  private var slots: ClientSlots
  private var nodesOfClients: [Int: Int] = [:]
  /// The index of each fault that has not ended.
  private var openFaults: [FaultKind: Int] = [:]
  /// The values that have been sent, by key.
  ///
  /// Checkers rely on their being unique.
  private var sentValues: [[UInt8]: Set<[UInt8]>] = [:]

  /// Creates a reader for a run with the workload and the nodes of `options`.
  package init(_ options: Options) {
    nodes = NodeNames(count: options.nodeCount)
    schema = MessageSchema(options.workload)
    kafka = options.kafka
    payload = options.workload == .kafka && kafka.payload != .integer ? kafka.payload : nil
    slots = ClientSlots(nodeCount: options.nodeCount)
  }

  /// Returns the members of a line that is one JSON object.
  package static func members(of line: RawSpan) throws(Refusal) -> [(name: String, value: [UInt8])]
  {
    var scanner: JSONScanner = JSONScanner(line)
    var members: Members = []
    do throws(JSONError) {
      try scanner.beginObject()
      while let name: JSONString = try scanner.nextName() {
        members.append((scanner.text(of: name), line.extracting(try scanner.value()).copy))
      }
      try scanner.end()
    } catch {
      let hint: String = error.kind == .invalidUTF8 ? "; save the file as UTF-8" : ""
      throw Refusal("each line must be one JSON object: \(error.description)\(hint)")
    }
    return members
  }

  /// Throws if an object has a member that is not allowed, or has one twice.
  package static func check(
    _ members: [(name: String, value: [UInt8])], of object: String, allowed: [String]
  ) throws(Refusal) {
    let problem: String? = MessageSchema.problem(
      in: members.map(\.name), of: object, allowed: allowed)
    if let problem { throw Refusal(problem) }
  }

  /// Reads a line after the options.
  package mutating func read(_ line: RawSpan) throws(Refusal) {
    let members: Members = try Self.members(of: line)
    if members.contains(where: { $0.name == "begin" }) {
      try beginFault(members)
    } else if members.contains(where: { $0.name == "end" }) {
      try endFault(members)
    } else {
      try readRequest(members)
    }
  }

  /// Returns the run.
  ///
  /// Faults that have not ended last until its end.
  package consuming func finish() throws(Refusal) -> Replay {
    guard !run.operations.isEmpty else { throw Refusal("there is no request") }
    for index in openFaults.values { endFault(at: index) }
    return run
  }

  // MARK: Requests

  private mutating func readRequest(_ members: Members) throws(Refusal) {
    try Self.check(
      members, of: "a request", allowed: ["src", "dest", "body", "meanwhile", "wait", "id"])
    let source: String = Self.string("src", in: members) ?? ""
    guard source.first == "c", let client: Int = Int(source.dropFirst()), client >= 0 else {
      throw Self.refusal("src", in: members, "a client, such as \"c1\"")
    }
    let destination: [UInt8] = Array((Self.string("dest", in: members) ?? "").utf8)
    guard let node: Int = nodes.node(named: destination.bytes) else {
      let last: String = nodes.count == 1 ? "" : " to \"\(nodes.name(of: nodes.count - 1))\""
      throw Self.refusal(
        "dest", in: members, "a node of --node-count \(nodes.count): \"n0\"\(last)")
    }
    guard nodesOfClients.updateValue(node, forKey: client) ?? node == node else {
      throw Refusal("\(source) has used another node before, and a client stays with one node")
    }
    guard nodesOfClients.count <= Self.clientCountMax else {
      throw Refusal(
        "there are more clients than the limit of \(Quantity.grouped(Self.clientCountMax))")
    }
    guard let body: ReplayBody = Self.value("body", in: members).flatMap({ ReplayBody($0) })
    else {
      throw Self.refusal("body", in: members, "an object with a string as its type")
    }
    if let problem: String = schema.problem(in: body) { throw Refusal(problem) }
    try checkValues(of: body)
    run.operations.append(
      Replay.Operation(
        client: slots.slot(of: client, node: node), body: body,
        overlap: try Self.integer(
          "meanwhile", in: members, upTo: Self.overlapMax, unit: "requests"),
        pause: try Self.integer(
          "wait", in: members, upTo: Self.pauseMillisecondsMax, unit: "milliseconds")))
  }

  private mutating func checkValues(of body: ReplayBody) throws(Refusal) {
    guard schema.workload != .echo, schema.workload != .linKV else { return }
    var values: [(value: [UInt8], key: [UInt8])] = []
    schema.forEachLiteral(in: body, key: { _ in }, value: { values.append(($0, $1)) })
    for (value, key) in values {
      func shown(_ text: [UInt8]) -> String { PrintableText.of(text, byteCountMax: 60) }
      if let payload {
        var reader: PolledValueReader = PolledValueReader(kafka)
        guard reader.value(of: value.bytes) ?? .max <= 1_000_000 else {
          throw Refusal(
            "msg is \(shown(value)), and must be a value that --payload \(payload.rawValue) generates; "
              + "without --payload, any value is allowed")
        }
      }
      guard
        sentValues[Aliases.canonical(key), default: []].insert(Aliases.canonical(value)).inserted
      else {
        throw Refusal(
          "\(shown(value)) is sent a second time\(key.isEmpty ? "" : " to key \(shown(key))"), and the "
            + "checker needs distinct values")
      }
    }
  }

  // MARK: Faults

  private mutating func beginFault(_ members: Members) throws(Refusal) {
    try Self.check(members, of: "the beginning of a fault", allowed: ["begin", "of"])
    let kind: FaultKind = try Self.kind("begin", in: members)
    guard openFaults[kind] == nil else { throw Refusal("another \(kind.rawValue) has not ended") }
    let targets: [UInt8] = Self.value("of", in: members) ?? []
    let elements: [[UInt8]] = ObjectMember.elements(of: targets.bytes)
    let fault: ReplayFault = ReplayFault(
      kind: kind, targets: elements.map { Self.string($0) ?? "" },
      operations: run.operations.count..<run.operations.count)
    guard fault.event(between: nodes) != nil else {
      let form: String =
        kind.isOfLinks ? "links between two nodes, such as [\"n0 n1\"]" : "nodes, such as [\"n0\"]"
      throw Self.refusal(
        "of", in: members, "an array of \(form), within --node-count \(nodes.count)")
    }
    openFaults[kind] = run.faults.count
    run.faults.append(fault)
  }

  private mutating func endFault(_ members: Members) throws(Refusal) {
    try Self.check(members, of: "the end of a fault", allowed: ["end"])
    let kind: FaultKind = try Self.kind("end", in: members)
    guard let index: Int = openFaults.removeValue(forKey: kind) else {
      throw Refusal("no \(kind.rawValue) has begun")
    }
    endFault(at: index)
  }

  private mutating func endFault(at index: Int) {
    run.faults[index].operations = run.faults[index].operations.lowerBound..<run.operations.count
  }

  // MARK: Members

  private static func value(_ name: String, in members: Members) -> [UInt8]? {
    members.first { $0.name == name }?.value
  }

  /// Returns the characters of a JSON string, or `nil` for any other value.
  package static func string(_ text: [UInt8]) -> String? {
    var scanner: JSONScanner = JSONScanner(text.bytes)
    guard let string: JSONString = try? scanner.string() else { return nil }
    return scanner.text(of: string)
  }

  private static func string(_ name: String, in members: Members) -> String? {
    value(name, in: members).flatMap(string)
  }

  /// Returns a member that is a count, or 0 if it is absent.
  private static func integer(
    _ name: String, in members: Members, upTo limit: Int, unit: String
  ) throws(Refusal) -> Int {
    guard let text: [UInt8] = value(name, in: members) else { return 0 }
    // Some tools write 200 as 200.0.
    guard
      let number: Int = Double(String(decoding: text, as: UTF8.self)).flatMap({ Int(exactly: $0) }),
      (0...limit).contains(number)
    else {
      throw refusal(name, in: members, "a whole number of \(unit) up to \(Quantity.grouped(limit))")
    }
    return number
  }

  private static func kind(_ name: String, in members: Members) throws(Refusal) -> FaultKind {
    guard let kind: FaultKind = string(name, in: members).flatMap({ FaultKind(rawValue: $0) })
    else {
      throw refusal(
        name, in: members, "one of \(FaultKind.allCases.map(\.rawValue).joined(separator: ", "))")
    }
    return kind
  }

  private static func refusal(_ name: String, in members: Members, _ expectation: String) -> Refusal
  {
    let found: String? = value(name, in: members).map { PrintableText.of($0, byteCountMax: 60) }
    return Refusal("\(name) is \(found ?? "missing"), and must be \(expectation)")
  }
}
