import Foundation
import Testing

/// A short run of the bench against `FaultyNode`, and its JSON result.
struct JudgedRun {
  let status: Int32
  let errors: String
  private let document: [String: Any]

  /// Drives three nodes that have the fault through a few hundred operations.
  init(
    _ workload: String, _ fault: String, concurrency: String = "4n", _ words: [String] = []
  ) throws {
    let result = try StressProcess.run(
      [
        "-w", workload, "--bin", StressProcess.product("FaultyNode"), "--args",
        "\(fault) \(workload)", "--node-count", "3", "--count", "400", "--concurrency",
        concurrency, "--seed", "1", "--recovery", "0.1", "--quiet", "--json", "/dev/stdout",
      ] + words)
    status = result.status
    errors = result.errors
    // The explanations precede the JSON document.
    let start = result.output.range(of: "{\"verdict\"")?.lowerBound ?? result.output.startIndex
    document =
      try JSONSerialization.jsonObject(with: Data(result.output[start...].utf8)) as? [String: Any]
      ?? [:]
  }

  var verdict: String? { document["verdict"] as? String }
  /// Maelstrom's figures, by their names.
  var figures: [String: String] { document["workload_figures"] as? [String: String] ?? [:] }

  /// The kinds of anomalies that have this consequence.
  func anomalies(_ consequence: String) -> Set<String> {
    let anomalies = document["anomalies"] as? [[String: Any]] ?? []
    return Set(
      anomalies.filter { $0["consequence"] as? String == consequence }
        .compactMap { $0["kind"] as? String })
  }
}
