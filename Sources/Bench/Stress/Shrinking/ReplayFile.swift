import Checking
import Cluster
import CommandOptions
import Driving
import FastJSON
import Platform

// A file with a run to play, a JSON object a line. The first has the options that the run needs, the others
// what clients ask, one after the other:
//
//     {"options":["--workload","kafka","--node-count","2"],"held":["n0 n1 3"]}
//     {"src":"c2","dest":"n0","body":{"type":"send","key":"0","msg":1},"meanwhile":1}
//     {"src":"c3","dest":"n1","body":{"type":"poll"}}
//     {"begin":"partition","of":["n0 n1","n1 n0"]}
//     {"src":"c3","dest":"n1","body":{"type":"poll"},"wait":200}
//     {"end":"partition"}
//
// `meanwhile` says how many of the requests that follow do not wait for the reply, `wait` how many
// milliseconds pass before the request, and `held` which messages between nodes are held back: here the third
// of n0 to n1. Faults are those of `--nemesis`; one that does not end lasts as long as the requests.

extension Options {
  /// The sections whose options a replay file may set: the load and the cluster.
  private static let writtenSections: Set<OptionSection> = [
    .load, .cluster, .keys, .kafka, .sets, .transactions,
  ]

  /// The same options with the run of their file, if they name one.
  ///
  /// - Throws: `BenchFailure` that says where the file is wrong.
  func readingReplay() throws -> Options {
    guard let replayPath else { return self }
    guard let text = TextFile.read(replayPath) else {
      throw BenchFailure("\(PrintableText.of(replayPath)) cannot be read")
    }
    let lines = text.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    func failure(_ line: Int, _ reason: String) -> BenchFailure {
      BenchFailure("\(PrintableText.of(replayPath)), line \(line + 1): \(reason)")
    }
    guard let head = try? JSONValue(parsing: Array(lines[0]).bytes),
      let words = head["options"]?.strings
    else { throw failure(0, "it begins with {\"options\":[…]}") }
    var options: Options
    do throws(UsageError) {
      options = try merged(with: words)
    } catch {
      throw failure(0, error.message)
    }
    var operationLines: [Int] = []
    let run = try WrittenRun(
      parsing: lines, nodeCount: options.nodeCount, &operationLines, failure)
    options = options.playing(run)
    let nodes = NodeNames(count: options.nodeCount)
    options.held = .these(
      try (head["held"]?.strings ?? []).map { text in
        guard let message = HeldMessage(text, between: nodes) else {
          throw failure(0, "\(PrintableText.of(text)) is no message between these nodes")
        }
        return message
      })
    let workload = options.makeWorkload(seed: 0)
    workload.makeClients(options.clientCount)
    var values: Set<String> = []
    for (number, operation) in zip(operationLines, run.operations) {
      if workload.beginWritten(operation.client, 0, operation.body) == nil {
        throw failure(number, "this is no request of \(options.workload.rawValue)'s clients")
      }
      for value in operation.body.singularValues where !values.insert(value).inserted {
        throw failure(number, "\(PrintableText.of(value)) is sent a second time")
      }
    }
    return options
  }

  /// The options of a file's first line, overridden by those set here.
  private func merged(with words: [String]) throws(UsageError) -> Options {
    guard case .run(let written) = try Self.table.parse(words), written.programArguments.isEmpty
    else { throw UsageError(message: "it has what is no option") }
    for option in Self.rows where !Self.writtenSections.contains(option.section) {
      guard option.words(for: written, unlike: Options()).isEmpty else {
        throw UsageError(message: "\(option.name) is for the command line")
      }
    }
    let table = OptionTable(
      Self.rows, defaults: written,
      helpText: OptionTable<Options>.HelpText(introduction: "", conclusion: ""),
      takeRest: { $0.programArguments += $1 })
    guard case .run(let options) = try table.parse(self.words) else { return self }
    return options
  }

  /// The options that play a written run, with no random operations.
  func playing(_ run: WrittenRun) -> Options {
    var options = self
    options.written = run
    options.operationCount = run.operations.count
    options.ratePerSecond = 0
    options.timeLimitSeconds = haste == nil ? 86_400 : 10
    options.kafka.crashSeconds = 0
    options.kafka.crashRatio = nil
    let count = run.clientCount(nodeCount: nodeCount)
    let group = workload == .linKV ? LinKVGroups.clientCount(nodeCount: nodeCount) : 1
    options.clientCount = (count + group - 1) / group * group
    return options
  }
}

