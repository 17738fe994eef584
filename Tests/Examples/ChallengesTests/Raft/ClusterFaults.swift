import Maelstrom
import Platform

/// What strikes a simulated cluster of Raft: one fault after the other, drawn from the network's seed.
struct ClusterFaults {
  private let network: Network
  private let witness: RaftWitness
  private var random: SplitMix64
  private var due = Duration.zero
  private var paused: String?
  private var killed: [String] = []

  init(_ network: Network, _ witness: RaftWitness) {
    self.network = network
    self.witness = witness
    random = SplitMix64(seed: network.seed &* 31)
    network.latency =
      [
        .constant(.zero), .exponential(mean: .milliseconds(5)), .uniform(mean: .milliseconds(20)),
      ].randomElement(using: &random) ?? .constant(.zero)
    network.lossRate = [0, 0, 0.05, 0.2].randomElement(using: &random) ?? 0
    network.duplicationRate = [0, 0.1].randomElement(using: &random) ?? 0
  }

  /// Lets the next fault strike, if it is time.
  mutating func strike() throws {
    guard network.time >= due else { return }
    due = network.time + .milliseconds(Int.random(in: 50...1_000, using: &random))
    let names = network.names.shuffled(using: &random)
    switch Int.random(in: 0..<7, using: &random) {
    case 0: network.heal()
    case 1: network.partition(Array(names[..<1]), Array(names[1...]))
    case 2:
      network.partition(Array(names[..<(names.count / 2)]), Array(names[(names.count / 2)...]))
    case 3:
      // One of them hears no other, or is heard by none; or each hears only one other.
      let direction = Int.random(in: 0..<3, using: &random)
      network.heal()
      for (place, name) in names.enumerated().dropFirst() {
        if direction == 0 { network.cut(from: name, to: names[0]) }
        if direction == 1 { network.cut(from: names[0], to: name) }
        if direction == 2 { network.cut(from: names[place - 1], to: name) }
      }
    case 4:
      try resume()
      paused = names[0]
      network.pause(names[0])
    case 5:
      // As long as more than half of the nodes remember.
      guard 2 * witness.members.subtracting([names[0]]).count > names.count,
        network.isRunning(names[0])
      else { return }
      if paused == names[0] { paused = nil }
      network.kill(names[0])
      witness.forget(names[0])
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
