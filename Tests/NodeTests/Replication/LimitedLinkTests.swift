import TestSupport
import Testing

@testable import MKNode
@testable import Maelstrom

/// Replication uses a link of limited speed for new records, and not for repeated ones.
@Suite struct LimitedLinkTests {
  /// Two nodes whose clients send records of a fixed size.
  final class Pair {
    let network: Network
    private let states = [NodeState(), NodeState()]
    private let bytesPerSecond: Int
    private let senders: [Int]
    private let payload: String
    /// The number of records that each sender has accepted.
    private var recordCount = 0

    /// - Parameters:
    ///   - senders: the nodes that accept sends, each for a key of its own.
    ///   - isShared: whether the messages under way share the speed, so that short ones overtake.
    init(
      bytesPerSecond: Int, senders: [Int], latency: Duration = .milliseconds(10),
      isShared: Bool = false
    ) throws {
      self.bytesPerSecond = bytesPerSecond
      self.senders = senders
      // Twenty records per second use half of the link.
      payload = String(repeating: "x", count: bytesPerSecond / 40)
      network = try Network(seed: 1, nodes: 2) { [states] name, clock, seed in
        SimulatedNode(
          on: clock, ClusterOptions(incarnation: Int64(seed >> 12)), states[name == "n0" ? 0 : 1])
      }
      network.latency = .constant(latency)
      if isShared {
        network.shareLinks(bytesPerSecond: bytesPerSecond)
      } else {
        network.limitLinks(to: LimitedLink(bytesPerSecond: bytesPerSecond))
      }
      network.run(for: .seconds(3))
    }

    /// The bytes that the link from n0 has carried, divided by the payloads that n0 has accepted.
    var overhead: Double {
      let ordered = network.limitedLinks[["n1", "n0"]]?.carriedByteCount ?? 0
      let shared = network.sharedLinks[["n1", "n0"]]?.carriedByteCount ?? 0
      return Double(ordered + shared) / Double(recordCount * payload.utf8.count)
    }

    /// The number of records that the node with the fewest visible ones lacks from each sender.
    var missingCount: Int {
      recordCount - (states.map { $0.logs.statistics.recordCount / senders.count }.min() ?? 0)
    }

    func send() {
      recordCount += 1
      for node in senders {
        let body = #"{"type":"send","key":"k\#(node)","msg":"\#(payload)"}"#
        let line = #"{"src":"c0","dest":"n\#(node)","body":\#(body)}\#n"#
        network.runNode("n\(node)", input: Array(line.utf8))
      }
    }

    /// Uses half of the link's speed.
    func load(seconds: Int) {
      for _ in 0..<20 * seconds {
        send()
        network.run(for: .milliseconds(50))
      }
    }
  }

  static let speeds = [100_000] + (Effort.isFull ? [1_000_000, 10_000_000] : [])

  /// With full effort, the burst is three times as large as the window.
  @Test(arguments: speeds, [[0], [0, 1]])
  func aLinkWithoutLossCarriesLittleMoreThanTheData(bytesPerSecond: Int, senders: [Int]) throws {
    let pair = try Pair(bytesPerSecond: bytesPerSecond, senders: senders)
    pair.load(seconds: 1)
    let seconds = (Effort.isFull ? 12e6 : 1e6) / Double(bytesPerSecond)
    for _ in 0..<Int(40 * seconds) { pair.send() }
    pair.network.run(for: .seconds(1.5 * seconds + 1))
    #expect(pair.missingCount == 0)
    #expect(pair.overhead <= 1.2)
  }

  /// Probes overtake the long messages, which must not be repeated until they fill the link.
  @Test(arguments: [500_000, 2_500_000], [[0], [0, 1]])
  func aBurstCrossesALinkThatReorders(bytesPerSecond: Int, senders: [Int]) throws {
    let pair = try Pair(bytesPerSecond: bytesPerSecond, senders: senders, isShared: true)
    pair.load(seconds: 1)
    let seconds = 6e6 / Double(bytesPerSecond)
    for _ in 0..<Int(40 * seconds) { pair.send() }
    pair.network.run(atMost: .seconds(4 * seconds + 2)) {
      pair.missingCount == 0 || pair.overhead > 4
    }
    #expect(pair.missingCount == 0)
    #expect(pair.overhead <= 4)
  }

  /// One copy takes five seconds, so the reordering window must double many times.
  @Test func aBurstCrossesAVerySlowLinkThatReorders() throws {
    let pair = try Pair(bytesPerSecond: 10_000, senders: [0], isShared: true)
    for _ in 0..<200 { pair.send() }
    #expect(pair.network.run(atMost: .seconds(300)) { pair.missingCount == 0 })
  }

  /// Both nodes probe, and of two messages that a node sends together, the queue drops the second.
  @Test(arguments: [1_000, 2_000, 3_000], [20, 100, 500])
  func probesDoNotDisplaceAcknowledgements(bytesPerSecond: Int, latencyMilliseconds: Int) throws {
    let pair = try Pair(
      bytesPerSecond: bytesPerSecond, senders: [0, 1], latency: .milliseconds(latencyMilliseconds))
    pair.network.run(for: .seconds(10))
    pair.network.limitLinks(to: LimitedLink(bytesPerSecond: bytesPerSecond, queueByteCountMax: 100))
    pair.network.partition(["n0"], ["n1"])
    pair.send()
    pair.network.run(for: .seconds(6))
    pair.network.heal()
    #expect(pair.network.run(atMost: .seconds(60)) { pair.missingCount == 0 })
  }

  /// The round trip is longer than the time between two probes.
  @Test func aLongRoundTripIsLearntUnderALightLoad() throws {
    let pair = try Pair(bytesPerSecond: 100_000, senders: [0], latency: .seconds(1))
    pair.network.run(for: .seconds(10))
    let before = pair.network.serverMessageCount
    for _ in 0..<50 {
      pair.send()
      pair.network.run(for: .seconds(4))
    }
    // A record takes three messages: itself, the peer's floor, and the acknowledgement of that.
    #expect(pair.missingCount == 0)
    #expect(pair.network.serverMessageCount - before <= 4 * 50)
  }

  @Test(arguments: speeds, [[0], [0, 1]])
  func aPeerCatchesUpAfterAnOutageAtHalfLoad(bytesPerSecond: Int, senders: [Int]) throws {
    for outage in [1, 5] + (Effort.isFull && bytesPerSecond == 100_000 ? [30] : []) {
      let pair = try Pair(bytesPerSecond: bytesPerSecond, senders: senders)
      pair.load(seconds: 1)
      pair.network.partition(["n0"], ["n1"])
      pair.load(seconds: outage)
      pair.network.heal()
      pair.load(seconds: 3 * outage + 2)
      // A record is on its way for up to two intervals and two latencies.
      #expect(pair.missingCount <= 4, "after an outage of \(outage) s")
    }
  }
}
