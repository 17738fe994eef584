/// Assigns keys to clients, like `independent/concurrent-generator` and `jepsen.tests.linearizable-register`.
///
/// In a cluster of n nodes, clients form groups of 2n: one reader and one writer for each node. A group works
/// on one key until 20 processes have used it, then moves to the next unused key. A client whose operation was
/// indeterminate continues as a new process.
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

  /// Whether the client in a slot is a reader; otherwise it is a writer.
  func isReader(_ slot: Int) -> Bool { slot % (2 * nodeCount) < nodeCount }

  /// The current key of the client in a slot.
  mutating func key(of slot: Int) -> UInt32 {
    let group = slot / (2 * nodeCount)
    while groups.count <= group {
      groups.append(Group(key: keyCount, processCount: 2 * nodeCount))
      keyCount += 1
    }
    return groups[group].key
  }

  /// Records that the client in a slot continues as a new process.
  mutating func replaceProcess(in slot: Int) {
    let group = slot / (2 * nodeCount)
    // The operations of a replay have no groups.
    guard group < groups.count else { return }
    groups[group].processCount += 1
    // With more than ten nodes a group exceeds the limit from the start, and in Maelstrom it does nothing.
    guard groups[group].processCount > max(Self.processCountMax, 2 * nodeCount) else { return }
    groups[group] = Group(key: keyCount, processCount: 2 * nodeCount)
    keyCount += 1
  }
}
