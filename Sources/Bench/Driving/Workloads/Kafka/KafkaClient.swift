import Explaining
import Checking

/// The state of a kafka client: its assigned keys and its current operation.
struct KafkaClient: WorkloadClientState {
  /// The key and value of its send, and the offset that it was given.
  var key = 0
  var value = 0
  var offset: Int64 = 0
  var keysToAssign: [Int] = []
  /// The records that its poll returned, and the highest offset of each key among them.
  var polled = PolledRecords.none
  var highestPolled: [KeyPosition] = []
  /// When the reply to its poll was read, or the poll was begun.
  var polledAt: Int64 = 0

  /// Its assigned keys, each with the offset that it reads next.
  var positions: [KeyPosition] = []

  /// The commits that its last request checks: each key with the offset after the committed one.
  var committed: [KeyPosition] = []

  /// Its progress in the final phase.
  var finalReading: FinalReading?

  init() {}

  /// In the final phase, the successor restarts the group of keys that its predecessor was reading.
  init(succeeding predecessor: KafkaClient) {
    finalReading = predecessor.finalReading
    finalReading?.keysLeft = nil
  }

  /// Advances the client's offset in a key; the offset never decreases.
  ///
  /// Replies usually list keys in the order of the request, so the search starts at `cursor`, where the
  /// previous one ended, and wraps around. A key that was not requested is also polled from now on, as in
  /// Maelstrom's client.
  mutating func move(key: Int, to offset: Int64, target: Int64, cursor: inout Int) {
    var index = cursor
    for _ in positions.indices {
      if index == positions.count { index = 0 }
      if positions[index].key == key {
        cursor = index + 1
        let previous = positions[index].offset
        guard offset > previous else { return }
        positions[index].offset = offset
        finalReading?.move(from: previous, to: offset, target: target)
        return
      }
      index += 1
    }
    positions.append(KeyPosition(key: key, offset: offset))
  }
}

/// A key with an offset, which is the next one that a client reads or the one that it commits.
struct KeyPosition: Equatable, Sendable {
  let key: Int
  var offset: Int64
}
