// This file holds the unchecked reads of the input. Other files load a word, a vector or a block unchecked
// only through these methods, and must first prove that enough bytes follow.
//
// Reading byte by byte costs a bounds check per byte; reading words costs one per eight. So the scanner reads
// words, and this file makes those reads safe:
//
//   position:    0 … … … … … … … byteCount-8 … … … byteCount … … …
//   word(at:)    └── one load ────────────┘
//                                             └── the bytes there are, then zeros ──
//
// Bytes beyond the end read as zero. No token of RFC 8259 contains a zero byte, so every search for the end
// of a token stops at the end of the input, which therefore needs no padding.

/// Precomputed bounds of the input, so that one unsigned comparison decides whether a word may be loaded.
@usableFromInline
@frozen
struct WordBounds {
  /// How many positions a whole word can be loaded from: `byteCount - 7`, or 0 for a short input.
  @usableFromInline let wordPositions: UInt
  /// How many positions a 16-byte vector can be loaded from: `byteCount - 15`, or 0.
  @usableFromInline let vectorPositions: UInt

  @inlinable
  init(byteCount: Int) {
    wordPositions = UInt(bitPattern: byteCount > 7 ? byteCount &- 7 : 0)
    vectorPositions = UInt(bitPattern: byteCount > 15 ? byteCount &- 15 : 0)
  }
}

extension RawSpan {
  /// The byte at `position`, or 0 at and beyond the end (and before the start).
  @inlinable
  func byteOrZero(at position: Int) -> UInt8 {
    guard _fastPath(UInt(bitPattern: position) < UInt(bitPattern: byteCount)) else { return 0 }
    // SAFETY: the guard shows 0 ≤ position < byteCount (a negative position is huge as an unsigned
    // number), and every byte of a RawSpan is initialised.
    return unsafe unsafeLoad(fromUncheckedByteOffset: position, as: UInt8.self)
  }

  /// Loads eight bytes at `position` as a little-endian word; bytes beyond the end read as zero.
  @inlinable
  func word(at position: Int, within bounds: WordBounds) -> UInt64 {
    guard UInt(bitPattern: position) < bounds.wordPositions else { return lastWord(at: position) }
    // SAFETY: position < byteCount - 7 and, being below it as an unsigned number, position ≥ 0: so
    // position + 8 ≤ byteCount. `bounds` is made from this span's own byteCount by the scanner that
    // holds both. The load need not be aligned.
    return UInt64(
      littleEndian: unsafe unsafeLoadUnaligned(
        fromUncheckedByteOffset: position, as: UInt64.self))
  }

  /// Loads a zero-padded word without making a call; nil at the end, or if the input is under eight bytes
  /// long.
  @inline(__always)
  func wordOrEnd(at position: Int, within bounds: WordBounds) -> UInt64? {
    if UInt(bitPattern: position) < bounds.wordPositions {
      // SAFETY: 0 ≤ position < byteCount - 7, by the unsigned comparison.
      return unsafe word(unchecked: position)
    }
    let last = byteCount &- 8
    guard last >= 0, position >= last, position < byteCount else { return nil }
    // SAFETY: 0 ≤ last, and eight bytes follow.
    return unsafe word(unchecked: last) &>> UInt64(truncatingIfNeeded: (position &- last) &* 8)
  }

  /// Eight bytes from `position` on, or nil if fewer than `count` follow; `count` is at least 8.
  @inlinable
  @inline(__always)
  func word(at position: Int, before count: Int, within bounds: WordBounds) -> UInt64? {
    // The sum cannot overflow: the position is within the input, whose length is far below `Int.max`.
    guard UInt(bitPattern: position) &+ UInt(bitPattern: count &- 8) < bounds.wordPositions else {
      return nil
    }
    // SAFETY: position + count - 8 < byteCount - 7.
    return unsafe word(unchecked: position)
  }

  /// Eight bytes from `position` on.
  ///
  /// SAFETY: the caller has shown that 0 ≤ position and position + 8 ≤ byteCount.
  @inlinable
  @inline(__always)
  @unsafe
  package func word(unchecked position: Int) -> UInt64 {
    UInt64(
      littleEndian: unsafe unsafeLoadUnaligned(
        fromUncheckedByteOffset: position, as: UInt64.self))
  }

  /// The byte at `position`.
  ///
  /// SAFETY: the caller has shown that 0 ≤ position < byteCount.
  @inlinable
  @inline(__always)
  @unsafe
  package func byte(unchecked position: Int) -> UInt8 {
    unsafe unsafeLoad(fromUncheckedByteOffset: position, as: UInt8.self)
  }

  /// 32 bytes from `position` on, eight to a word, as `word(at:within:)`.
  @inlinable
  @inline(__always)
  func fourWords(at position: Int, within bounds: WordBounds) -> SIMD4<UInt64> {
    guard word(at: position, before: 32, within: bounds) != nil else {
      return lastWords(at: position, within: bounds)
    }
    // SAFETY: position + 32 ≤ byteCount.
    return unsafe SIMD4(
      word(unchecked: position), word(unchecked: position &+ 8), word(unchecked: position &+ 16),
      word(unchecked: position &+ 24))
  }

