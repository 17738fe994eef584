import MKPlatform

extension ClusterNetwork {
  /// Blocks links between nodes from `time` on, in addition to those that are already blocked.
  ///
  /// A message that has already been dequeued is still delivered (see ClusterNetwork.swift).
  ///
  /// - Precondition: `links.endpointCount` equals the number of nodes.
  package mutating func cut(_ links: Links, for cause: BlockCause = .partition, at time: Instant) {
    precondition(
      links.endpointCount == options.nodeCount, "the links are for another number of nodes")
    advanceAll(at: time)
    for source in 0..<options.nodeCount {
      for destination in 0..<options.nodeCount
      where links.contains(from: source, to: destination) {
        blockedLinks.block(source * endpoints.count + destination, cause)
      }
    }
  }

  /// Partitions these nodes from all services, in both directions, from `time` on.
  package mutating func partitionServices(from nodes: [Int], at time: Instant) {
    advanceAll(at: time)
    for node in nodes {
      precondition(node >= 0 && node < options.nodeCount, "the node does not exist")
      for service in options.nodeCount..<endpoints.count {
        blockedLinks.block(node * endpoints.count + service, .services)
        blockedLinks.block(service * endpoints.count + node, .services)
      }
    }
  }

  package mutating func heal(_ cause: BlockCause, at time: Instant) {
    advanceAll(at: time)
    blockedLinks.heal(cause)
  }
}
