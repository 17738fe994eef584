import Foundation
import TestSupport
import Testing

/// The rates that real runs report.
@Suite(.waiting) struct RateTests {
  private func run(_ line: String, in folder: String? = nil) throws -> StressProcess.Result {
    try StressProcess.run(line.split(separator: " ").map(String.init), in: folder)
  }

  /// The kill comes at once, and lasts until the end of the load.
  @Test func everyReportCoversAnOutage() throws {
    let folder = try TemporaryFolder()
    let run = try run(
      "-w echo --time-limit 0.5 --seed 1 --json r.json --report r.html --assert rate>1000 "
        + "--nemesis kill --effective-partitions --nemesis-interval 1000", in: folder.path)
    #expect(run.status == 1 && run.output.contains("rate>1000: FAILS"), "\(run)")

    let json = try #require(FileManager.default.contents(atPath: folder.path + "/r.json"))
    let result = try #require(try JSONSerialization.jsonObject(with: json) as? [String: Any])
    let seconds = try #require((result["run"] as? [String: Any])?["seconds"] as? Double)
    let all = try #require((result["operations"] as? [String: [String: Any]])?["all"])
    let count = try #require(all["count"] as? Int)
    let rate = try #require(all["per_second"] as? Double)
    #expect(seconds >= 0.5 && abs(rate * seconds - Double(count)) < 1e-6)

    let row = run.output.firstMatch(of: /\nall +\S+ +(\S+)/)
    #expect(row?.1 == "\(Int(rate))", "\(run)")
    let page = try String(contentsOfFile: folder.path + "/r.html", encoding: .utf8)
    #expect(page.contains("<b>\(Int(rate))</b><span>operations per second"))
  }

  /// The count is due within 4 ms, but no machine makes 20,000 round trips between two processes in 24 ms.
  @Test(arguments: ["even", "random", "bursts"])
  func everyReportShowsARateThatACountedRunMissed(pacing: String) throws {
    let folder = try TemporaryFolder()
    let run = try run(
      "-w echo --rate 5000000 --count 20000 --concurrency 1 --time-limit 600 --pacing \(pacing) "
        + "--json r.json --report r.html", in: folder.path)
    #expect(run.status == 0, "\(run)")
    let json = try String(contentsOfFile: folder.path + "/r.json", encoding: .utf8)
    let page = try String(contentsOfFile: folder.path + "/r.html", encoding: .utf8)
    for report in [run.output, json, page] {
      let text = report.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      let shares = text.matches(of: /of the requested 5,000,000 ops\/s \((\d+) %\)/).map(\.1)
      #expect(!shares.isEmpty && shares.allSatisfy { Int($0) ?? 100 < 90 }, "\(shares)")
      #expect(text.contains("could not keep up"))
    }
    #expect(json.contains(#""due_and_never_begun":0,"#))
  }

  @Test func theGapAfterTheLastOperationCounts() throws {
    let run = try run("-w echo --rate 2 --time-limit 2 --assert rate<=2")
    #expect(run.status == 0, "\(run)")
  }
}
