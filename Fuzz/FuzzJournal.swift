import LogStore

/// A forged journal file is recovered, truncated or refused as by the naive twin, and recovery
/// leaves an intact journal.
enum FuzzJournal: FuzzTarget {
  static func check(_ input: RawSpan) -> String? {
    let program = input.withUnsafeBytes { Array($0) }
    let twin = NaiveJournal(JournalForgery.file(program), owner: JournalForgery.owner)
    return twin.difference(owner: JournalForgery.owner)
  }
}
