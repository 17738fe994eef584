import FastJSON
import MKDriving
import MKExplaining
import MKPlatform

/// The parts of a `--json` result that a comparison needs.
struct ComparedRun {
  /// The document is held in memory.
  private static let byteCountMax: Int = 256_000_000

  let verdict: String
  /// The options, and a few figures of the whole run, as text.
  private(set) var run: [String: String] = [:]
  /// The operations per second of each kind, and of `all`.
  private(set) var rates: [String: Double] = [:]
  /// The latency quantiles of all operations, by name.
  let latencies: [String: Double]
  let errorCount: Double?
  /// Messages of nodes and services per operation.
  let messagesPerOperation: Double?
  /// The nodes' processor time per operation, in microseconds.
  ///
  /// It covers the load alone, as in the summary, if the system measured that.
  let microseconds: Double
  private(set) var peakMemory: Double?
  /// The count of each anomaly and each protocol violation, in the order of the file.
  private(set) var findings: [(kind: String, count: Double)] = []
  /// The figures of each full second of the load.
  private(set) var seconds: [[String: Double]] = []

  /// - Throws: `BenchFailure` when the file cannot be read, or holds something else.
  init(path: String) throws(BenchFailure) {
    let text: [UInt8]
    do throws(TextFileError) {
      text = try TextFile.contents(
        of: path, byteCountMax: Self.byteCountMax, reportProgress: ErrorStream.report)
    } catch {
      throw BenchFailure(error.description)
    }
    guard !text.isEmpty else { throw BenchFailure("\(path) is empty") }
    if (try? JSONDocument(text.bytes).text(of: "trials")) != nil {
      throw BenchFailure(
        "\(path) is the result of a hunt, which has no rates or latencies; compare takes the "
          + "results of two runs, such as stress 5a --json A.json")
    }
    do {
      let document: JSONDocument = try JSONDocument(text.bytes)
      try self.init(document)
    } catch {
      let reason: String = error is JSONError ? "it is not JSON (\(error))" : "\(error)"
      throw BenchFailure("\(path) is not a result of --json: \(reason)")
    }
  }

  init(_ document: JSONDocument) throws(JSONViewError) {
    verdict = try document["verdict"].string()
    var options: JSONViewValues = try document["run"].values()
    while let option: JSONView = options.next() { run[options.name] = try Self.text(of: option) }
    var kinds: JSONViewValues = try document["operations"].values()
    while let kind: JSONView = kinds.next() { rates[kinds.name] = try? kind["per_second"].double() }
    latencies = (try? Self.numbers(in: document["operations"]["all"]["latency"])) ?? [:]
    errorCount =
      try? document["operations"]["all"]["count"].double()
      - document["operations"]["all"]["ok"].double()
    messagesPerOperation = try? document["network"]["servers"]["messages_per_operation"].double()
    var processorSeconds: Double = 0
    var nodes: JSONViewValues = try document["nodes"].values()
    while let node: JSONView = nodes.next() {
      let usage: [String: Double] = try Self.numbers(in: node)
      processorSeconds += usage["user_seconds", default: 0] + usage["system_seconds", default: 0]
      if let memory: Double = usage["peak_memory_bytes"] {
        peakMemory = max(peakMemory ?? 0, memory)
      }
    }
    let checkedCount: Double = try document["checked"]["operations"].double()
    if let loadSeconds: Double = try? document["node_cpu_seconds"].double(),
      let count: Double = try? document["operations"]["all"]["count"].double(), count > 0
    {
      microseconds = loadSeconds * 1e6 / count
    } else if let share: Double = try? document["node_busy_share"].double(),
      let rate: Double = rates["all"], rate > 0
    {
      // In a result without `node_cpu_seconds`, the share and the rate cover the same period.
      microseconds = share * 1e6 / rate
    } else {
      microseconds = processorSeconds * 1e6 / max(checkedCount, 1)
    }
    for name in ["anomalies", "protocol_faults"] {
      var list: JSONViewValues = try document[name].values()
      while let finding: JSONView = list.next() {
        findings.append((try finding["kind"].string(), try finding["count"].double()))
      }
    }
    seconds = try Self.fullSecondsOfLoad(in: document)
  }

  /// Reads the timeline, without the shorter interval at the end of the load and without the recovery.
  private static func fullSecondsOfLoad(in document: JSONDocument) throws(JSONViewError)
    -> [[String: Double]]
  {
    var intervals: [[String: Double]] = []
    var timeline: JSONViewValues = try document["timeline"].values()
    while let interval: JSONView = timeline.next() { intervals.append(try numbers(in: interval)) }
    // Before 1.4.19, the duration ended at the last completion, which can be just before a full second.
    let duration: Double = (try? document["run"]["seconds"].double()) ?? .infinity
    let loadCount: Int = max(Quantity.clamped(duration.rounded()), 0)
    return intervals.prefix(loadCount).filter { $0["seconds"] == 1 }
  }

  /// The members of an object that are numbers.
  private static func numbers(in object: JSONView) throws(JSONViewError) -> [String: Double] {
    var numbers: [String: Double] = [:]
    var members: JSONViewValues = try object.values()
    while let member: JSONView = members.next() {
      if member.kind == .number { numbers[members.name] = try? member.double() }
    }
    return numbers
  }

  /// Formats a value for a table; equal numbers get the same text, however they are spelled.
  private static func text(of value: JSONView) throws(JSONViewError) -> String {
    switch value.kind {
    case .null: return "none"
    case .boolean: return String(try value.boolean())
    case .string: return try value.string()
    case .number:
      // A seed may have more digits than a Double holds.
      if let integer: UInt64 = try? value.integer(as: UInt64.self) { return String(integer) }
      return try value.double().exactText
    case .array, .object:
      var texts: [String] = []
      var elements: JSONViewValues = try value.values()
      while let element: JSONView = elements.next() { texts.append(try text(of: element)) }
      return texts.joined(separator: " ")
    }
  }
}
