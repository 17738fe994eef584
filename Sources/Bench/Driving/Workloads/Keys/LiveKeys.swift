import MKPlatform

/// The active keys, which receive writes, as in `elle.txn/wr-txns`.
///
/// Each is half as likely as the one before, so the first gets half of all accesses. Keys are named 0, 1, 2,
/// … in order of creation, and their values are 1, 2, 3, … After its maximum number of writes, a key is
/// replaced by a fresh one with the same index and probability.
struct LiveKeys: Sendable {
  /// Their names, most popular first.
  private(set) var names: [Int]
  /// The number of keys created so far.
  private var createdCount: Int
  /// The number of writes to each active key.
  private var writeCounts: [Int]
  private let writesPerKeyMax: Int

  init(_ options: KeyOptions) {
    names = Array(0..<options.count)
    createdCount = options.count
    writeCounts = Array(repeating: 0, count: options.count)
    writesPerKeyMax = options.writesPerKeyMax
  }

  /// Draws the index of a key, each with half the probability of the one before.
  ///
  /// The index is the number of trailing zeros of a random word, redrawn if it is out of range.
  func drawIndex(_ random: inout SplitMix64) -> Int {
    while true {
      let index = random.next().trailingZeroBitCount
      if index < names.count { return index }
    }
  }

  /// Replaces the key at an index with a fresh one if it has reached its maximum number of writes.
  ///
  /// - Returns: whether the key was replaced.
  mutating func replaceIfFull(at index: Int) -> Bool {
    guard writeCounts[index] == writesPerKeyMax else { return false }
    names[index] = createdCount
    createdCount += 1
    writeCounts[index] = 0
    return true
  }

  /// Returns the next value of the key at an index.
  mutating func nextValue(at index: Int) -> Int {
    writeCounts[index] += 1
    return writeCounts[index]
  }
}
