/// How the target nodes of a fault are selected (`jepsen.nemesis.combined`, `db-nodes` and `node-specs`).
package enum NodeTarget: String, CaseIterable, Sendable {
  /// A random non-empty subset: its size is drawn uniformly, then its members.
  case any
  case one
  /// Fewer than a third of the nodes; none in a cluster of up to three.
  case minorityThird = "minority-third"
  /// One node fewer than the smallest majority; none in a single-node cluster.
  case minority
  /// The smallest majority.
  case majority
  case all

  /// Returns the smallest number that is more than half of `nodeCount` (`jepsen.util`, `majority`).
  package static func majority(of nodeCount: Int) -> Int { nodeCount / 2 + 1 }

  /// Returns the largest number that is less than a third of `nodeCount` (`jepsen.util`, `minority-third`).
  package static func minorityThird(of nodeCount: Int) -> Int { (nodeCount - 1) / 3 }

  /// Selects the target nodes at random and returns them in ascending order.
  package func draw(of nodeCount: Int, random: inout some RandomNumberGenerator) -> [Int] {
    let nodes = Array(0..<nodeCount)
    let count =
      switch self {
      case .any: Int.random(in: 1...nodeCount, using: &random)
      case .one: 1
      case .minorityThird: Self.minorityThird(of: nodeCount)
      case .minority: Self.majority(of: nodeCount) - 1
      case .majority: Self.majority(of: nodeCount)
      case .all: nodeCount
      }
    return nodes.shuffled(using: &random).prefix(count).sorted()
  }
}
