import FastJSON

/// The neighbours of each node, as Maelstrom's `--topology` arranges them.
///
/// The topology is only a suggestion: a node may send to any other node.
package enum Topology: String, CaseIterable, Sendable {
  /// A square or nearly square grid, with up to four neighbours per node.
  case grid
  case line
  /// All nodes are neighbours of each other.
  case total
  /// Trees whose nodes have up to two, three or four children, filled level by level.
  case tree, tree2, tree3, tree4

  /// The neighbours of each node, by its number, in Maelstrom's order.
  func neighbours(nodeCount: Int) -> [[Int]] {
    switch self {
    case .grid: Self.grid(nodeCount)
    case .line:
      (0..<nodeCount).map { node in [node - 1, node + 1].filter { 0 <= $0 && $0 < nodeCount } }
    case .total: (0..<nodeCount).map { node in (0..<nodeCount).filter { $0 != node } }
    case .tree, .tree2: Self.tree(nodeCount, childCount: 2)
    case .tree3: Self.tree(nodeCount, childCount: 3)
    case .tree4: Self.tree(nodeCount, childCount: 4)
    }
  }

  /// The object in a `topology` request.
  func text(for nodes: NodeNames) -> String {
    var emitter: JSONEmitter = JSONEmitter()
    emitter.beginObject()
    for (node, neighbours) in neighbours(nodeCount: nodes.count).enumerated() {
      emitter.name(nodes.name(of: node))
      emitter.beginArray()
      for neighbour in neighbours { emitter.string(nodes.name(of: neighbour)) }
      emitter.endArray()
    }
    emitter.endObject()
    return emitter.text
  }

  private static func grid(_ nodeCount: Int) -> [[Int]] {
    let side = Int(Double(nodeCount).squareRoot().rounded(.up))
    return (0..<nodeCount).map { node in
      let column = node % side
      var neighbours: [Int] = []
      if node + side < nodeCount { neighbours.append(node + side) }
      if node >= side { neighbours.append(node - side) }
      if column + 1 < side, node + 1 < nodeCount { neighbours.append(node + 1) }
      if column > 0 { neighbours.append(node - 1) }
      return neighbours
    }
  }

  private static func tree(_ nodeCount: Int, childCount: Int) -> [[Int]] {
    (0..<nodeCount).map { node in
      let firstChild = node * childCount + 1
      let children = (firstChild..<firstChild + childCount).filter { $0 < nodeCount }
      return node == 0 ? children : [(node - 1) / childCount] + children
    }
  }
}
