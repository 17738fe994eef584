import FastJSON

/// Reads `offsets` and `keys` for the guesses: plain strings and integers, with any whitespace.
enum PlainLists {
  /// Reads an object whose members are plain, from after its opening brace on.
  @inline(never)
  static func offsets(
    _ text: RawSpan, from start: Int, into batch: inout RequestBatch
  ) -> (entries: EntryRange, end: Int)? {
    entries(text, from: start, endingWith: "}", into: &batch) { guess in
      guard let member = guess.plainMemberWithSpaces() else { return nil }
      return KeyAndOffset(member.name, member.word, offset: member.value)
    }
  }

  /// Reads an array of plain strings, from after its opening bracket on.
  @inline(never)
  static func keys(
    _ text: RawSpan, from start: Int, into batch: inout RequestBatch
  ) -> (entries: EntryRange, end: Int)? {
    entries(text, from: start, endingWith: "]", into: &batch) { guess in
      guard let (key, word) = guess.plainStringAndWord() else { return nil }
      return KeyAndOffset(key, word, offset: 0)
    }
  }

  /// Reads entries with commas between them, each from after its opening quote on by `next`.
  @inline(__always)
  private static func entries(
    _ text: RawSpan, from start: Int, endingWith close: Unicode.Scalar,
    into batch: inout RequestBatch, _ next: (inout JSONGuess) -> KeyAndOffset?
  ) -> (entries: EntryRange, end: Int)? {
    var guess = JSONGuess(text, from: start)
    let first = batch.entries.count
    var filter = KeyFilter()
    if !guess.advance(overSpacesAnd: close) {
      repeat {
        guard guess.advance(overSpacesAnd: "\""), let entry = next(&guess) else { return nil }
        filter.add(entry.key)
        batch.entries.append(entry)
      } while guess.advance(overSpacesAnd: ",")
      guard guess.advance(overSpacesAnd: close) else { return nil }
    }
    if filter.mayHoldRepeats { batch.keepLastOfEachKey(from: first, in: text) }
    return (EntryRange(first..<batch.entries.count), guess.position)
  }
}