  /// The slow path of `fourWords`, for when fewer than 32 bytes may follow.
  @usableFromInline
  @inline(never)
  func lastWords(at position: Int, within bounds: WordBounds) -> SIMD4<UInt64> {
    SIMD4(
      word(at: position, within: bounds), word(at: position &+ 8, within: bounds),
      word(at: position &+ 16, within: bounds), word(at: position &+ 24, within: bounds))
  }

  /// Loads two bytes at `position` as a little-endian integer.
  ///
  /// SAFETY: the caller has shown that 0 ≤ position and position + 2 ≤ byteCount.
  @inlinable
  @inline(__always)
  @unsafe
  package func pair(unchecked position: Int) -> UInt16 {
    UInt16(
      littleEndian: unsafe unsafeLoadUnaligned(
        fromUncheckedByteOffset: position, as: UInt16.self))
  }

  /// Loads four bytes at `position` as a little-endian integer, or returns nil if fewer follow.
  ///
  /// - Precondition: `position` is not negative, as in `matches(_:at:)`.
  @inline(__always)
  func quad(at position: Int) -> UInt32? {
    assert(position >= 0, "the position must not be negative")
    guard _fastPath(position &+ 4 <= byteCount) else { return nil }
    // SAFETY: 0 ≤ position ≤ byteCount - 4.
    return UInt32(
      littleEndian: unsafe unsafeLoadUnaligned(
        fromUncheckedByteOffset: position, as: UInt32.self))
  }

  /// Loads the last bytes of the input, fewer than eight, as a word padded with zeros.
  @usableFromInline
  @inline(never)
  func lastWord(at position: Int) -> UInt64 {
    guard position >= 0, position < byteCount else { return 0 }
    if byteCount >= 8, position > byteCount &- 8 {
      // SAFETY: byteCount - 8 ≥ 0, and the eight bytes from there end at byteCount.
      let last = unsafe word(unchecked: byteCount &- 8)
      return last &>> UInt64(truncatingIfNeeded: (position &- (byteCount &- 8)) &* 8)
    }
    return wordOfShortText(at: position)
  }

  /// Loads a zero-padded word byte by byte, from an input of fewer than eight bytes.
  @inline(never)
  private func wordOfShortText(at position: Int) -> UInt64 {
    var word: UInt64 = 0
    for index in 0..<Swift.min(8, byteCount &- position) {
      word |= UInt64(byteOrZero(at: position &+ index)) &<< UInt64(truncatingIfNeeded: index &* 8)
    }
    return word
  }

  /// All bytes of a span of fewer than eight, as a little-endian word padded with zeros.
  ///
  /// The loads may overlap, which is harmless because the overlapping bytes are equal.
  @inlinable
  @inline(__always)
  package var shortWord: UInt64 {
    precondition(byteCount < 8, "the span must be shorter than a word")
    if byteCount >= 4 {
      let shift = UInt64(truncatingIfNeeded: (byteCount &- 4) &* 8)
      // SAFETY: four bytes follow from byteCount - 4, which is not negative, and so from 0.
      let first = unsafe unsafeLoadUnaligned(fromUncheckedByteOffset: 0, as: UInt32.self)
      let last = unsafe unsafeLoadUnaligned(
        fromUncheckedByteOffset: byteCount &- 4, as: UInt32.self)
      return UInt64(UInt32(littleEndian: first)) | UInt64(UInt32(littleEndian: last)) &<< shift
    }
    guard byteCount > 0 else { return 0 }
    let middle = byteCount &>> 1
    let last = byteCount &- 1
    // SAFETY: 0 ≤ middle ≤ last < byteCount.
    return unsafe UInt64(byte(unchecked: 0))
      | UInt64(byte(unchecked: middle)) &<< UInt64(truncatingIfNeeded: middle &* 8)
      | UInt64(byte(unchecked: last)) &<< UInt64(truncatingIfNeeded: last &* 8)
  }

  /// Sixteen bytes from `position` on, or nil if fewer follow.
  @inlinable
  func vector(at position: Int, within bounds: WordBounds) -> SIMD16<UInt8>? {
    guard _fastPath(UInt(bitPattern: position) < bounds.vectorPositions) else { return nil }
    // SAFETY: as for `word`, with 16 instead of 8.
    return unsafe vector(unchecked: position)
  }

  /// Sixteen bytes from `position` on.
  ///
  /// SAFETY: the caller has shown that 0 ≤ position and position + 16 ≤ byteCount.
  @inlinable
  @inline(__always)
  @unsafe
  func vector(unchecked position: Int) -> SIMD16<UInt8> {
    unsafe unsafeLoadUnaligned(fromUncheckedByteOffset: position, as: SIMD16<UInt8>.self)
  }

