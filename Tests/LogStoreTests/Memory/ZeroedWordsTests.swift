import Foundation
import Testing

@testable import LogStore

@Suite struct ZeroedWordsTests {
  /// The sizes lie on both sides of the smallest mapping, and the second round may reuse memory.
  @Test(arguments: [0, 1, 8_191, 8_192, 8_193])
  func allWordsBeginAsZeroAndHoldWhatIsStored(count: Int) {
    for _ in 0..<2 {
      var words = ZeroedWords(count: count)
      #expect((0..<count).allSatisfy { words[$0] == 0 } == true)
      for index in 0..<count { words[index] = ~UInt64(index) }
      #expect((0..<count).allSatisfy { words[$0] == ~UInt64($0) } == true)
    }
  }

  #if os(Linux)
    /// After a large allocation has been freed, calloc serves the next one from the heap and clears it.
    @Test func creatingALargeArrayTouchesNoPage() {
      for _ in 0..<3 {
        let words = ZeroedWords(count: 1 << 20)
        var residency = [UInt8](repeating: 1, count: (8 << 20) / Int(getpagesize()))
        let status = mincore(words.start, 8 << 20, &residency)
        #expect(status == 0 && residency.allSatisfy { $0 & 1 == 0 })
      }
    }
  #endif
}
