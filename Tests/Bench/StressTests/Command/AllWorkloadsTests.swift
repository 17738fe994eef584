import FastJSON
import Foundation
import TestSupport
import Testing

@testable import MKDriving
@testable import MKPlatform
@testable import MKStress

@Suite(.waiting) struct AllWorkloadsTests {
  private func row(_ json: String, status: Int32 = 0) throws -> AllWorkloads.Row {
    let bytes = Array(json.utf8)
    return try AllWorkloads.Row("broadcast", status: status, JSONDocument(bytes.bytes))
  }

  @Test func aRowShowsTheFiguresAndTheVerdict() throws {
    let figures =
      #""operations":{"all":{"per_second":51234.4,"latency":{"p50":65900,"p99":4890000}}}"#
    #expect(
      try row(#"{"verdict":"valid",\#(figures)}"#).text
        == "broadcast           51,234   65.9 µs   4.89 ms   valid")
    #expect(
      try row(
        #"{"verdict":"invalid","reasons":["Rules were broken: lost (3).","More."],\#(figures)}"#
      )
      .text.hasSuffix("   invalid: Rules were broken: lost (3)."))
    #expect(
      try row(#"{"verdict":"valid","beyond_maelstrom":["invented"]}"#).text
        .hasSuffix("valid for Maelstrom, which tolerates: invented"))
    #expect(
      AllWorkloads.Row("echo", status: 2, problem: "no such program").text
        == "echo" + String(repeating: " ", count: 45) + "did not run: no such program")
    #expect(try row(#"{"run":{"interrupted":true}}"#).isInterrupted)
  }

  @Test func theBuiltInTransactionNodeIsValidInACluster() throws {
    let result = try StressProcess.run(
      ["all", "--node-count", "2", "--count", "200", "--concurrency", "4", "--recovery", "0"])
    let row = result.output.split(separator: "\n").first { $0.hasPrefix("txn-rw-register") }
    #expect(row?.hasSuffix("   valid") == true, "\(result)")
  }

  /// The program is not a node, so every run fails to start.
  @Test func allWorkloadsAreRunAndTheWorstDecides() throws {
    let node = ["--bin", "/bin/true", "--", "--json", "--help"]
    let result = try StressProcess.run(["all", "--count", "10"] + node)
    #expect(result.status == 2 && result.errors == "")
    let lines = result.output.split(separator: "\n")
    #expect(lines.count == WorkloadName.allCases.count + 1)
    for (line, workload) in zip(lines.dropFirst(), WorkloadName.allCases) {
      #expect(line.hasPrefix(workload.rawValue) && line.contains("did not run: n0 ended before"))
    }
  }
}
