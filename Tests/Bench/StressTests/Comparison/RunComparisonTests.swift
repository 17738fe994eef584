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
    #expect(RunComparison.significance(old, new, factor: 1.1) == significance)
    #expect(RunComparison.significance(new, old, factor: 1.1) == significance)
  }

  /// One second of a load.
  private typealias Second = (count: Int, milliseconds: UInt64)

  /// Returns the result of a load, whose timeline continues through a recovery.
  ///
  /// The operations take turns among `kinds`, and the load lasts `tail` milliseconds beyond its full seconds.
  private func result(
    _ seconds: [Second], kinds: [Int] = [0], tail: UInt64 = 0, recovery: UInt64 = 0
  ) -> String {
    var run = SampleRun()
    var now: Instant = 0
    for (count, milliseconds) in seconds {
      for index in 0..<count {
        let kind = kinds[index % kinds.count]
        run.figures.record(kind, outcome: .ok, nanoseconds: milliseconds * 1_000_000, at: now)
        run.timeline.record(kind, outcome: .ok, nanoseconds: milliseconds * 1_000_000)
      }
      now = now + 1_000_000_000
      _ = run.timeline.advance(to: now)
    }
    now = now + tail * 1_000_000
    run.figures.stoppedAt = now
    run.timeline.finish(at: now)
    _ = run.timeline.advance(to: now + recovery * 1_000_000_000)
    return JSONResult.text(of: run.judgement)
  }

  /// Returns what follows the percentage in a row of the comparison of two results.
  private func remark(on name: String, _ old: String, _ new: String) throws -> Substring? {
    func run(_ result: String) throws -> ComparedRun {
      let bytes = Array(result.utf8)
      let document = try JSONDocument(bytes.bytes)
      return try ComparedRun(document)
    }
    return try RunComparison(run(old), run(new)).text("a", "b").split(separator: "\n")
      .first { $0.hasPrefix(name) }?.firstMatch(of: /%(.*)/)?.1
  }

  @Test(arguments: [0, 20, 400, 600] as [UInt64])
  func aRecoveryDoesNotHideAChange(tail: UInt64) throws {
    let old = result([(100, 10), (101, 10), (99, 10), (100, 10)], tail: tail, recovery: 8)
    let new = result([(90, 12), (91, 12), (89, 12), (90, 12)], tail: tail, recovery: 8)
    for name in ["ops/s", "p50"] { #expect(try remark(on: name, old, new) == "") }
  }

  /// The second run has the same kind of operation as the first, a further one, or only another one.
  @Test(arguments: [[0], [0, 1], [1]], [(200, ""), (101, ", noise")])
  func theTotalRateIsTestedOnAllKinds(kinds: [Int], change: (rate: Int, remark: String)) throws {
    let old = result([96, 100, 104].map { ($0, 10) })
    let new = result([-4, 0, 4].map { (change.rate + $0, 10) }, kinds: kinds)
    #expect(try remark(on: "ops/s", old, new) == change.remark[...])
    #expect(try remark(on: "ops/s", new, old) == change.remark[...])
  }

  @Test func theRateOfAKindIsTestedOnThatKindAlone() throws {
    let old = result([190, 200, 210].map { ($0, 10) }, kinds: [0, 1])
    let new = result([288, 303, 318].map { ($0, 10) }, kinds: [0, 1, 2])
    #expect(try remark(on: "send/s", old, new) == ", noise")
  }

  @Test func secondsWithoutOperationsCountForRatesButNotForLatencies() throws {
    let idle = [Second](repeating: (0, 0), count: 5)
    let old = result([(100, 10), (100, 10), (100, 10)] + idle)
    let new = result([(90, 12), (90, 12), (90, 12)] + idle)
    #expect(try remark(on: "p50", old, new) == "")
    #expect(try remark(on: "ops/s", old, new) == ", noise")
  }

  @Test(arguments: [
    (101, ", noise"), (125, ", noise"), (126, ", too uneven to tell"),
    (5000, ", too uneven to tell"),
  ])
  func aLargeChangeInOneSecondIsNotNoise(milliseconds: Int, text: String) throws {
    let steady = [Second](repeating: (100, 100), count: 3)
    let (old, new) = (result(steady + [(100, 100)]), result(steady + [(100, UInt64(milliseconds))]))
    #expect(try remark(on: "max", old, new) == text[...])
    #expect(try remark(on: "max", new, old) == text[...])
  }

  /// The duration of earlier releases ends at the last completion.
  @Test func aResultThatEndsJustBeforeItsThirdSecondIsLongEnough() throws {
    let old = result([(100, 10), (104, 10), (96, 10)])
    let earlier = old.replacing(/"seconds":3(\.0)?,/, with: #""seconds":2.99,"#)
    let new = result([(101, 10), (104, 10), (97, 10)])
    #expect(try earlier != old && remark(on: "ops/s", earlier, new) == ", noise")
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
