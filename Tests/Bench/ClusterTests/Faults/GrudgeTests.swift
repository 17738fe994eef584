import TestSupport
import Testing

@testable import MKCluster
@testable import MKPlatform

/// Jepsen's partitions: `jepsen.nemesis.combined`, `grudge`.
@Suite struct GrudgeTests {
  private func grudges(_ shape: Grudge.Shape, nodeCount: Int) -> [Grudge] {
    var random = SplitMix64(seed: TestSeed.value)
    return (0..<200).map { _ in Grudge(shape, nodeCount: nodeCount, random: &random) }
  }

  /// The number of nodes that are isolated from the others in both directions; `nil` for any other shape.
  private func isolatedCount(_ links: Links) -> Int? {
    let nodes = 0..<links.endpointCount
    // The nodes that n0 receives from are on its side.
    let mine = Set(nodes.filter { $0 == 0 || !links.contains(from: $0, to: 0) })
    for source in nodes {
      for destination in nodes {
        let isCut = mine.contains(source) != mine.contains(destination)
        guard links.contains(from: source, to: destination) == isCut else { return nil }
      }
    }
    return min(mine.count, nodes.count - mine.count)
  }

  @Test(arguments: 1...9)
  func eachShapeIsolatesItsNumberOfNodes(nodeCount: Int) {
    for (shape, count) in [
      (Grudge.Shape.one, nodeCount == 1 ? 0 : 1), (.majority, nodeCount / 2),
      (.minorityThird, (nodeCount - 1) / 3),
    ] {
      let grudges = grudges(shape, nodeCount: nodeCount)
      #expect(grudges.allSatisfy { isolatedCount($0.links) == count }, "\(shape) \(TestSeed.value)")
      #expect(grudges.allSatisfy { !$0.links.isEmpty == (count > 0) })
    }
  }

  @Test func everyNodeIsEventuallyIsolated() {
    for shape in [Grudge.Shape.one, .majority, .minorityThird] {
      let grudges = grudges(shape, nodeCount: 7)
      #expect(Set(grudges.map { "\($0.links)" }).count >= 7, "\(shape)")
    }
  }
}
