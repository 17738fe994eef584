import Platform

/// The keys that take writes, as `elle.txn/wr-txns` has them.
///
/// Each is half as popular as the one before, so the first takes half of all. Keys are named 0, 1, 2, …
/// in the order in which they come to life, and their values 1, 2, 3, … A key that has had its number
/// of writes gives its place, and its popularity, to a fresh one.
struct LiveKeys: Sendable {
  /// Their names, most popular first.
  private(set) var names: [Int]
  /// How many keys have come to life.
  private var bornCount: Int
  /// How many values each was given.
  private var writeCounts: [Int]
  private let writesPerKeyMax: Int

  init(_ options: KeyOptions) {
    names = Array(0..<options.count)
    bornCount = options.count
    writeCounts = Array(repeating: 0, count: options.count)
    writesPerKeyMax = options.writesPerKeyMax
  }

  /// Draws the place of a key, each with half the chance of the one before: the number of zeros at the
  /// end of a random word, drawn again when there is no such place.
  func drawPlace(_ random: inout SplitMix64) -> Int {
    while true {
      let place = random.next().trailingZeroBitCount
      if place < names.count { return place }
    }
  }

  /// Has a fresh key take a place if the one that is there has had all its writes.
  ///
  /// - Returns: whether it had.
  mutating func replaceIfFull(at place: Int) -> Bool {
    guard writeCounts[place] == writesPerKeyMax else { return false }
    names[place] = bornCount
    bornCount += 1
    writeCounts[place] = 0
    return true
  }

  /// The next value of the key at a place.
  mutating func nextValue(at place: Int) -> Int {
    writeCounts[place] += 1
    return writeCounts[place]
  }
}
