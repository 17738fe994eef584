/// Links between nodes that are cut in one direction, while messages pass in the other.
///
/// Maelstrom makes such cuts only as a side effect, in the ring of three nodes. They test cases that a
/// partition misses: a node that is heard but hears nothing, and acknowledgements that never come.
package struct OneWayCut: Equatable, Sendable {
  package enum Shape: String, CaseIterable, Sendable {
    /// One node does not hear one other.
    case link
    /// One node hears no other.
    case deaf
    /// One node is heard by no other.
    case mute
    /// Half of the nodes do not hear the other half.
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
