import Platform

extension Network {
  // MARK: Partitions

  /// Separates groups of nodes: those of different groups do not hear each other.
  ///
  /// This replaces earlier cuts. Nodes that are in no group hear all others. Services and clients are never cut
  /// off, as in Maelstrom.
  public func partition(_ groups: [String]...) {
    cuts = []
    for (place, group) in groups.enumerated() {
      for other in groups[(place + 1)...] {
        for left in group {
          for right in other { cut(between: left, and: right) }
        }
      }
    }
  }

  /// Cuts the link between two nodes, in addition to earlier cuts.
  public func cut(between left: String, and right: String) {
    cut(from: left, to: right)
    cut(from: right, to: left)
  }

  /// Cuts one direction of a link: `receiver` no longer hears `sender`.
  public func cut(from sender: String, to receiver: String) {
    cuts.insert([receiver, sender])
  }

  /// Ends all cuts, and those of `keepPartitioning`.
  public func heal() {
    cuts = []
    healCount += 1
  }

  /// Cuts the network now and heals it after a while, again and again, as Maelstrom's
  /// `--nemesis partition` does, until `heal`.
  ///
  /// - Parameter interval: the mean time between two changes; each is drawn from zero to twice that.
  public func keepPartitioning(every interval: Duration) {
    heal()
    flipPartition(every: interval.nanoseconds)
  }

  /// Cuts a network that is whole, and heals one that is cut.
  private func flipPartition(every interval: UInt64) {
    if cuts.isEmpty { cutAtRandom() } else { cuts = [] }
    let delay = UInt64.random(in: 0...2 * interval, using: &random)
    after(.nanoseconds(delay)) { [unowned self, healCount] in
      if self.healCount == healCount { self.flipPartition(every: interval) }
    }
  }

  /// One of Maelstrom's four partitions, of nodes in random order: one node and the rest; two halves; a
  /// minority that is less than a third; or a ring in which each hears a majority of its own.
  private func cutAtRandom() {
    let order = names.shuffled(using: &random)
    let count = order.count
    switch Int.random(in: 0..<4, using: &random) {
    case 0: partition(Array(order[..<1]), Array(order[1...]))
    case 1: partition(Array(order[..<(count / 2)]), Array(order[(count / 2)...]))
    case 2: partition(Array(order[..<((count - 1) / 3)]), Array(order[((count - 1) / 3)...]))
    default:
      cuts = []
      let majority = count / 2 + 1
      for first in 0..<count {
        let receiver = order[(first + majority / 2) % count]
        for distance in majority..<count {
          cut(from: order[(first + distance) % count], to: receiver)
        }
      }
    }
  }

  // MARK: Nodes

  /// Kills a node: it loses all that it has in memory, and what is sent to it is lost.
  public func kill(_ name: String) {
    nodes.removeValue(forKey: name)?.kill()
  }

  /// Starts a node again, and kills it first if it runs: its program begins anew, with `init`.
  ///
  /// - Throws: what the program throws.
  public func restart(_ name: String) throws {
    precondition(names.contains(name), "there is no node \(name)")
    kill(name)
    try start(name)
  }

  /// Whether a node runs.
  public func isRunning(_ name: String) -> Bool { nodes[name] != nil }

  /// Stops a node for a while: its messages and timers wait.
  public func pause(_ name: String) {
    nodes[name]?.isPaused = true
  }

  /// Lets a paused node go on.
  public func resume(_ name: String) {
    nodes[name]?.isPaused = false
    give([], to: name)
  }

  /// Reads a node's output slowly, as a busy Maelstrom does: one line in each interval.
  ///
  /// The output holds as much as a pipe. A node that writes more waits until there is room again.
  ///
  /// - Parameter interval: nil: read everything at once.
  public func readOutput(of name: String, every interval: Duration?) {
    readingIntervals[name] = interval?.nanoseconds
    nodes[name]?.host.isReadSlowly = interval != nil
    if interval == nil { nodes[name]?.isBeingRead = false }
    give([], to: name)
  }

  /// Sets a node's wall clock ahead of the others', also after a restart.
  public func setClock(of name: String, ahead lead: Duration) {
    wallClockLeads[name] = lead.nanoseconds
    nodes[name]?.host.wallClockLead = Self.dayOne + lead.nanoseconds
  }
}
