import Testing

@testable import MKNode

/// A new node becomes a member without any request of a client.
@Suite struct JoiningTests {
  /// n0 forgets n1's confirmation when it restarts, and asks for it only once more.
  @Test func anAcknowledgementFromBeforeARestartDoesNotEndAConfirmation() throws {
    let cluster = ManualCluster(nodeCount: 3)

    // n0 receives nothing from n2, so it is still joining when it acknowledges n1's `complete`.
    var answer: String?
    var acknowledgement: String?
    var isConfirmed = false
    for _ in 0..<1_000 where acknowledgement == nil {
      cluster.deliver(milliseconds: 10) { line in
        if goes(line, from: 1, to: 0) {
          if line.contains(#""complete":true"#) { isConfirmed = true }
          if !isConfirmed, line.contains(#""to""#) { answer = line }
        }
        if goes(line, from: 0, to: 1), isConfirmed, !line.contains(#""recovering""#) {
          acknowledgement = line
          return nil
        }
        return goes(line, from: 2, to: 0) ? nil : line
      }
    }
    try #require(cluster.states[0].membership == .joining)

    // After the restart, n0's only message from n1 is a copy of an answer from before the confirmation.
    cluster.restart(0)
    _ = cluster.receive(try #require(answer), to: 0)
    var request: String?
    for _ in 0..<1_000 where request == nil {
      cluster.deliver(milliseconds: 10) { line in
        if goes(line, from: 0, to: 1), line.contains(#""complete":true"#),
          line.contains(#""batch""#)
        {
          request = line
        }
        return line.contains("n2") ? line : nil
      }
    }

    // n1 reads the new request and then the old acknowledgement in one batch.
    cluster.inFlight.removeAll { !$0.line.contains("n2") }
    let batch = [try #require(request), try #require(acknowledgement)]
    _ = cluster.receive(batch.joined(separator: "\n"), to: 1)

    cluster.deliver(milliseconds: 10_000)
    #expect(cluster.states.map(\.membership) == [.member, .member, .member])
    #expect(cluster.deliver().isEmpty)
  }
}
