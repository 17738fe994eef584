/// An asymmetric partition: links between nodes that are blocked in one direction only.
///
/// Maelstrom creates these only as a side effect, in the ring of three nodes. They test cases that a
/// symmetric partition misses: a node that can send but not receive, and acknowledgements that never arrive.
package struct OneWayPartition: Equatable, Sendable {
  package enum Shape: String, CaseIterable, Sendable {
    /// One node cannot receive from one other node.
    case link
    /// One node cannot receive from any other node.
    case deaf
    /// One node cannot send to any other node.
    case mute
    /// Half of the nodes cannot receive from the other half.
    case half
  }

  package let shape: Shape
  package let links: Links

  package init(_ shape: Shape, nodeCount: Int, random: inout some RandomNumberGenerator) {
    self.shape = shape
    let nodes = (0..<nodeCount).shuffled(using: &random)
    let (sources, destinations) =
      switch shape {
      case .link: (nodes.prefix(1), nodes.dropFirst().prefix(1))
      case .deaf: (nodes.dropFirst(), nodes.prefix(1))
      case .mute: (nodes.prefix(1), nodes.dropFirst())
      case .half: (nodes.prefix(nodeCount / 2), nodes.dropFirst(nodeCount / 2))
      }
    var links = Links(endpointCount: nodeCount)
    for source in sources {
      for destination in destinations { links.insert(from: source, to: destination) }
    }
    self.links = links
  }

  package init(_ shape: Shape, cutting links: Links) {
    self.shape = shape
    self.links = links
  }
}
