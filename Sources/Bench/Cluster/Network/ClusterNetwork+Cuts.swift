import Platform

extension ClusterNetwork {
  /// Blocks links between nodes from `time` on, in addition to those that are already blocked.
  ///
  /// A message that has already been dequeued is still delivered (see ClusterNetwork.swift).
  ///
  /// - Precondition: `links.endpointCount` equals the number of nodes.
  package mutating func cut(_ links: Links, for cause: CutCause = .partition, at time: Instant) {
    precondition(links.endpointCount == options.nodeCount, "links of another network")
    settleAll(at: time)
    for source in 0..<options.nodeCount {
      for destination in 0..<options.nodeCount
      where links.contains(from: source, to: destination) {
        cuts.cut(source * endpoints.count + destination, cause)
      }
    }
  }

  /// Partitions these nodes from all services, in both directions, from `time` on.
  package mutating func cutServices(from nodes: [Int], at time: Instant) {
    settleAll(at: time)
    for node in nodes {
      precondition(node >= 0 && node < options.nodeCount, "there is no such node")
      for service in options.nodeCount..<endpoints.count {
        cuts.cut(node * endpoints.count + service, .services)
        cuts.cut(service * endpoints.count + node, .services)
      }
    }
  }

  package mutating func heal(_ cause: CutCause, at time: Instant) {
    settleAll(at: time)
    cuts.heal(cause)
  }
}
