import Foundation
import TestSupport
import Testing

/// `stress compare` on the results of two real runs.
@Suite(.waiting) struct CompareCommandTests {
  private func result(_ folder: TemporaryFolder, _ name: String, _ words: [String]) throws -> String
  {
    let path = "\(folder.path)/\(name)"
    _ = try StressProcess.run(
      [
        "-w", "txn-rw-register", "--bin", StressProcess.product("FaultyNode"), "--count", "300",
        "--concurrency", "4", "--seed", "1", "--quiet", "--json", path,
      ] + words)
    return path
  }

  @Test func theTimePerOperationIsThatOfTheSummary() throws {
    let folder = try TemporaryFolder()
    let summary = try StressProcess.run(["--count", "300", "--json", "r.json"], in: folder.path)
    let compared = try StressProcess.run(["compare", "r.json", "r.json"], in: folder.path)
    let time = try #require(summary.output.firstMatch(of: #/([0-9.]+)\s+µs\s+per\s+operation/#)).1
    let other = try #require(compared.output.firstMatch(of: #/time/op +([0-9.]+) µs/#)).1
    #expect(abs(try #require(Double(time)) - #require(Double(other))) < 0.011)
  }

  @Test func differencesBetweenTwoRunsAreListed() throws {
    let folder = try TemporaryFolder()
    let good = try result(folder, "good.json", [])
    let bad = try result(
      folder, "bad.json", ["--max-txn-length", "3", "--args", "refuse-but-store"])
    let compared = try StressProcess.run(["compare", good, bad])
    #expect(compared.status == 0 && compared.errors == "")
    func row(_ name: String) -> [Substring]? {
      compared.output.split(separator: "\n").map { $0.split(separator: " ") }
        .first { $0.first == name[...] }
    }
    #expect(row("max_txn_length") == ["max_txn_length", "4", "3", "changed"])
    #expect(row("verdict") == ["verdict", "valid", "invalid", "changed"])
    #expect(row("G1a")?.prefix(2) == ["G1a", "0"] && row("G1a")?.last == "new")
    #expect(row("ops/s")?.suffix(4) == ["too", "short", "to", "tell"])
    #expect(row("seed") == nil)

    let same = try StressProcess.run(["compare", good, good])
    #expect(!same.output.contains("%") && !same.output.contains("changed"))

    try String(contentsOfFile: good, encoding: .utf8).replacing(/"p50":\d+/, with: #""p50":1e30"#)
      .write(toFile: bad, atomically: true, encoding: .utf8)
    #expect(try StressProcess.run(["compare", good, bad]).status == 0)
  }

  @Test(
    arguments: [
      ([], 64, "compare takes two files that --json has written"),
      (["a", "b", "c"], 64, "compare takes two files that --json has written"),
      (["/nowhere", "/nowhere"], 2, "/nowhere cannot be read: No such file"),
      (["/dev/null", "/nowhere"], 2, "/dev/null is empty"),
      (["/proc/self/status", "/nowhere"], 2, "/proc/self/status is not a result of --json"),
    ] as [([String], Int32, String)])
  func aFileThatIsNotAResultIsRefused(words: [String], status: Int32, text: String) throws {
    let result = try StressProcess.run(["compare"] + words)
    #expect(result.status == status && result.errors.hasPrefix("stress: \(text)"))
  }
}
