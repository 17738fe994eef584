// Jepsen's partitions (`jepsen.nemesis.combined`, `grudge`; `jepsen.nemesis`). A grudge lists, for each node,
// the nodes whose messages it drops. Services and clients are never part of a grudge.
//
// | shape | separated nodes | blocked links |
// |---|---|---|
// | one | one node from all others | both directions |
// | majority | n / 2 nodes, rounded down, from the rest | both directions |
// | minority-third | (n - 1) / 3 nodes, rounded down, from the rest | both directions |
// | majorities-ring | none: each node receives from a different majority | see Grudge+Majorities.swift |
//
// Some grudges block nothing: minority-third separates no node from a cluster of up to three, and in a ring
// of one or two nodes every majority contains every node.

/// The links between nodes that a partition blocks.
package struct Grudge: Equatable, Sendable {
  /// The shapes of partitions, with Jepsen's names.
  package enum Shape: String, CaseIterable, Sendable {
    case one
    case majority
    case minorityThird = "minority-third"
    case majoritiesRing = "majorities-ring"
  }

  package let shape: Shape
  package let links: Links

  package init(
    _ shape: Shape, nodeCount: Int, random: inout some RandomNumberGenerator
  ) {
    self.shape = shape
    var nodes = Array(0..<nodeCount)
    switch shape {
    case .one:
      nodes.swapAt(0, Int.random(in: nodes.indices, using: &random))
      links = Self.cut(nodes, after: 1)
    case .majority:
      nodes.shuffle(using: &random)
      links = Self.cut(nodes, after: nodeCount / 2)
    case .minorityThird:
      nodes.shuffle(using: &random)
      links = Self.cut(nodes, after: NodeTarget.minorityThird(of: nodeCount))
    case .majoritiesRing: links = Self.majoritiesRing(nodeCount, random: &random)
    }
  }

  /// Creates a grudge from known links, such as those recorded in a Maelstrom run.
  package init(_ shape: Shape, cutting links: Links) {
    self.shape = shape
    self.links = links
  }

  /// Returns the links between the first `count` nodes and the rest, in both directions (`complete-grudge`).
  private static func cut(_ nodes: [Int], after count: Int) -> Links {
    var links = Links(endpointCount: nodes.count)
    for one in nodes.prefix(count) {
      for other in nodes.dropFirst(count) { links.insert(between: one, and: other) }
    }
    return links
  }
}
