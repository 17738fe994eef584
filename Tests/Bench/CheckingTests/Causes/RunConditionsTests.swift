import Testing

@testable import MKChecking
@testable import MKExplaining

/// A correct node is not blamed for the effects of the network or of an injected fault.
struct RunConditionsTests {
  private static let second: Int64 = 1_000_000_000

  @Test(
    arguments: [
      // Seconds of load; until which second messages arrive; their delay; whether none is sent; the result.
      (8, 8, 0, false, true), (8, 0, 0, false, false), (8, 1, 0, false, false),
      (8, 8, 4, false, false), (1, 8, 0, false, false), (8, 0, 0, true, true),
      (1, 0, 0, true, false),
    ] as [(Int64, Int64, Int64, Bool, Bool)])
  func neverReplicatedNeedsAChanceToReplicate(
    seconds: Int64, connected: Int64, delay: Int64, isSilent: Bool, isBlamed: Bool
  ) {
    var conditions = RunConditions()
    conditions.connectedPeriods = [0...connected * Self.second]
    conditions.longestDelay = delay * Self.second
    conditions.circumstances = isSilent ? .silence : .nodeMessages
    var judgement = isolatedNodes(seconds: seconds)
    judgement.account(for: conditions)
    #expect(judgement.tolerated.isEmpty != isBlamed)
  }

  @Test(arguments: [(1, 15, false), (0, 15, true), (1, 25, true)] as [(Int, Int64, Bool)])
  func aNodeThatIsDownNeedNotEcho(downNode: Int, downSince: Int64, isBlamed: Bool) {
    var conditions = RunConditions()
    conditions.downtimes = [NodePeriod(node: downNode, period: downSince...30)]
    var judgement = EchoRun().echo(1).echo(2, .info, time: 10...20).judge()
    judgement.account(for: conditions)
    #expect(judgement.tolerated.isEmpty != isBlamed)
  }

  @Test func aReadFromTheMiddleOfTheRunSaysNothingAboutConvergence() {
    SetRun().add(0).read(1, []).add(0).read(0, [0, 1]).expect([:])
    SetRun().add(0).read(1, []).read(1, [], .info).read(0, [0]).expect([:])
  }
}
