import Testing

@testable import MKDriving

@Suite struct NodeTrafficTests {
  /// Each row has the messages and replies of each second, and whether a client has timed out.
  @Test(
    arguments: [
      ([50_000, 50_000, 50_000], 0, false, true),
      ([500, 500, 500], 1, true, true),
      // A talkative node whose clients are served, a fast cluster, a catch-up, and heartbeats.
      ([500, 500, 500], 1, false, false),
      ([50_000, 50_000, 50_000], 5000, true, false),
      ([50_000, 50_000, 0, 50_000], 0, true, false),
      ([50, 50, 50, 50, 50], 0, true, false),
    ] as [([Int], Int, Bool, Bool)])
  func aFloodIsALastingStreamOfMessagesWithFewReplies(
    messageCounts: [Int], replyCount: Int, hasTimedOut: Bool, isFlood: Bool
  ) {
    var traffic = NodeTraffic()
    for count in messageCounts {
      for _ in 0..<count { traffic.countMessage(at: 0) }
      traffic.replyCount += replyCount
      traffic.endInterval(seconds: 1)
    }
    let whileIdle = traffic.flood(hasClientTimedOut: hasTimedOut, isClientWaiting: false)
    let whileBusy = traffic.flood(hasClientTimedOut: hasTimedOut, isClientWaiting: true)
    #expect((whileIdle != nil) == isFlood && (whileBusy != nil) == (isFlood && hasTimedOut))
  }
}
