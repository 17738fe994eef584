import LogStore
import Maelstrom
import TestSupport

@testable import MKNode

/// The nodes, faults, limits and load of one simulated cluster.
struct ClusterPlan {
  /// A way in which a node goes down, and later starts again.
  enum Outage {
    case kill
    /// A planned stop, followed by a reboot.
    case shutdown
    /// A planned stop and the loss of all data, while all nodes are members.
    case replacement
    case powerFailure
    case powerFailureOfAllNodes
    /// The loss of all data, while all other nodes are members.
    case wipe
    /// The loss of all data, whatever the state of the other nodes.
    case wipeOutOfTurn
    /// A restart from a backup, which an earlier outage of this kind has made.
    case restore

    /// Whether the node's input ends before the process does.
    var isPlanned: Bool { self == .shutdown || self == .replacement }
  }

  var nodeCount = 2
  var keyCount = 2
  var latency = Latency.constant(.zero)
  /// The fractions of the messages between nodes that are lost and duplicated.
  var lossRate = 0.0
  var duplicationRate = 0.0
  /// The speed and the queue of each link, which stay limited after the other faults have ended.
  var link: LimitedLink?
  /// Whether the messages under way share the link's speed instead of waiting in its queue.
  var isLinkShared = false
  /// The mean time between two changes of the partitions; nil disables partitions.
  var partitionInterval: Duration?
  /// The duration of a node's occasional pauses; nil disables pauses.
  var pause: Duration?
  /// Nil if the nodes have no data directory.
  var syncPolicy: Journal.SyncPolicy?
  /// The outages from which one is drawn about once a second.
  var outages: [Outage] = []
  /// Whether the end of each recovery is followed at once by a wipe of another node.
  var isRolling = false
  /// Whether all messages arrive in order and in time, and nodes go down only for a replacement.
  var isReliable = false
  /// Whether clients write to a wiped node before it has learned that it was wiped.
  var writesToWipedNodes = false
  /// A node that starts only after the clients have finished and the other nodes are idle.
  var lateNode: Int?
  var options = ReplicationOptions()
  /// The line limit of the last node, if it is higher than that of the others.
  var lastLineByteCountMax: Int?
  var logByteCountMax = Int.max
  var pollByteCountMax = 16 << 20
  /// How long clients are busy.
  var duration = Duration.seconds(5)
  /// Requests per second.
  var rate = 50
  /// The percentage of requests that go to node 0 regardless of their client.
  var skew = 0
  /// Bytes of padding of a record, at most.
  var paddingMax = 0
  /// Bytes of padding of every key.
  var keyPadding = 0

  /// Draws a random plan.
  static func random(_ random: inout SeededGenerator) -> ClusterPlan {
    var plan = ClusterPlan()
    plan.nodeCount = random.pick([2, 2, 3, 3, 3, 5])
    plan.keyCount = random.oneIn(16) ? 30 : random.pick([1, 2, 5])
    let mean = Duration.milliseconds(random.pick([1, 5, 30, 100, 400]))
    plan.latency = random.pick([
      .constant(.zero), .constant(mean), .uniform(mean: mean), .exponential(mean: mean),
      .exponential(mean: mean),
    ])
    plan.lossRate = random.pick([0, 0, 0.05, 0.1, 0.3])
    plan.duplicationRate = random.pick([0, 0, 0.1, 0.3])
    plan.partitionInterval = random.pick([nil, .milliseconds(200), .seconds(1), .seconds(3)])
    plan.pause = random.pick([nil, nil, .milliseconds(50), .seconds(1), .seconds(4)])
    plan.duration = .seconds(random.pick([2, 5, 12]))
    plan.rate = random.pick([5, 20, 60])
    plan.skew = random.pick([0, 0, 60, 100])
    plan.options.interval = random.pick([10, 40, 40, 200]) * 1_000_000
    if random.oneIn(16) { return plan.withReliableNetwork(&random) }
    if random.oneIn(16) { plan.lateNode = Int.random(in: 0..<plan.nodeCount, using: &random) }
    if random.oneIn(16) {
      // Logs of several segments, and records with a segment of their own.
      plan.paddingMax = random.pick([6_000, 40_000])
      plan.pollByteCountMax = 50_000
    } else if random.oneIn(2) {
      plan.drawMessageLimits(&random)
    }
    if random.oneIn(3) { plan.drawMemoryLimit(&random) }
    if !random.oneIn(3) { plan.drawOutages(&random) }
    if random.oneIn(4) { plan.drawLink(&random) }
    return plan
  }

