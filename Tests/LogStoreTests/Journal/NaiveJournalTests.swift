import TestSupport
import Testing

@testable import LogStore

/// Recovery agrees with the naive twin on what it replays, refuses and truncates.
///
/// Method: files are forged from random bytes. The fuzz target does the same, guided by coverage.
@Suite struct NaiveJournalTests {
  @Test func forgedFilesAgreeWithTheNaiveTwin() {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(1_000) {
      let count = Int.random(in: 0..<200, using: &random)
      let program = (0..<count).map { _ in UInt8.random(in: 0...255, using: &random) }
      let twin = NaiveJournal(JournalForgery.file(program), owner: JournalForgery.owner)
      #expect(twin.difference(owner: JournalForgery.owner) == nil, "\(program)")
    }
  }

  @Test func entriesOfAllKindsAndLengthsAgreeWithTheNaiveTwin() {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(1_000) {
      var program: [UInt8] = [2]
      for _ in 0..<Int.random(in: 1...4, using: &random) {
        var entries: [UInt8] = []
        for _ in 0..<Int.random(in: 1...3, using: &random) {
          let count = UInt8.random(in: 0...30, using: &random)
          let any = UInt8.random(in: 0...255, using: &random)
          let kind: UInt8 = [1, 2, 16, any].randomElement(using: &random) ?? any
          entries += [count, 0, 0, 0, kind]
          entries += [UInt8](repeating: 0, count: Int(count))
          if count >= 12 { entries[entries.count - Int(count) + 8] = count - 12 }
        }
        if Int.random(in: 0..<6, using: &random) == 0 { entries.removeLast() }
        program += [UInt8(entries.count), .random(in: 0...255, using: &random)] + entries
      }
      let twin = NaiveJournal(JournalForgery.file(program), owner: JournalForgery.owner)
      #expect(twin.difference(owner: JournalForgery.owner) == nil, "\(program)")
    }
  }
}
