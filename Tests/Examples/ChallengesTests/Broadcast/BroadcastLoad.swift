import Maelstrom

@testable import MKChallenges

/// Challenges 3d and 3e in virtual time, and their figures as Maelstrom computes them.
struct BroadcastLoad {
  /// Messages between nodes per operation, including those of the ten seconds after the last
  /// operation.
  let messageRate: Double
  /// The sorted times in milliseconds from each value's acknowledgement to the last read that
  /// missed it.
  let latencies: [Int]

  /// Runs 25 nodes with a latency of 100 ms at a hundred operations per second, half of them reads.
  init(window: Int, seconds: Int) throws {
    let network = try Network.simulated(
      seed: 1, nodes: 25, Broadcast.program(window: .milliseconds(window)))
    network.latency = .constant(.milliseconds(100))
    var random = NodeRandom(seed: 1)
    let client = network.client()
    // When each value was acknowledged, and when it was last missing from a read.
    var known: [Duration] = []
    var missed: [Duration] = []

    func read(_ name: String) throws {
      let messages = try client.call("read", to: name).value("messages", as: Set<Int>.self)
      for value in missed.indices where !messages.contains(value) { missed[value] = network.time }
    }
    var operationCount = 0
    while network.time < .seconds(seconds) {
      let name = network.names[operationCount % 25]
      operationCount += 1
      if Bool.random(using: &random) {
        try client.call("broadcast", ["message": known.count], to: name)
        known.append(network.time)
        missed.append(.zero)
      } else {
        try read(name)
      }
      network.run(for: .microseconds(Int.random(in: 0..<20_000, using: &random)))
    }
    network.run(for: .seconds(10))
    let end = network.time
    for name in network.names { try read(name) }
    try network.require(!missed.contains(end), "something is missing at the end")
    messageRate = Double(network.serverMessageCount) / Double(operationCount + 25)
    latencies = zip(known, missed).map { Int(max($1 - $0, .zero) / .milliseconds(1)) }.sorted()
  }

  /// The latency that a share of the values does not exceed.
  func latency(of share: Double) -> Int {
    latencies[min(Int(Double(latencies.count) * share), latencies.count - 1)]
  }
}
