extension Grudge {
  /// Returns the blocked links of a partition in which every node receives from a majority, itself included,
  /// and no two nodes from the same majority (`majorities-ring`).
  static func majoritiesRing(
    _ nodeCount: Int, random: inout some RandomNumberGenerator
  ) -> Links {
    nodeCount <= 5
      ? perfectRing(nodeCount, random: &random) : stochasticGraph(nodeCount, random: &random)
  }

  /// Arranges up to five nodes in a ring, in random order (`majorities-ring-perfect`).
  ///
  /// Each node receives only from the majority-sized arc of the ring that is centred on it. The centre of an
  /// arc of even length is the later of its two middle nodes. With three nodes, each therefore receives from
  /// its predecessor, and messages travel around the ring in one direction only.
  private static func perfectRing(
    _ nodeCount: Int, random: inout some RandomNumberGenerator
  ) -> Links {
    let ring = (0..<nodeCount).shuffled(using: &random)
    let majority = NodeTarget.majority(of: nodeCount)
    var links = Links(endpointCount: nodeCount)
    for start in ring.indices {
      let owner = ring[(start + majority / 2) % nodeCount]
      for distance in majority..<max(nodeCount, majority) {
        links.insert(from: ring[(start + distance) % nodeCount], to: owner)
      }
    }
    return links
  }

  /// Builds a random graph of more than five nodes (`majorities-ring-stochastic`).
  ///
  /// Each step connects the node of lowest degree to the node of lowest degree that it is not yet connected
  /// to, until every node is connected to a majority.
  private static func stochasticGraph(
    _ nodeCount: Int, random: inout some RandomNumberGenerator
  ) -> Links {
    let majority = NodeTarget.majority(of: nodeCount)
    var connected = Links(endpointCount: nodeCount)
    // The number of nodes that each node receives from, itself included.
    var degrees = Array(repeating: 1, count: nodeCount)
    for node in 0..<nodeCount { connected.insert(from: node, to: node) }
    while true {
      // This random order breaks ties between nodes of equal degree.
      let order = (0..<nodeCount).shuffled(using: &random)
      func hasFewer(_ one: Int, _ other: Int) -> Bool { degrees[one] < degrees[other] }
      guard let poorest = order.min(by: hasFewer), degrees[poorest] < majority,
        let other = order.filter({ !connected.contains(from: poorest, to: $0) }).min(by: hasFewer)
      else { break }
      connected.insert(between: poorest, and: other)
      degrees[poorest] += 1
      degrees[other] += 1
    }
    var links = Links(endpointCount: nodeCount)
    for source in 0..<nodeCount {
      for destination in 0..<nodeCount
      where !connected.contains(from: source, to: destination) {
        links.insert(from: source, to: destination)
      }
    }
    return links
  }
}
