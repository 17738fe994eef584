/// Consecutive records of one key in a reply, as a range of that key's `ObservedLog`.
///
/// A count of 0 means that the reply named the key with an empty list.
package struct PolledRun: Equatable, Sendable {
  package let key: KeyNumber
  /// The index of the first record in the key's `ObservedLog`.
  package let start: UInt32
  package let count: UInt32

  init(key: KeyNumber, _ indices: Range<Int>) {
    self.key = key
    start = UInt32(indices.lowerBound)
    count = UInt32(indices.count)
  }
}

/// The runs of one reply: a range of `KafkaHistory.runs`.
package struct PolledRecords: Equatable, Sendable {
  package var start: UInt32
  package var count: UInt32

  package static let none = PolledRecords(start: 0, count: 0)
  package var range: Range<Int> { Int(start)..<Int(start) + Int(count) }
}
