/// The state of a kafka client between its operations.
struct KafkaClient {
  /// Its assigned keys, each with the offset that it reads next.
  var positions: [KeyPosition] = []
  /// The highest offset of each key among the records of its latest poll.
  var highestPolled: [KeyPosition] = []
  /// Its progress in the final phase.
  var finalReading: FinalReading?

  /// The client that replaces it after a crash, and restarts its current group of the final phase.
  var successor: KafkaClient {
    var successor: KafkaClient = KafkaClient(finalReading: finalReading)
    successor.finalReading?.keysLeft = nil
    return successor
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
struct KeyPosition: Hashable, Sendable {
  let key: Int
  var offset: Int64
}
