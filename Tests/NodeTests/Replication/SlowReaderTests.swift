import Maelstrom
import TestSupport
import Testing

@testable import MKNode

/// A cluster node whose output is read slowly, as by a busy Maelstrom, still replies in time and
/// does not send redundant messages.
@Suite struct SlowReaderTests {
  /// Sends four requests per second each to the first node, whose output is read slowly, and to
  /// another node.
  static func run(
    nodes: Int, linesPerSecond: Int?
  ) throws -> (wait: Duration, openCount: Int, messageCount: Int) {
    let network = try Network(seed: 1, nodes: nodes) { _, clock, session in
      SimulatedNode(on: clock, ClusterOptions(incarnation: Int64(session >> 12)))
    }
    network.latency = .constant(.milliseconds(10))
    if let linesPerSecond {
      network.readOutput(of: "n0", every: .seconds(1) / linesPerSecond)
    }
    let client = network.client()
    for second in 0..<40 {
      for name in ["n0", network.names[second % nodes]] {
        try client.send("send", ["key": "k", "msg": second], to: name)
        try client.send("poll", ["offsets": ["k": 0]], to: name)
      }
      network.run(for: .milliseconds(500))
    }
    network.run(for: .seconds(10))
    return (client.longestWait, client.openCount, network.serverMessageCount)
  }

  /// Maelstrom's clients time out after five seconds, after which its network ignores the node.
  @Test(arguments: [2, 3, 5] + (Effort.isFull ? [10] : []))
  func clientsAreAnsweredInTimeWithoutExtraMessages(nodes: Int) throws {
    let normal = try Self.run(nodes: nodes, linesPerSecond: nil)
    let slow = try Self.run(nodes: nodes, linesPerSecond: 12)
    #expect(slow.openCount == 0)
    #expect(slow.wait < .seconds(4))
    #expect(slow.messageCount <= normal.messageCount)
  }
}
