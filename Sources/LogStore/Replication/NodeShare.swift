/// The offsets that one of n nodes assigns: those that equal its index modulo n.
///
/// No two nodes assign the same offset, and an offset identifies the node that wrote the record.
///
/// This type exists for `maelstrom-kafka` and is not part of the documented API.
public struct NodeShare: Equatable, Sendable {
  /// The node's zero-based index in the list of all nodes.
  public let node: Int
  /// The number of nodes in the cluster.
  public let nodeCount: Int

  /// Creates the share of the node with index `node` in a cluster of `nodeCount` nodes.
  ///
  /// - Precondition: `node` is in `0..<nodeCount`.
  public init(of node: Int, among nodeCount: Int) {
    precondition(node >= 0 && node < nodeCount, "no such node")
    self.node = node
    self.nodeCount = nodeCount
  }

  /// The lowest offset that belongs to the node.
  public var first: Offset { Offset(Int64(node)) }

  /// Returns whether an offset belongs to the node.
  ///
  /// - Precondition: `offset` is not negative.
  public func has(_ offset: Offset) -> Bool {
    offset.rawValue % Int64(nodeCount) == Int64(node)
  }

  /// Returns the node's lowest offset that is greater than `offset`.
  ///
  /// - Precondition: `offset` is not negative, and at most `Offset.last`.
  public func next(above offset: Offset) -> Offset {
    let count = Int64(nodeCount)
    let lowest = offset.rawValue + 1
    let distance = (Int64(node) - lowest % count + count) % count
    return Offset(lowest + distance)
  }
}
