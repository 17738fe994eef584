// Names and whitespace as most texts have them: sixteen bytes at a time, and nothing is called. What is unusual or wrong
// is left to the scanner's other ways.

extension RawSpan {
  /// The next member of an object from its name to its value, where it is as most are: a plain name behind what
  /// `usualToken` steps over, a colon behind it, a space around that or none.
  ///
  /// Nothing is called here, so that the processor's registers need not be saved and restored for each name.
  ///
  /// - Returns: the name, where its value begins, and the first byte of that; nil for any other member, and for what is none.
  @inline(__always)
  func usualMember(
    from start: Int, isFirst: Bool, indentation: inout Int, within bounds: WordBounds
  ) -> (name: JSONSlice, value: Int, first: UInt8)? {
    guard
      let quote = usualToken(
        from: start, isFirst: isFirst, indentation: &indentation, within: bounds)
    else { return nil }
    // SAFETY: a token is in the text.
    guard unsafe byte(unchecked: quote) == ASCII.quote else { return nil }
    let start = quote &+ 1
    let end = endOfPlainText(from: start, within: bounds)
    // The quote, the colon, a space and the first byte of the value; or the quote, a space, the colon and a space.
    guard let next = quad(at: end) else { return nil }
    var value = end &+ 2
    var first = UInt8(truncatingIfNeeded: next &>> 16)
    if UInt16(truncatingIfNeeded: next) == ASCII.quoteAndColon {
      if first <= ASCII.space {
        guard first == ASCII.space else { return nil }
        first = UInt8(truncatingIfNeeded: next &>> 24)
        value &+= 1
      }
    } else {
      guard next == ASCII.quoteAndSpacedColon else { return nil }
      first = byteOrZero(at: end &+ 4)
      value &+= 2
    }
    guard first > ASCII.space else { return nil }
    return (JSONSlice(start: start, end: end), value, first)
  }

  /// Where the next token begins, behind less than 32 spaces and line feeds or none.
  ///
  /// Members of one object are indented alike. So where the next one begins need not be worked out before the processor
  /// goes on to look for its end: it is only compared with what was expected.
  ///
  /// - Parameters:
  ///   - isFirst: whether nothing can be expected, since the object or array has just begun.
  ///   - indentation: how much whitespace is expected; left as found. It must be a property: the compiler sees that what is
  ///     expected in a variable equals what is found, and goes on with that.
  /// - Returns: a place in the text; nil where other whitespace stands there, or the text ends.
  @inline(__always)
  func usualToken(
    from start: Int, isFirst: Bool, indentation: inout Int, within bounds: WordBounds
  ) -> Int? {
    // Read first: of two equal numbers the compiler goes on with the one that it has met first.
    let expected = indentation
    if byteOrZero(at: start) > ASCII.space { return start }
    var found = whitespaceCount(at: start, within: bounds)
    if found == 16 { found &+= whitespaceCount(at: start &+ 16, within: bounds) }
    guard found < 32 else { return nil }
    var place = start
    if isFirst || found != expected {
      indentation = found
      place &+= found
    } else {
      place &+= expected
    }
    // SAFETY: fewer than 32, so a vector that lies in the text has the byte at its end.
    return unsafe byte(unchecked: place) > ASCII.space ? place : nil
  }

  /// How many spaces and line feeds stand at `start`, up to 16; 32 where fewer than sixteen bytes follow.
  @inline(__always)
  private func whitespaceCount(at start: Int, within bounds: WordBounds) -> Int {
    guard let vector = vector(at: start, within: bounds) else { return 32 }
    let spaces = vector.equal(to: ASCII.space) | vector.equal(to: ASCII.lineFeed)
    return spaces.leadingMarkCount
  }
}
