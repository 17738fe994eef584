import FastJSON
import LogStore
import MKNodeServices
import MKPlatform

extension ReplicatedLogs {
  /// Returns whether an update disagrees with the stored records of its author, where the two overlap.
  ///
  /// Updates overlap after a retransmission, and then agree. They disagree only if the author has lost data.
  ///
  /// - Complexity: O(1) without an overlap; otherwise O(n) in the overlapping records of all nodes.
  func contradicts(
    _ segment: ReceivedSegment, with records: ArraySlice<ReceivedRecord>, in body: RawSpan,
    by author: Int,
    of log: LogIndex, of table: borrowing LogTable
  ) -> Bool {
    let end: Offset = min(floor(of: author, in: log), segment.floor)
    var from: Offset = segment.from
    guard from < end else { return false }
    var claimed: ArraySlice<ReceivedRecord> = records.prefix { $0.offset < end }
    var agrees: Bool = true
    while agrees, from < end {
      let byteLimit: Int = (claimed.last?.end ?? 0) - (claimed.first?.start ?? 0)
      from =
        forEachRange(of: log, writtenBy: author, from: from, byteLimit: byteLimit, of: table) {
          agrees = agrees && Self.consume($0, below: end, from: &claimed, in: body)
        }.end
    }
    return !agrees || !claimed.isEmpty
  }

  /// Removes the stored records below `end` from the front of the claimed ones.
  ///
  /// - Parameter stored: records, each followed by a comma.
  /// - Returns: false if a stored record differs from the next claimed one.
  private static func consume(
    _ stored: RawSpan, below end: Offset, from claimed: inout ArraySlice<ReceivedRecord>,
    in body: RawSpan
  ) -> Bool {
    var position: Int = 0
    while position < stored.byteCount {
      var digits: JSONScanner = JSONScanner(stored, from: position + 1)
      var record: JSONScanner = JSONScanner(stored, from: position)
      guard let offset: Int64 = try? digits.integer(), let slice: JSONSlice = try? record.value()
      else {
        return false
      }
      guard Offset(offset) < end else { return true }
      guard let other: ReceivedRecord = claimed.popFirst(),
        isSameValue(stored.extracting(slice), body.extracting(other.start..<other.end))
      else { return false }
      position = slice.end + 1
    }
    return true
  }

  /// Returns whether two documents are equal, allowing for a network that re-encodes them.
  private static func isSameValue(_ first: RawSpan, _ second: RawSpan) -> Bool {
    first.isEqual(to: second)
      || CanonicalJSON.spelling(of: first) == CanonicalJSON.spelling(of: second)
  }
}
