import FastJSON

/// Reads `offsets` and `keys` for the fast paths: plain strings and integers, with any whitespace.
enum PlainLists {
  /// Reads an object whose members are plain, from after its opening brace on.
  @inline(never)
  static func offsets(
    _ text: RawSpan, from start: Int, into batch: inout RequestBatch
  ) -> (entries: EntryRange, end: Int)? {
    entries(text, from: start, endingWith: "}", into: &batch) { matcher in
      guard let member = matcher.plainMemberWithSpaces() else { return nil }
      return KeyAndOffset(member.name, member.word, offset: member.value)
    }
  }

  /// Reads an array of plain strings, from after its opening bracket on.
  @inline(never)
  static func keys(
    _ text: RawSpan, from start: Int, into batch: inout RequestBatch
  ) -> (entries: EntryRange, end: Int)? {
    entries(text, from: start, endingWith: "]", into: &batch) { matcher in
      guard let (key, word) = matcher.plainStringAndWord() else { return nil }
      return KeyAndOffset(key, word, offset: 0)
    }
  }

  /// Reads entries with commas between them, each from after its opening quote on by `next`.
  @inline(__always)
  private static func entries(
    _ text: RawSpan, from start: Int, endingWith close: Unicode.Scalar,
    into batch: inout RequestBatch, _ next: (inout JSONGuess) -> KeyAndOffset?
  ) -> (entries: EntryRange, end: Int)? {
    var matcher = JSONGuess(text, from: start)
    let first = batch.entries.count
    var filter = KeyFilter()
    if !matcher.advance(overSpacesAnd: close) {
      repeat {
        guard matcher.advance(overSpacesAnd: "\""), let entry = next(&matcher) else { return nil }
        filter.add(entry.key)
        batch.entries.append(entry)
      } while matcher.advance(overSpacesAnd: ",")
      guard matcher.advance(overSpacesAnd: close) else { return nil }
    }
    if filter.mayHoldRepeats { batch.removeDuplicateKeys(from: first, in: text) }
    return (EntryRange(first..<batch.entries.count), matcher.position)
  }
}