extension WrittenRun {
  /// Reads the lines after the first, and says on which of them the operations stand.
  fileprivate init(
    parsing lines: [ArraySlice<UInt8>], nodeCount: Int, _ operationLines: inout [Int],
    _ failure: (Int, String) -> BenchFailure
  ) throws(BenchFailure) {
    self.init()
    let nodes = NodeNames(count: nodeCount)
    var slots = ClientSlots(nodeCount: nodeCount)
    var nodesOfClients: [Int: Int] = [:]
    for (number, line) in lines.enumerated() where number > 0 && !line.isEmpty {
      guard let value = try? JSONValue(parsing: Array(line).bytes) else {
        throw failure(number, "it is no JSON")
      }
      if value["begin"] != nil || value["end"] != nil {
        if let reason = take(value, between: nodes) { throw failure(number, reason) }
        continue
      }
      guard let source = value["src"]?.string, source.first == "c",
        let client = Int(source.dropFirst())
      else { throw failure(number, "src is a client, such as c1") }
      guard let node = value["dest"]?.string.flatMap({ nodes.node(named: Array($0.utf8).bytes) })
      else { throw failure(number, "dest is a node, such as n0, of \(nodeCount)") }
      guard nodesOfClients.updateValue(node, forKey: client) ?? node == node else {
        throw failure(number, "\(source) has asked another node before")
      }
      guard let body = WrittenBody(inLine: Array(line)) else {
        throw failure(number, "body is an object with a type")
      }
      let overlap = value["meanwhile"]?.number ?? 0
      guard (0...1_000_000).contains(overlap) else {
        throw failure(number, "meanwhile is a number of lines")
      }
      let pause = value["wait"]?.number ?? 0
      guard (0...1_000_000).contains(pause) else {
        throw failure(number, "wait is a number of milliseconds")
      }
      operationLines.append(number)
      operations.append(
        Operation(
          client: slots.slot(of: client, node: node), body: body, overlap: Int(overlap),
          pause: Int(pause)))
    }
    if operations.isEmpty { throw failure(1, "there is no request") }
    faults = faults.compactMap {
      $0.during($0.operations.lowerBound..<min($0.operations.upperBound, operations.count))
    }
  }

  /// Reads the beginning or the end of a fault.
  ///
  /// - Returns: what is wrong with it.
  private mutating func take(_ value: JSONValue, between nodes: NodeNames) -> String? {
    let word = (value["begin"] ?? value["end"])?.string ?? ""
    guard let kind = FaultKind(rawValue: word) else {
      return "there are \(FaultKind.allCases.map(\.rawValue).joined(separator: ", "))"
    }
    let current = faults.lastIndex { $0.kind == kind && $0.operations.upperBound == .max }
    guard value["begin"] != nil else {
      guard let current else { return "no \(word) has begun" }
      faults[current].operations = faults[current].operations.lowerBound..<operations.count
      return nil
    }
    if current != nil { return "another \(word) has not ended" }
    let fault = WrittenFault(
      kind: kind, targets: value["of"]?.strings ?? [],
      operations: operations.count..<Int.max)
    guard fault.event(between: nodes) != nil else {
      return "of is a list of nodes, or of links such as \"n0 n1\""
    }
    faults.append(fault)
    return nil
  }
}

extension Options {
  /// The file that plays the written run of these options.
  var replayFile: String {
    var head = Options()
    head.workload = workload
    head.keys = keys
    head.kafka = kafka
    head.kafka.crashSeconds = Options().kafka.crashSeconds
    head.sets = sets
    head.transactions = transactions
    head.network = network
    head.staleness = staleness
    head.seed = network.isInstant ? nil : seed
    let nodes = NodeNames(count: nodeCount)
    let firstClient = makeWorkload(seed: 0).setup(nodes) == nil ? nodeCount : 2 * nodeCount
    var emitter = JSONEmitter(capacity: 4096)
    emitter.line { emitter in
      emitter.member("options", head.words)
      if case .these(let messages)? = held, !messages.isEmpty {
        emitter.member("held", messages.map(\.text))
      }
    }
    for (number, operation) in (written?.operations ?? []).enumerated() {
      for fault in written?.faults ?? [] where fault.operations.upperBound == number {
        emitter.line { $0.member("end", fault.kind.rawValue) }
      }
      for fault in written?.faults ?? [] where fault.operations.lowerBound == number {
        emitter.line { emitter in
          emitter.member("begin", fault.kind.rawValue)
          emitter.member("of", fault.targets)
        }
      }
      emitter.line { emitter in
        emitter.member("src", "c\(firstClient + operation.client)")
        emitter.member("dest", nodes.name(of: operation.client % nodeCount))
        emitter.name("body")
        emitter.raw(operation.body.text.bytes)
        if operation.overlap > 0 { emitter.member("meanwhile", operation.overlap) }
        if operation.pause > 0 { emitter.member("wait", operation.pause) }
      }
    }
    return emitter.text
  }
}

extension WrittenBody {
  /// Values that a run may send only once, since checkers rely on their being unique.
  var singularValues: [String] {
    func text(_ value: [UInt8]?) -> String { String(decoding: value ?? [], as: UTF8.self) }
    switch type {
    case "send": return ["\(text(self["key"])) \(text(self["msg"]))"]
    case "broadcast": return [text(self["message"])]
    case "add": return self["element"].map { [text($0)] } ?? []
    case "txn":
      return elements("txn").compactMap { step in
        let parts = ObjectMember.elements(of: step.bytes).map(text)
        return parts.first == "\"r\"" ? nil : parts.dropFirst().joined(separator: " ")
      }
    default: return []
    }
  }
}

extension JSONEmitter {
  /// Appends an object and a newline.
  fileprivate mutating func line(_ members: (inout JSONEmitter) -> Void) {
    beginObject()
    members(&self)
    endObject()
    newline()
  }
}
