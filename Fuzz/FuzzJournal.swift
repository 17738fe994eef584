import LogStore

/// A file that is forged from any bytes is recovered, truncated or refused as by a naive reading of the
/// format, and what was recovered is an intact journal from then on.
enum FuzzJournal: FuzzTarget {
  static func check(_ input: RawSpan) -> String? {
    let program = input.withUnsafeBytes { Array($0) }
    let twin = NaiveJournal(JournalForgery.file(program), owner: JournalForgery.owner)
    return twin.difference(owner: JournalForgery.owner)
  }
}
