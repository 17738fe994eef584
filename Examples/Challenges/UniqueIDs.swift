import Maelstrom

// An identifier is a 63-bit number with three fields:
//
//     ┌ milliseconds since 1970 ┬ node ┬ count ┐
//            41 bits               8       14
//
// - The time makes identifiers sort by creation time, also across nodes, as far as the nodes'
//   clocks agree; 41 bits last until 2039.
// - The node's index in `node_ids` keeps two nodes from generating the same identifier, whatever
//   their clocks show. With more than 256 nodes it takes some bits from the count.
// - The count distinguishes the identifiers of one millisecond. When it is exhausted, the node
//   moves on to the next millisecond. The time field never decreases, so it may run ahead of the
//   clock.
//
// A restarted node does not know which identifiers it has generated, so it starts at the
// millisecond after the current one. That causes no collision unless the clock was set back, or the
// node had sustained more than 16,384 identifiers per millisecond.
//
// No other node is involved, so every request is answered, even during a partition.

/// Challenge 2: generates globally unique identifiers.
struct UniqueIDs {
  private let nodeBitCount: Int
  private let countBitCount: Int
  private let nodeIndex: Int
  /// The milliseconds in the last identifier, and its count.
  private var time: Int
  private var count = 0

  /// Creates the generator of the node with this index in `node_ids`, or returns nil if there are
  /// more than 2²² nodes.
  init?(nodeIndex: Int, of nodeCount: Int, time: Int) {
    nodeBitCount = max(8, Int.bitWidth - (nodeCount - 1).leadingZeroBitCount)
    countBitCount = 22 - nodeBitCount
    guard countBitCount >= 0 else { return nil }
    self.nodeIndex = nodeIndex
    self.time = time
    // Start at the next millisecond, because a former incarnation may have used this one.
    count = (1 << countBitCount) - 1
  }

  /// Returns the next identifier, given the current time in milliseconds since 1970.
  mutating func next(at now: Int) -> Int {
    if now > time {
      time = now
      count = 0
    } else {
      count += 1
      if count == 1 << countBitCount {
        time += 1
        count = 0
      }
    }
    return (time << nodeBitCount | nodeIndex) << countBitCount | count
  }

  static func program(_ node: isolated Node) {
    var ids: UniqueIDs?
    node.onInit {
      ids = UniqueIDs(
        nodeIndex: node.names.firstIndex(of: node.name) ?? 0, of: node.names.count,
        time: node.milliseconds)
    }
    node.on("generate") { _ in
      guard let id = ids?.next(at: node.milliseconds) else {
        throw RPCError(.temporarilyUnavailable)
      }
      return .reply("generate_ok", ["id": id])
    }
  }
}

extension Node {
  /// The wall clock, in milliseconds since 1970.
  fileprivate var milliseconds: Int {
    Int(timeSince1970 / .milliseconds(1))
  }
}
