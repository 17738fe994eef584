/// Consecutive records of one key in a reply, as a range of that key's `ShownLog`.
///
/// A count of 0 means that the reply named the key with an empty list.
package struct PolledRun: Equatable, Sendable {
  package let key: KeyNumber
  /// The index of the first record in the key's `ShownLog`.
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
