import FastJSON
import LogStore
import MKPlatform
import Testing

@testable import MKNode

@Suite struct ReplicaReportTests {
  @Test func theLagOfEachPeerIsReportedWithTheKeyThatIsFurthestBehind() throws {
    var table = LogTable(seed: 1)
    var replica = Replica(
      names: ["n0", "n1", "n2"].map { Array($0.utf8) }, own: 0, incarnation: 7,
      options: ReplicationOptions())
    func send(_ key: String, _ replica: inout Replica) throws {
      _ = try replica.send([0x31].bytes, to: Array(key.utf8).bytes, in: &table)
    }
    let nothing = replica.report(of: table)
    #expect(nothing.hasPrefix(" state=joining waiting_bytes=0 charged_bytes=557056 n1=answers "))
    #expect(nothing.contains(" n1=answers lag_logs=0 lag_offsets=0 lacks_logs=0"))
    try send("k", &replica)
    for _ in 0..<3 { try send("a \n", &replica) }
    let waiting = replica.report(of: table)
    #expect(waiting.contains(#" n1=answers lag_logs=2 lag_offsets=7 lag_key="a \n" lacks_logs=2 "#))
    #expect(waiting.contains(#" n2=answers lag_logs=2 lag_offsets=7 lag_key="a \n" lacks_logs=2 "#))

    // n1 raises its floor; n2 does not.
    let text = Array(
      #"{"session":1,"to":7,"batch":1,"logs":[{"key":"a \n","from":0,"records":[],"floor":10}]}"#
        .utf8)
    replica.membership = .member
    try replica.receive(ReplicateMessage(body: text.bytes), in: text.bytes, from: 0, of: &table)
    let received = replica.report(of: table)
    #expect(received.contains(#" n1=answers lag_logs=1 lag_offsets=1 lag_key="k" "#))
    #expect(received.contains(#" n2=answers lag_logs=2 lag_offsets=7 lag_key="a \n" "#))
  }
}
