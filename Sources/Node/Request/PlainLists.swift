import FastJSON

/// Parses `offsets` and `keys` for the fast paths: plain strings and integers, with any whitespace.
enum PlainLists {
  /// The entries of a list, without duplicates, and the position after its closing brace or bracket.
  typealias Parsed = (entries: EntryRange, end: Int)

  /// The fast paths leave longer lists to the general parser.
  ///
  /// They learn the length of a line only at its end, and one that is too long should cost little.
  private static var keyCountMax: Int { 1 << 20 }

  /// Parses an object whose members are plain, starting after its opening brace.
  @inline(never)
  static func offsets(_ text: RawSpan, from start: Int, into batch: inout RequestBatch) -> Parsed? {
    let first: Int = batch.entries.count
    batch.keyFilter.reset()
    if let end = NumericOffsetsParser.parse(text, from: start, into: &batch) {
      return (batch.distinctEntries(from: first, in: text), end)
    }
    batch.entries.truncate(to: first)
    return offsetsWithAnyKeys(text, from: start, into: &batch)
  }

  @inline(never)
  private static func offsetsWithAnyKeys(
    _ text: RawSpan, from start: Int, into batch: inout RequestBatch
  ) -> Parsed? {
    entries(text, from: start, endingWith: "}", into: &batch) { matcher in
      guard let member = matcher.plainMemberWithSpaces() else { return nil }
      return KeyAndOffset(member.name, member.word, offset: member.value)
    }
  }

  /// Parses an array of plain strings, starting after its opening bracket.
  @inline(never)
  static func keys(_ text: RawSpan, from start: Int, into batch: inout RequestBatch) -> Parsed? {
    entries(text, from: start, endingWith: "]", into: &batch) { matcher in
      guard let (key, word) = matcher.plainStringAndWord() else { return nil }
      return KeyAndOffset(key, word, offset: 0)
    }
  }

  /// Parses entries that are separated by commas; `next` parses one, starting after its opening quote.
  @inline(__always)
  private static func entries(
    _ text: RawSpan, from start: Int, endingWith close: Unicode.Scalar,
    into batch: inout RequestBatch, _ next: (inout JSONMatcher) -> KeyAndOffset?
  ) -> Parsed? {
    var matcher: JSONMatcher = JSONMatcher(text, from: start)
    let first: Int = batch.entries.count
    batch.keyFilter.reset()
    if !matcher.advance(overSpacesAnd: close) {
      repeat {
        guard matcher.advance(overSpacesAnd: "\""), let entry = next(&matcher) else { return nil }
        batch.keyFilter.add(entry.key)
        guard batch.entries.append(entry, capacityMax: min(batch.keyCountMax, keyCountMax)) else {
          return nil
        }
      } while matcher.advance(overSpacesAnd: ",")
      guard matcher.advance(overSpacesAnd: close) else { return nil }
    }
    return (batch.distinctEntries(from: first, in: text), matcher.position)
  }
}

extension RequestBatch {
  /// Returns the entries from `first` on, whose keys are in the filter, after removing duplicates.
  @inline(__always)
  fileprivate mutating func distinctEntries(from first: Int, in text: RawSpan) -> EntryRange {
    if keyFilter.mayHoldDuplicates { removeDuplicateKeys(from: first, in: text) }
    return EntryRange(first..<entries.count)
  }
}
