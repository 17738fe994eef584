import MKPlatform

extension Network {
  // MARK: Partitions

  /// Partitions the network so that nodes in different groups cannot exchange messages.
  ///
  /// This unblocks all previously blocked links. Nodes that are in no group can reach all others. As in
  /// Maelstrom, services and clients are never partitioned.
  public func partition(_ groups: [String]...) {
    blockedLinks = []
    for (index, group) in groups.enumerated() {
      for other in groups[(index + 1)...] {
        for left in group {
          for right in other { blockLink(between: left, and: right) }
        }
      }
    }
  }

  /// Blocks the link between two nodes in both directions, in addition to the links already blocked.
  public func blockLink(between left: String, and right: String) {
    blockLink(from: left, to: right)
    blockLink(from: right, to: left)
  }

  /// Blocks one direction of a link, so that `receiver` no longer receives messages from `sender`.
  public func blockLink(from sender: String, to receiver: String) {
    blockedLinks.insert([receiver, sender])
  }

  /// Unblocks all links and stops `keepPartitioning`.
  public func heal() {
    blockedLinks = []
    healCount += 1
  }

  /// Alternates between a random partition and a healed network until `heal` is called.
  ///
  /// The first partition starts immediately. This corresponds to Maelstrom's `--nemesis partition`.
  ///
  /// - Parameter interval: the mean time between changes; each is uniform between zero and twice this value.
  public func keepPartitioning(every interval: Duration) {
    heal()
    flipPartition(every: interval.nanoseconds)
  }

  /// Partitions a healed network or heals a partitioned one, and schedules the next change.
  private func flipPartition(every interval: UInt64) {
    if blockedLinks.isEmpty { partitionAtRandom() } else { blockedLinks = [] }
    let delay = UInt64.random(in: 0...2 * interval, using: &random)
    after(.nanoseconds(delay)) { [unowned self, healCount] in
      if self.healCount == healCount { self.flipPartition(every: interval) }
    }
  }

  /// Applies one of Maelstrom's four partitions to the shuffled nodes.
  ///
  /// These isolate one node, half of the nodes, or fewer than a third, or form a ring in which each node
  /// receives from a different majority.
  private func partitionAtRandom() {
    let order = names.shuffled(using: &random)
    let count = order.count
    switch Int.random(in: 0..<4, using: &random) {
    case 0: partition(Array(order[..<1]), Array(order[1...]))
    case 1: partition(Array(order[..<(count / 2)]), Array(order[(count / 2)...]))
    case 2: partition(Array(order[..<((count - 1) / 3)]), Array(order[((count - 1) / 3)...]))
    default:
      blockedLinks = []
      let majority = count / 2 + 1
      for first in 0..<count {
        let receiver = order[(first + majority / 2) % count]
        for distance in majority..<count {
          blockLink(from: order[(first + distance) % count], to: receiver)
        }
      }
    }
  }

  // MARK: Nodes

  /// Kills a node, which loses its in-memory state and all messages that arrive while it is down.
  public func kill(_ name: String) {
    nodes.removeValue(forKey: name)?.kill()
  }

  /// Restarts a node, killing it first if it is running.
  ///
  /// The node's program runs again from the beginning, and the node receives a new `init`.
  ///
  /// - Throws: any error that the program throws.
  public func restart(_ name: String) throws {
    precondition(names.contains(name), "there is no node \(name)")
    kill(name)
    try start(name)
  }

  /// Returns whether a node is running; a paused node counts as running.
  public func isRunning(_ name: String) -> Bool { nodes[name] != nil }

  /// Pauses a node, deferring its messages and timers until `resume` is called.
  public func pause(_ name: String) {
    nodes[name]?.isPaused = true
  }

  /// Resumes a paused node.
  public func resume(_ name: String) {
    nodes[name]?.isPaused = false
    runNode(name)
  }

  /// Throttles the reading of a node's output to one line per interval, to simulate a busy Maelstrom.
  ///
  /// The output has the capacity of a pipe, and a node that exceeds it blocks until there is space again. An
  /// interval of `nil` removes the throttle.
  public func readOutput(of name: String, every interval: Duration?) {
    readingIntervals[name] = interval?.nanoseconds
    nodes[name]?.host.isReadSlowly = interval != nil
    if interval == nil { nodes[name]?.isBeingRead = false }
    runNode(name)
  }

  /// Sets a node's wall clock ahead of the simulation's clock by `lead`, which persists across restarts.
  public func setClock(of name: String, ahead lead: Duration) {
    wallClockSkews[name] = lead.nanoseconds
    nodes[name]?.host.wallClockSkew = Self.startTime + lead.nanoseconds
  }
}
