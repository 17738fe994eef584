import TestSupport
import Testing

@testable import MKChecking
@testable import MKExplaining

/// Small histories: each anomaly beside the nearest history that is legal, and its explanation.
@Suite struct EchoCheckerTests {
  @Test func oneOtherValueAmongManyIsInvalidEvenIfTheRunWasCutShort() throws {
    let run = EchoRun().echo(5).echo(7, other: #""Please echo 8""#).echo(5)
    let judgement = run.judge(isCutShort: true)
    #expect(judgement.verdict == .invalid && judgement.okFraction == 1)
    #expect(judgement.reasons == ["Rules were broken: wrong-echo (1)."])
    let explanation = try #require(judgement.explanation("wrong-echo"))
    #expect(
      explanation.summary == #"c1 asked for "Please echo 7" and was answered with another value."#)
    #expect(explanation.lines.map(\.marked) == [#""Please echo 7""#, #""Please echo 8""#])
  }

  @Test(arguments: [true, false])
  func aMissingEchoIsInvalidOnlyIfItWasRefused(isRefused: Bool) throws {
    let run = EchoRun().echo(4).echo(5, isRefused ? .fail : .info)
    run.expect(["no-echo": 1], isRefused ? .invalid : .valid)
    let judgement = run.judge()
    #expect(judgement.tolerated.isEmpty == isRefused && judgement.okFraction == 0.5)
    #expect(judgement.reasons == (isRefused ? ["Rules were broken: no-echo (1)."] : []))
    let explanation = try #require(judgement.explanation("no-echo"))
    let end = isRefused ? "was refused." : "got no reply."
    #expect(explanation.summary == #"c1 asked for "Please echo 5" and \#(end)"#)
    #expect(explanation.lines.count == (isRefused ? 2 : 1))
    // In a run that was cut short the echo might still have come.
    let short = run.judge(isCutShort: true)
    #expect(short.verdict == .unknown && short.anomalies.isEmpty)
  }

  @Test func anUnrecordedLineIsReconstructedFromTheHistory() {
    let judgement = EchoRun().echo(5, other: "[1,2]").history.judge()
    #expect(
      judgement.explanation("wrong-echo")?.lines.map(\.text) == [
        #"(not recorded) echo of "Please echo 5""#,
        "(not recorded) echo_ok with [1,2]",
      ])
  }

  /// The definition in `maelstrom.workload.echo`, taken literally: invocations and completions in pairs.
  ///
  /// An operation with an unknown outcome forms no pair there. Here it is an error that does not count for the
  /// verdict.
  private struct Naive {
    var pairs: [(sent: String, received: String?, isUnknown: Bool)] = []

    var errorCount: Int { pairs.count { $0.sent != $0.received } }
    var okCount: Int { pairs.count { $0.received != nil } }
    var isValid: Bool {
      pairs.allSatisfy { $0.isUnknown || $0.sent == $0.received } && (pairs.isEmpty || okCount > 0)
    }
  }

  @Test func checkerAndNaiveTwinAgree() {
    var random = SeededGenerator()
    var validCount = 0
    for round in 0..<2_000 {
      let run = EchoRun()
      var naive = Naive()
      // Half of the histories have no error at all.
      let errorChance = round % 2 == 0 ? 0 : 4
      for _ in 0..<random.next() % 12 {
        let number = UInt32(random.next() % 128)
        let sent = "Please echo \(number)"
        let other = UInt32(random.next() % 128)
        switch Int(random.next() % 12) {
        case 0..<errorChance where other != number:
          run.echo(number, other: "\"Please echo \(other)\"")
          naive.pairs.append((sent, "Please echo \(other)", false))
        case 4..<4 + errorChance / 2:
          let isUnknown = random.next() % 2 == 0
          run.echo(number, isUnknown ? .info : .fail)
          naive.pairs.append((sent, nil, isUnknown))
        default:
          run.echo(number)
          naive.pairs.append((sent, sent, false))
        }
      }
      let judgement = run.history.judge()
      #expect((judgement.verdict == .valid) == naive.isValid, "history \(round)")
      let count = judgement.anomalies.reduce(0) { $0 + $1.count }
      #expect(count == naive.errorCount, "history \(round)")
      if naive.isValid { validCount += 1 }
    }
    #expect((1_000..<1_700).contains(validCount))
  }
}
