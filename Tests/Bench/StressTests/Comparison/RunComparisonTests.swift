import FastJSON
import MKPlatform
import Testing

@testable import MKDriving
@testable import MKStress

@Suite struct RunComparisonTests {
  @Test(arguments: [
    ([100.0, 101, 99, 100], [200.0, 201, 199, 200], ""),
    ([100.0, 101, 99, 100], [100.0, 101, 99, 101], ", noise"),
    ([50.0, 150, 100, 80], [90.0, 160, 130, 60], ", noise"),
    ([100.0, 101], [200.0, 201, 199, 200], ", too short to tell"),
    ([5.0, 5, 5], [6.0, 6, 6], ""),
  ])
  func aDifferenceWithinTheSpreadOfTheSecondsIsNoise(
    old: [Double], new: [Double], significance: String
  ) {
    #expect(RunComparison.significance(old, new) == significance)
    #expect(RunComparison.significance(new, old) == significance)
  }

  /// Another program may have reformatted a result.
  @Test(arguments: [
    ("[0,1.50,1e3]", "[0.0, 1.5, 1000]", nil),
    ("18446744073709551615", "18446744073709551614", "18446744073709551615 18446744073709551614"),
    ("null", #"[true,"\u001b",-2.0]"#, #"none true \u001b -2"#),
  ])
  func optionsAreComparedByValue(old: String, new: String, cells: String?) throws {
    func run(_ option: String) throws -> ComparedRun {
      let result = JSONResult.text(of: SampleRun().judgement)
      let bytes = Array(result.replacing(#""seed":42"#, with: #""seed":\#(option)"#).utf8)
      let document = try JSONDocument(bytes.bytes)
      return try ComparedRun(document)
    }
    let row = try RunComparison(run(old), run(new)).text("a", "b").split(separator: "\n")
      .first { $0.hasPrefix("seed") }?.split(separator: " ").joined(separator: " ")
    #expect(row == cells.map { "seed \($0) changed" })
  }

  /// Earlier releases have no `node_cpu_seconds`, and their share is relative to the same period as the rate.
  @Test(arguments: [(#""node_cpu_seconds":0.5,"#, 500.0), ("", 750.0)])
  func theTimePerOperationComesFromTheProcessorTime(member: String, microseconds: Double) throws {
    var run = SampleRun()
    run.addLoad()
    let result = JSONResult.text(of: run.judgement).replacing(/"node_cpu_seconds":[^,]*,/, with: "")
      .replacing(#""node_busy_share""#, with: member + #""node_busy_share""#)
    let bytes = Array(result.utf8)
    let document = try JSONDocument(bytes.bytes)
    #expect(try ComparedRun(document).microseconds == microseconds)
  }

  @Test(arguments: [
    (100.0, 150.0, "+50.0 %"), (100, 50, "-50.0 %"), (3, 3, ""), (0, 4, "new"),
    (4, 0, "-100.0 %"), (0, 0, ""),
  ])
  func aChangeIsShownInPercent(old: Double, new: Double, text: String) {
    #expect(RunComparison.change(from: old, to: new) == text)
  }
}
