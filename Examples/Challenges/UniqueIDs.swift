import Maelstrom

// An identifier is one number of 63 bits, put together of three:
//
//     ┌ milliseconds since 1970 ┬ node ┬ count ┐
//            41 bits               8       14
//
// - The time makes identifiers sort by when they were made, also across nodes, as far as the nodes'
//   clocks agree; 41 bits last until 2039.
// - The node's place in `node_ids` keeps two nodes from giving the same one, whatever their clocks say.
//   If there are more than 256 nodes it takes some bits of the count.
// - The count tells apart those of one millisecond. When it is used up, or the clock is set back, the
//   node goes on with the next millisecond of its own: the time in an identifier never falls, and may
//   then be ahead of the clock.
//
// After a restart the node has forgotten what it gave out. It then begins at the millisecond after the
// clock's: so it clashes with nothing that was given before, unless the clock was set back meanwhile, or
// more than 16,384 identifiers a millisecond had been given all the time.
//
// No other node is asked, so every request is answered, whatever is cut off.

/// Challenge 2: numbers that no node has ever given before.
struct UniqueIDs {
  private let nodeBitCount: Int
  private let countBitCount: Int
  private let place: Int
  /// The milliseconds in the last identifier, and its count.
  private var time: Int
  private var count = 0

  /// A giver of identifiers for the node at a place in `node_ids`; nil if there are more nodes than fit
  /// into an identifier, which are four millions.
  init?(place: Int, of nodeCount: Int, time: Int) {
    nodeBitCount = max(8, Int.bitWidth - (nodeCount - 1).leadingZeroBitCount)
    countBitCount = 22 - nodeBitCount
    guard countBitCount >= 0 else { return nil }
    self.place = place
    self.time = time
    // The first identifier is of the next millisecond: a former life of the node may have used this one.
    count = 1 << countBitCount - 1
  }

  /// The next identifier, at this time by the clock, in milliseconds since 1970.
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
    return (time << nodeBitCount | place) << countBitCount | count
  }

  static func program(_ node: isolated Node) {
    var ids: UniqueIDs?
    node.onInit {
      ids = UniqueIDs(
        place: node.names.firstIndex(of: node.name) ?? 0, of: node.names.count,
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
