import MKPlatform

/// The progress of reading one node's records into a message of limited size.
struct ReadProgress {
  /// The maximum size of the records, excluding the last comma; the first record may exceed it.
  let byteLimit: Int
  /// The number of bytes read so far, including all commas.
  private(set) var byteCount = 0
  private(set) var recordCount = 0
  /// The offset after the last record read so far.
  private(set) var end = Offset.first
  /// Whether records remain that did not fit.
  var isTruncated = false

  init(byteLimit: Int) {
    self.byteLimit = byteLimit
  }

  /// Returns whether `more` further bytes fit, which include a trailing comma.
  func hasRoom(for more: Int) -> Bool {
    byteCount + more - 1 <= byteLimit
  }

  /// Counts records that have been read, of which the last has the offset `last`.
  mutating func advance(byteCount more: Int, recordCount count: Int, through last: Offset) {
    byteCount += more
    recordCount += count
    end = Offset(last.rawValue + 1)
  }
}

extension LogTable {
  /// Passes the records that `node` wrote, starting at `offset`, to `body` until the byte limit is
  /// reached.
  ///
  /// Each range of records ends with a comma.
  ///
  /// - Complexity: O(n) in the records of all nodes from `offset` on.
  func forEachRange(
    of log: LogIndex, from offset: Offset, writtenBy node: NodeShare, reading: inout ReadProgress,
    _ body: (RawSpan) -> Void
  ) {
    let sealedCount = logs[log.index].sealed.count
    let upperBound = lowerBound(in: 0..<sealedCount) { logs[log.index].sealed[$0].base <= offset }
    for index in max(upperBound - 1, 0)...sealedCount where !reading.isTruncated {
      if index < sealedCount {
        logs[log.index].sealed[index].forEachRange(
          from: offset, writtenBy: node, reading: &reading, body)
      } else {
        logs[log.index].open.forEachRange(from: offset, writtenBy: node, reading: &reading, body)
      }
    }
  }
}

extension Segment {
  /// Passes the segment's records that `node` wrote, starting at `offset`, to `body` until the byte
  /// limit is reached.
  func forEachRange(
    from offset: Offset, writtenBy node: NodeShare, reading: inout ReadProgress,
    _ body: (RawSpan) -> Void
  ) {
    var index = lowerBound(of: offset)
    while index < recordCount {
      guard node.has(self.offset(of: index)) else {
        index += 1
        continue
      }
      // Adjacent records of the node form one range.
      let begin = index
      let start = self.start(of: begin)
      while index < recordCount, node.has(self.offset(of: index)) {
        let isFirstOfAll = reading.recordCount == 0 && index == begin
        guard isFirstOfAll || reading.hasRoom(for: end(of: index) - start) else {
          reading.isTruncated = true
          break
        }
        index += 1
      }
      if index > begin {
        let end = self.end(of: index - 1)
        body(block.bytes(from: start, to: end))
        reading.advance(
          byteCount: end - start, recordCount: index - begin,
          through: self.offset(of: index - 1))
      }
      if reading.isTruncated { return }
    }
  }
}
