import Foundation
import TestSupport
import Testing

@testable import MKStress

/// A run of the command against a node of Tests/Fixtures/mistaken_node.py, with its output files.
struct MistakenRun {
  let status: Int32
  /// The standard output, with each run of white space reduced to one space.
  let output: String
  let page: String
  let result: [String: Any]

  /// - Parameter replay: the lines of a replay file to play.
  init(_ mistake: String, _ options: String, replay: [String] = []) throws {
    let folder = try TemporaryFolder()
    var words = options.split(separator: " ").map(String.init)
    if !replay.isEmpty {
      try OutputFile.write(replay.joined(separator: "\n") + "\n", to: folder.path + "/run.ndjson")
      words += ["--replay", "run.ndjson"]
    }
    words += ["--json", "r.json", "--report", "r.html"]
    words += Python.node("mistaken_node.py", mistake)
    let run = try StressProcess.run(words, in: folder.path)
    status = run.status
    output = run.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    let json = try #require(
      FileManager.default.contents(atPath: folder.path + "/r.json"), "\(run.errors)")
    result = try #require(try JSONSerialization.jsonObject(with: json) as? [String: Any])
    page = try String(contentsOfFile: folder.path + "/r.html", encoding: .utf8)
  }

  var anomalies: [[String: Any]] { result["anomalies"] as? [[String: Any]] ?? [] }
  var reasons: [String] { result["reasons"] as? [String] ?? [] }
}
