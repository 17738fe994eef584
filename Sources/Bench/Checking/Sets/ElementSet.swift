/// A set of elements, stored as a bit set.
package struct ElementSet {
  /// Bit i of word w represents element 64 w + i.
  private(set) var words: [UInt64] = []

  /// Reserves capacity for the elements below `count`.
  mutating func reserve(_ count: UInt32) {
    let wordCount = (Int(count) + 63) / 64
    if words.count < wordCount {
      words += Array(repeating: 0, count: max(wordCount, words.count * 2) - words.count)
    }
  }

  func contains(_ element: SetElement) -> Bool {
    let word = Int(element >> 6)
    return word < words.count && words[word] & 1 << UInt64(element & 63) != 0
  }

  /// Inserts an element within the reserved capacity, and returns whether it was already present.
  mutating func insert(_ element: SetElement) -> Bool {
    let word = Int(element >> 6)
    let bit: UInt64 = 1 << UInt64(element & 63)
    defer { words[word] |= bit }
    return words[word] & bit != 0
  }

  /// Inserts or removes the elements of a change.
  mutating func apply(_ change: SetChange) {
    reserve(change.elements.upperBound)
    for element in change.elements {
      let bit: UInt64 = 1 << UInt64(element & 63)
      if change.hasVanished {
        words[Int(element >> 6)] &= ~bit
      } else {
        words[Int(element >> 6)] |= bit
      }
    }
  }

  mutating func formUnion(_ other: ElementSet) {
    reserve(UInt32(other.words.count * 64))
    for index in other.words.indices { words[index] |= other.words[index] }
  }

  /// Calls `body`, in ascending order, with each element below `limit` that is not in `other`.
  func forEach(notIn other: ElementSet, below limit: UInt32, _ body: (SetElement) -> Void) {
    for (index, word) in words.enumerated() where index * 64 < Int(limit) {
      var rest = index < other.words.count ? word & ~other.words[index] : word
      while rest != 0 {
        let element = SetElement(index * 64 + rest.trailingZeroBitCount)
        if element < limit { body(element) }
        rest &= rest - 1
      }
    }
  }

  /// The elements as ranges of consecutive values.
  package var runs: [Range<SetElement>] {
    var runs: [Range<SetElement>] = []
    forEach(notIn: ElementSet(), below: .max) { element in
      if let last = runs.last, last.upperBound == element {
        runs[runs.count - 1] = last.lowerBound..<element + 1
      } else {
        runs.append(element..<element + 1)
      }
    }
    return runs
  }

  /// Replaces the contents with those of `other`, and empties `other` while keeping its capacity.
  ///
  /// - Parameter body: called with each range of consecutive elements that appeared or vanished.
  /// - Complexity: O(words + runs).
  mutating func replace(
    with other: inout ElementSet, _ body: (Range<SetElement>, _ hasVanished: Bool) -> Void
  ) {
    reserve(UInt32(other.words.count * 64))
    var appeared: Range<SetElement>?
    var vanished: Range<SetElement>?
    for index in other.words.indices {
      let (old, new) = (words[index], other.words[index])
      other.words[index] = 0
      guard old != new else { continue }
      words[index] = new
      Self.forEachRun(of: new & ~old, index, &appeared) { body($0, false) }
      Self.forEachRun(of: old & ~new, index, &vanished) { body($0, true) }
    }
    if let appeared { body(appeared, false) }
    if let vanished { body(vanished, true) }
  }

  /// Extends the open run with the bits of a word, and calls `body` with each run that ends.
  private static func forEachRun(
    of bits: UInt64, _ index: Int, _ open: inout Range<SetElement>?,
    _ body: (Range<SetElement>) -> Void
  ) {
    var rest = bits
    while rest != 0 {
      let first = rest.trailingZeroBitCount
      let count = (~(rest >> UInt64(first))).trailingZeroBitCount
      let start = SetElement(index * 64 + first)
      if let run = open, run.upperBound == start {
        open = run.lowerBound..<start + SetElement(count)
      } else {
        if let run = open { body(run) }
        open = start..<start + SetElement(count)
      }
      rest = first + count == 64 ? 0 : rest & (~0 << UInt64(first + count))
    }
  }
}
