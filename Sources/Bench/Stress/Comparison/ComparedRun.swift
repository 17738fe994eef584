import Driving
import FastJSON
import Platform

/// The parts of a `--json` result that a comparison needs.
struct ComparedRun {
  /// The whole document is held in memory.
  private static let byteCountMax: Int = 256_000_000

  let verdict: String
  /// The options, and a few figures of the whole run.
  let run: [String: JSONValue]
  /// The figures of each kind of operation, and of all.
  let operations: [String: JSONValue]
  let errorCount: Double?
  /// Messages of nodes and services per operation.
  let messageShare: Double?
  /// The nodes' processor time per operation.
  let microseconds: Double?
  let peakMemory: Double?
  /// The count of each anomaly and each protocol violation, in the order of the file.
  let findings: [(kind: String, count: Double)]
  /// The whole seconds of the timeline; its last interval is usually shorter.
  let seconds: [JSONValue]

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
    let document: JSONValue
    do {
      document = try JSONValue(parsing: text.bytes)
    } catch {
      throw BenchFailure("\(path) is no result of --json: it is not JSON (\(error.description))")
    }
    guard let verdict = document["verdict"]?.string, let run = document["run"]?.members,
      let operations = document["operations"]?.members, let nodes = document["nodes"]?.elements,
      let operationCount = document["checked"]?["operations"]?.number,
      let anomalies = document["anomalies"]?.elements,
      let faults = document["protocol_faults"]?.elements,
      let timeline = document["timeline"]?.elements
    else { throw BenchFailure("\(path) is no result of --json: it is JSON of another kind") }
    self.verdict = verdict
    self.run = run
    self.operations = operations
    let all = operations["all"]
    errorCount = all?["ok"]?.number.flatMap { ok in all?["count"]?.number.map { $0 - ok } }
    messageShare = document["network"]?["servers"]?["messages_per_operation"]?.number
    let times = nodes.flatMap { [$0["user_seconds"], $0["system_seconds"]] }
    microseconds = times.compactMap { $0?.number }.reduce(0, +) * 1e6 / max(operationCount, 1)
    peakMemory = nodes.compactMap { $0["peak_memory_bytes"]?.number }.max()
    findings = (anomalies + faults).compactMap { finding in
      guard let kind = finding["kind"]?.string, let count = finding["count"]?.number else {
        return nil
      }
      return (kind, count)
    }
    seconds = timeline.filter { $0["seconds"]?.number == 1 }
  }
}