  /// Sixteen bytes from `position` on, which x86-64 can use as an operand without a separate load.
  ///
  /// SAFETY: the caller has shown that 0 ≤ position, that position + 16 ≤ byteCount, and that the address of
  /// the first byte is a multiple of 16.
  @inline(__always)
  @unsafe
  func vector(uncheckedAligned position: Int) -> SIMD16<UInt8> {
    unsafe unsafeLoad(fromUncheckedByteOffset: position, as: SIMD16<UInt8>.self)
  }

  /// A bit for each of the sixteen bytes from `position` on that is not a digit, the first byte's the lowest.
  ///
  /// SAFETY: the caller has shown that 0 ≤ position and position + 16 ≤ byteCount.
  @inlinable
  @inline(__always)
  @unsafe
  package func nonDigitMask(unchecked position: Int) -> UInt64 {
    UInt64(unsafe vector(unchecked: position).nonDigits.movemask)
  }

  /// Whether 64 bytes follow from `position` on.
  @inline(__always)
  func hasBlock(at position: Int, within bounds: WordBounds) -> Bool {
    // Together: 0 ≤ position, and position + 48 < byteCount - 15 or, in a shorter input, < 0. The sum does
    // not overflow: a position is in the input.
    position >= 0 && UInt(bitPattern: position &+ 48) < bounds.vectorPositions
  }
}

// The compiler knows a literal's length and bytes. So only one of the branches below remains, with one
// comparison against a constant for each eight bytes.

extension RawSpan {
  /// Returns whether the bytes of `literal` occur at `position`.
  ///
  /// - Precondition: `position` is not negative. A scanner's cursor never is, since it starts within the
  ///   input and every step adds to it. Only debug builds check this, since the test would be repeated for
  ///   every literal.
  @inlinable
  @inline(__always)
  func matches(_ literal: StaticString, at position: Int) -> Bool {
    let count = literal.utf8CodeUnitCount
    assert(position >= 0, "the position must not be negative")
    guard count <= byteCount &- position else { return false }
    // SAFETY: 0 ≤ position, and by the guard position + count ≤ byteCount. Each comparison below is of bytes
    // i ..< i + size of the literal with 0 ≤ i and i + size ≤ count, so it reads within the literal and
    // within the input. The last one of each branch may overlap the one before.
    if count >= 8 {
      var index = 0
      while index &+ 8 <= count {
        guard unsafe equals(literal, at: position, index, as: UInt64.self) else { return false }
        index &+= 8
      }
      return unsafe equals(literal, at: position, count &- 8, as: UInt64.self)
    }
    if count >= 4 {
      return unsafe equals(literal, at: position, 0, as: UInt32.self)
        && equals(literal, at: position, count &- 4, as: UInt32.self)
    }
    if count >= 2 {
      return unsafe equals(literal, at: position, 0, as: UInt16.self)
        && equals(literal, at: position, count &- 2, as: UInt16.self)
    }
    return unsafe count == 0 || equals(literal, at: position, 0, as: UInt8.self)
  }

  /// Returns whether `literal` occurs at `position`, for callers that rely on it to check a closing quote.
  ///
  /// - Precondition: the literal begins with a quote.
  @inlinable
  @inline(__always)
  func matches(quoteAnd literal: StaticString, at position: Int) -> Bool {
    // SAFETY: the first byte is looked at only if there is one; a literal's bytes live forever.
    precondition(
      unsafe literal.utf8CodeUnitCount > 0 && literal.utf8Start.pointee == ASCII.quote,
      "the literal must begin with the closing quote")
    return matches(literal, at: position)
  }

  /// Compares one `Integer` of the literal at `index` with the input at `position + index`.
  ///
  /// SAFETY: the caller has shown that these bytes lie within the literal and within the input.
  @inlinable
  @inline(__always)
  @unsafe
  func equals<Integer: FixedWidthInteger & BitwiseCopyable>(
    _ literal: StaticString, at position: Int, _ index: Int, as: Integer.Type
  ) -> Bool {
    unsafe unsafeLoadUnaligned(
      fromUncheckedByteOffset: position &+ index, as: Integer.self)
      == UnsafeRawPointer(literal.utf8Start).loadUnaligned(fromByteOffset: index, as: Integer.self)
  }
}

extension [UInt8] {
  /// Appends a copy of bytes: one by one if they are few, all at once otherwise.
  mutating func append(copying bytes: RawSpan) {
    guard bytes.byteCount > 8 else {
      for index in 0..<bytes.byteCount { append(bytes.byteOrZero(at: index)) }
      return
    }
    // SAFETY: the pointer is used only within the closure, while the span keeps the bytes alive.
    unsafe bytes.withUnsafeBytes { buffer in
      unsafe append(contentsOf: buffer)
    }
  }
}

extension String {
  /// A copy of UTF-8 bytes as a `String`.
  package init(copying bytes: RawSpan) {
    // SAFETY: the pointer is used only within the closure, while the span keeps the bytes alive.
    self = unsafe bytes.withUnsafeBytes { buffer in
      unsafe String(decoding: buffer, as: UTF8.self)
    }
  }
}