  /// Draws a speed below or above the load, and a queue that may overflow.
  private mutating func drawLink(_ random: inout SeededGenerator) {
    let load = max(rate * (paddingMax / 4 + 200), 10_000)
    let speed = load * random.pick([1, 4, 20]) / 2
    link = LimitedLink(
      bytesPerSecond: speed, queueByteCountMax: random.pick([speed / 10, speed, .max]))
    // A shared link can delay a message beyond a whole recovery. If a node may lose data while another
    // recovers, that is one of the "Exceptions to the guarantees" in docs/formats.md.
    let hasOverlappingLosses = outages.contains {
      [.wipeOutOfTurn, .powerFailure, .powerFailureOfAllNodes].contains($0)
    }
    isLinkShared = random.oneIn(4) && !hasOverlappingLosses
  }

  /// Draws a few kinds of outages, so that each kind is frequent in some plans.
  private mutating func drawOutages(_ random: inout SeededGenerator) {
    syncPolicy = random.pick([
      nil, .always, .always, .every(.milliseconds(100)), .every(.seconds(1)), .never,
    ])
    var kinds: [Outage] = [.wipe, .wipe, .wipe, .wipeOutOfTurn, .replacement]
    if syncPolicy != nil {
      kinds += [.kill, .kill, .kill, .shutdown, .powerFailure, .powerFailure]
      kinds += [.powerFailureOfAllNodes]
      // A restored node shows that it is behind only when its logs are written again.
      if logByteCountMax == .max { kinds.append(.restore) }
    }
    outages = (0..<random.pick([1, 2, 4])).map { _ in random.pick(kinds) }
    isRolling = outages.contains(.wipe) && random.oneIn(2)
    writesToWipedNodes = random.oneIn(5)
  }

  /// Returns a plan in which nothing that was acknowledged may be lost, although all nodes are wiped.
  private func withReliableNetwork(_ random: inout SeededGenerator) -> ClusterPlan {
    var plan = ClusterPlan(
      nodeCount: nodeCount, keyCount: keyCount, outages: [.replacement], isReliable: true,
      options: options, duration: .seconds(12), rate: rate, skew: skew)
    plan.latency = .constant(.milliseconds(random.pick([0, 5, 30])))
    plan.syncPolicy = random.pick([nil, .always])
    // The last updates may need several messages.
    if random.oneIn(2) { plan.options.messageByteCountMax = 400 }
    return plan
  }

  /// Draws a limit that the clients reach in about half of the runs.
  private mutating func drawMemoryLimit(_ random: inout SeededGenerator) {
    let recordCount = Int(duration / .seconds(1)) * rate / 2
    let expected = recordCount * (paddingMax / 2 + 25) + keyCount * nodeCount * 400
    let fixed = (256 + 96 * nodeCount) << 10
    logByteCountMax = fixed + Int.random(in: expected / 3...expected * 3, using: &random)
  }

  /// Draws every size limit independently, so small that updates are split, dropped and refused.
  private mutating func drawMessageLimits(_ random: inout SeededGenerator) {
    func draw(_ range: ClosedRange<Int>, or normal: Int) -> Int {
      random.oneIn(3) ? normal : Int.random(in: range, using: &random)
    }
    options.lineByteCountMax = draw(640...3_000, or: options.lineByteCountMax)
    options.messageByteCountMax = draw(300...2_000, or: options.messageByteCountMax)
    options.windowByteCountMax = draw(1_000...3_000, or: options.windowByteCountMax)
    options.heldByteCountMax = draw(500...6_000, or: options.heldByteCountMax)
    options.promptByteCount = draw(100...1_000, or: options.promptByteCount)
    options.waitingByteCountMax = draw(1_000...20_000, or: options.waitingByteCountMax)
    pollByteCountMax = draw(2_000...20_000, or: pollByteCountMax)
    keyPadding = random.pick([0, 0, 10])
    paddingMax = 60
    guard options.lineByteCountMax <= 3_000 else { return }
    if random.oneIn(3) {
      lastLineByteCountMax = random.pick([5_000, ReplicationOptions.defaultLineByteCountMax])
    } else if random.oneIn(2) {
      // The longest records fit into a request, but not into a message.
      paddingMax = options.lineByteCountMax - 250
    }
  }
}
