/// Which clients work on which key, as `independent/concurrent-generator` and
/// `jepsen.tests.linearizable-register` have it for a cluster of n nodes.
///
/// Clients form groups of 2n: one reader and one writer for each node. A group works on one key until 20
/// processes have touched it, then takes the next that is free. A client whose operation ended with an
/// unknown outcome goes on as another process.
package struct LinKVGroups: Sendable {
  private static let processCountMax = 20

  private struct Group {
    var key: UInt32
    /// The processes that have touched the key, or could have.
    var processCount: Int
  }

  private var groups: [Group] = []
  private var keyCount: UInt32 = 0
  let nodeCount: Int

  init(nodeCount: Int) { self.nodeCount = nodeCount }

  /// How many clients are in a group.
  package static func clientCount(nodeCount: Int) -> Int { 2 * nodeCount }

  /// Whether the client at a place reads; otherwise it writes.
  func isReader(place: Int) -> Bool { place % (2 * nodeCount) < nodeCount }

  /// The key that the client at a place works on.
  mutating func key(ofPlace place: Int) -> UInt32 {
    let group = place / (2 * nodeCount)
    while groups.count <= group {
      groups.append(Group(key: keyCount, processCount: 2 * nodeCount))
      keyCount += 1
    }
    return groups[group].key
  }

  /// Notes that the client at a place goes on as another process.
  mutating func replaceProcess(atPlace place: Int) {
    let group = place / (2 * nodeCount)
    groups[group].processCount += 1
    // With more than ten nodes a group is larger than that, and Maelstrom has it do nothing at all.
    guard groups[group].processCount > max(Self.processCountMax, 2 * nodeCount) else { return }
    groups[group] = Group(key: keyCount, processCount: 2 * nodeCount)
    keyCount += 1
  }
}
