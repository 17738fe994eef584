import MKPlatform
import Maelstrom

/// Injects a sequence of faults, drawn from the network's seed, into a simulated Raft cluster.
struct ClusterFaults {
  private let network: Network
  private let invariants: RaftInvariants
  private var random: SplitMix64
  private var due = Duration.zero
  private var paused: String?
  private var killed: [String] = []

  init(_ network: Network, _ invariants: RaftInvariants) {
    self.network = network
    self.invariants = invariants
    random = SplitMix64(seed: network.seed &* 31)
    network.latency =
      [
        .constant(.zero), .exponential(mean: .milliseconds(5)), .uniform(mean: .milliseconds(20)),
      ].randomElement(using: &random) ?? .constant(.zero)
    network.lossRate = [0, 0, 0.05, 0.2].randomElement(using: &random) ?? 0
    network.duplicationRate = [0, 0.1].randomElement(using: &random) ?? 0
  }

  /// Injects the next fault, if it is due.
  mutating func inject() throws {
    guard network.time >= due else { return }
    due = network.time + .milliseconds(Int.random(in: 50...1_000, using: &random))
    let names = network.names.shuffled(using: &random)
    switch Int.random(in: 0..<7, using: &random) {
    case 0: network.heal()
    case 1: network.partition(Array(names[..<1]), Array(names[1...]))
    case 2:
      network.partition(Array(names[..<(names.count / 2)]), Array(names[(names.count / 2)...]))
    case 3:
      // Cut all links to one node, all links from it, or one direction of a chain of nodes.
      let direction = Int.random(in: 0..<3, using: &random)
      network.heal()
      for (index, name) in names.enumerated().dropFirst() {
        if direction == 0 { network.blockLink(from: name, to: names[0]) }
        if direction == 1 { network.blockLink(from: names[0], to: name) }
        if direction == 2 { network.blockLink(from: names[index - 1], to: name) }
      }
    case 4:
      try resume()
      paused = names[0]
      network.pause(names[0])
    case 5:
      // Kill a node only if more than half of the nodes remain members.
      guard 2 * invariants.members.subtracting([names[0]]).count > names.count,
        network.isRunning(names[0])
      else { return }
      if paused == names[0] { paused = nil }
      network.kill(names[0])
      invariants.forget(names[0])
      killed.append(names[0])
    default: try resume()
    }
  }

  private mutating func resume() throws {
    if let name = paused { network.resume(name) }
    paused = nil
    for name in killed { try network.restart(name) }
    killed = []
  }

  /// Ends all faults.
  mutating func end() throws {
    try resume()
    network.heal()
    network.lossRate = 0
  }
}
