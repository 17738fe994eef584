/// Records of one key that a reply lists one after the other: a stretch of what has been shown of that
/// key (`ShownLog`).
///
/// A count of 0 is a key that the reply named with an empty list.
package struct PolledRun: Equatable, Sendable {
  package let key: KeyNumber
  /// Where the first one stands in the key's `ShownLog`.
  package let start: UInt32
  package let count: UInt32

  init(key: KeyNumber, _ places: Range<Int>) {
    self.key = key
    start = UInt32(places.lowerBound)
    count = UInt32(places.count)
  }
}

/// The runs of one reply: a range of `KafkaHistory.runs`.
package struct PolledRecords: Equatable, Sendable {
  package var start: UInt32
  package var count: UInt32

  package static let none = PolledRecords(start: 0, count: 0)
  package var range: Range<Int> { Int(start)..<Int(start) + Int(count) }
}
