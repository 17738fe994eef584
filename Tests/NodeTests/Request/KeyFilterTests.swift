import FastJSON
import TestSupport
import Testing

@testable import MKNode

/// The filter never reports distinct keys if two of them are equal.
@Suite struct KeyFilterTests {
  private func mayHoldDuplicates(_ keys: [String], _ filter: inout KeyFilter) -> Bool {
    filter.reset()
    for key in keys {
      let bytes = Array(key.utf8)
      let word = bytes.prefix(8).reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
      filter.add(Key(word: word, slice: JSONSlice(start: 0, end: bytes.count), isDecoded: false))
    }
    return filter.mayHoldDuplicates
  }

  @Test func aDuplicateIsFoundEvenWhenTheStampWrapsAround() {
    var random = SeededGenerator()
    var filter = KeyFilter()
    for _ in 0..<65_525 { filter.reset() }
    for count in 0...20 {
      let key = (0..<count).map { _ in UInt8.random(in: 0x20...0x7E, using: &random) }.text
      let isFound = mayHoldDuplicates([key, "another", key], &filter)
      #expect(isFound)
    }
  }

  /// Each poll repeats most keys of the previous one.
  @Test func mostPollsOfConsecutiveKeysNeedNoExactCheck() {
    var filter = KeyFilter()
    let count = (0..<500).count { index in
      mayHoldDuplicates((7 * index..<7 * index + 27).map { "\($0)" }, &filter)
    }
    #expect(count < 50)
  }
}
