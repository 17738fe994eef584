import Driving
import FastJSON

/// What a comparison needs of a run's result, as `--json` has written it.
struct ComparedRun {
  let verdict: String
  /// The options, and a few figures of the whole run.
  let run: [String: JSONValue]
  /// The figures of each kind of operation, and of all.
  let operations: [String: JSONValue]
  let serverMessagesPerOperation: Double?
  let nodes: [JSONValue]
  let checkedOperationCount: Double
  /// How often each anomaly and each protocol fault was found, in the order of the file.
  let findings: [(kind: String, count: Double)]
  /// What happened in each second.
  let timeline: [[String: Double]]

  /// - Throws: `BenchFailure` when the file cannot be read, or holds something else.
  static func read(_ path: String) throws(BenchFailure) -> ComparedRun {
    guard let text = TextFile.read(path) else { throw BenchFailure("\(path) cannot be read") }
    let document: JSONValue
    do {
      document = try JSONValue(parsing: text.bytes)
    } catch {
      throw BenchFailure("\(path) is no result of --json: it is not JSON (\(error.description))")
    }
    guard let run = ComparedRun(document) else {
      throw BenchFailure("\(path) is no result of --json: it is JSON of another kind")
    }
    return run
  }

  /// A result; `nil` for a document that is none.
  private init?(_ document: JSONValue) {
    guard let verdict = document["verdict"]?.string, let run = document["run"]?.members,
      let operations = document["operations"]?.members, let nodes = document["nodes"]?.elements,
      let checkedOperationCount = document["checked"]?["operations"]?.number,
      let anomalies = document["anomalies"]?.elements,
      let faults = document["protocol_faults"]?.elements,
      let timeline = document["timeline"]?.elements
    else { return nil }
    self.verdict = verdict
    self.run = run
    self.operations = operations
    serverMessagesPerOperation =
      document["network"]?["servers"]?["messages_per_operation"]?.number
    self.nodes = nodes
    self.checkedOperationCount = checkedOperationCount
    findings = (anomalies + faults).compactMap { finding in
      guard let kind = finding["kind"]?.string, let count = finding["count"]?.number else {
        return nil
      }
      return (kind, count)
    }
    self.timeline = timeline.map { ($0.members ?? [:]).compactMapValues(\.number) }
  }
}
