import TestSupport
import Testing

@testable import MKCluster
@testable import MKPlatform

/// `majorities-ring`: every node receives from a majority, and no two from the same one.
@Suite struct GrudgeMajoritiesTests {
  /// The nodes that each node receives from, itself included, in several grudges.
  private func sourceSets(nodeCount: Int) -> [[Set<Int>]] {
    var random = SplitMix64(seed: TestSeed.value)
    return (0..<Effort.fullRounds(40)).map { _ in
      let links = Grudge(.majoritiesRing, nodeCount: nodeCount, random: &random).links
      return (0..<nodeCount).map { node in
        Set((0..<nodeCount).filter { !links.contains(from: $0, to: node) })
      }
    }
  }

  @Test(arguments: 1...5)
  func upToFiveNodesEachReceivesFromADistinctMinimalMajority(nodeCount: Int) {
    for sources in sourceSets(nodeCount: nodeCount) {
      #expect(sources.allSatisfy { $0.count == nodeCount / 2 + 1 })
      #expect(sources.indices.allSatisfy { sources[$0].contains($0) })
      if nodeCount > 2 { #expect(Set(sources).count == nodeCount) }
    }
  }

  /// Messages travel around the ring in one direction, so no pair is connected both ways.
  @Test func threeNodesFormAOneWayRing() {
    for sources in sourceSets(nodeCount: 3) {
      for node in 0..<3 {
        for other in 0..<3 where other != node {
          #expect(sources[node].contains(other) != sources[other].contains(node))
        }
      }
    }
  }

  @Test(arguments: [5, 6, 7, 8, 25])
  func fiveOrMoreNodesEachHaveASymmetricMajority(nodeCount: Int) {
    for sources in sourceSets(nodeCount: nodeCount) {
      #expect(sources.allSatisfy { $0.count >= nodeCount / 2 + 1 })
      for node in 0..<nodeCount {
        for other in sources[node] { #expect(sources[other].contains(node)) }
      }
      // No node exceeds the majority by more than one or two.
      #expect(sources.allSatisfy { $0.count <= nodeCount / 2 + 3 })
    }
  }
}
