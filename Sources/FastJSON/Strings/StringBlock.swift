// Validation of long strings, 64 bytes at a time and without a branch for each special character.
//
// Text in languages other than English, or full of quotes and line feeds, has a special character every few
// bytes, so branching on each one causes many mispredictions. Here a whole `ByteBlock` is classified at once:
// the rules of RFC 8259 §7 are evaluated on bit masks, those of UTF-8 (`UTF8Block`) on vectors, and all
// violations are combined into one mask. The remaining branches depend on the kind of text, which rarely
// changes: whether it has non-ASCII bytes, lead bytes with special rules, or escapes other than `\n`, `\t`,
// `\"` and `\\`.
//
// The scan reports no errors. It returns the position up to which the string is valid, and the byte-by-byte
// path finds the error or the end from there.

enum StringBlock {
  /// The result of a scan.
  struct Scan {
    /// The position of the closing quote, or an earlier one from which to continue byte by byte.
    ///
    /// A scan stops early if fewer than 64 bytes follow or the block is invalid. It then stops between two
    /// characters, or among the already validated digits of a `\u` escape.
    var position: Int
    /// Whether an escape was seen before `position`.
    var hasEscapes: Bool
  }

  /// The number of bytes that a block looks back, which must lie within the string when a scan begins.
  static let lookBehindByteCount = 3

  /// Scans from `start`, a character boundary within a string, to the closing quote.
  ///
  /// - Precondition: at least three bytes of the string lie before `start`, and they are valid.
  /// - Complexity: O(n) in the bytes up to the closing quote.
  static func scan(_ bytes: RawSpan, from start: Int, within bounds: WordBounds) -> Scan {
    precondition(start >= lookBehindByteCount, "three bytes of the string must precede the block")
    var position = start
    var hasEscapes = false
    // Bit 0: the next byte is escaped by a backslash.
    var carry: UInt64 = 0
    // Text in ASCII has many blocks with nothing special in them; other text hardly any.
    var wasASCII = false
    while bytes.hasBlock(at: position, within: bounds) {
      // SAFETY: the block lies in the input, and 3 ≤ start ≤ position.
      let block = unsafe ByteBlock(bytes, unchecked: position)
      let before = unsafe bytes.vector(unchecked: position &- lookBehindByteCount)
      if wasASCII, carry == 0, !block.specialInString.isAnySet(or: before) {
        position &+= ByteBlock.byteCount
        continue
      }
      let quotes = block.equal(to: ASCII.quote).bits
      let backslashLanes = block.equal(to: ASCII.backslash)
      var carryOut: UInt64 = 0
      var escaped: UInt64 = 0
      var closing = quotes
      // Most non-ASCII text has long runs without escapes.
      if carry != 0 || backslashLanes.isAnySet {
        let backslashes = backslashLanes.bits
        carryOut = carry
        escaped = Self.escaped(by: backslashes, carry: &carryOut)
        closing &= ~escaped
        let common =
          quotes | backslashes | (block.equal(to: ASCII.n) | block.equal(to: ASCII.t)).bits
        let uncommon = escaped & ~common & Self.before(closing)
        if uncommon != 0, !areEscapes(uncommon, block, bytes, at: position, within: bounds) {
          break
        }
      }
      let inside = Self.before(closing)
      var errors = BlockMask.none
      wasASCII = !block.notASCII.isAnySet(or: before)
      if !wasASCII {
        // SAFETY: the block lies in the input, and 3 ≤ start ≤ position.
        errors = unsafe UTF8Block.errors(in: block, of: bytes, unchecked: position)
      }
      errors = errors | block.below(ASCII.space)
      // The closing quote is flagged if it truncates a sequence. Later bytes are not part of the string.
      if errors.isAnySet, errors.bits & (inside | closing & (0 &- closing)) != 0 { break }
      hasEscapes = hasEscapes || escaped & inside != 0
      if closing != 0 {
        return Scan(position: position &+ closing.trailingZeroBitCount, hasEscapes: hasEscapes)
      }
      carry = carryOut
      position &+= ByteBlock.byteCount
    }
    // Back up to the start of an escape or sequence that crosses the block boundary.
    position =
      carry != 0 ? position &- 1 : UTF8Block.start(before: position, of: bytes)
    return Scan(position: position, hasEscapes: hasEscapes)
  }

  /// Returns the mask of the bits below the lowest set bit; all ones if none is set.
  @inline(__always)
  private static func before(_ bits: UInt64) -> UInt64 { (bits &- 1) & ~bits }

  // MARK: Escapes

  /// Returns the mask of the bytes that follow an unescaped backslash.
  ///
  /// In a run of backslashes, the first and every second one after it begin an escape: those at odd positions
  /// if the run starts at an odd position, and those at even positions otherwise. An addition tells the two
  /// kinds of run apart (after G. Langdale, D. Lemire, "Parsing Gigabytes of JSON per Second", 2019, §3.1.1).
  ///
  /// - Parameter carry: whether this block's first byte is escaped; on return, whether the next block's is.
  @inline(__always)
  private static func escaped(by backslashes: UInt64, carry: inout UInt64) -> UInt64 {
    // An escaped backslash at the start of the block begins no run.
    let backslashes = backslashes & ~carry
    let even: UInt64 = 0x5555_5555_5555_5555
    let starts = backslashes & ~(backslashes &<< 1)
    // A carry runs through exactly those runs that begin at an odd position, and clears them.
    let inOddRun = backslashes & ~(backslashes &+ (starts & ~even))
    let inEvenRun = backslashes & ~inOddRun
    let escaping = inOddRun & ~even | inEvenRun & even
    defer { carry = escaping &>> 63 }
    return escaping &<< 1 | carry
  }

  /// Returns whether every byte in `escaped` forms one of the less common escapes, including `\u` and four
  /// digits.
  @inline(never)
  private static func areEscapes(
    _ escaped: UInt64, _ block: ByteBlock, _ bytes: RawSpan, at position: Int,
    within bounds: WordBounds
  ) -> Bool {
    let letters =
      block.equal(to: ASCII.slash) | block.equal(to: ASCII.b)
      | (block.equal(to: ASCII.f) | block.equal(to: ASCII.r))
    var unicode = escaped & block.equal(to: ASCII.u).bits
    guard escaped & ~(letters.bits | unicode) == 0 else { return false }
    while unicode != 0 {
      let digits = position &+ unicode.trailingZeroBitCount &+ 1
      guard Word.areHexadecimal(bytes.word(at: digits, within: bounds)) else { return false }
      unicode &= unicode &- 1
    }
    return true
  }
}

extension Word {
  /// Whether the lowest four bytes are hexadecimal digits.
  ///
  /// Each addition sets bit 7 of the bytes that reach a bound. Only a non-ASCII byte carries into the
  /// next, and that is not a digit anyway.
  @inline(__always)
  static func areHexadecimal(_ word: UInt64) -> Bool {
    let bytes = UInt32(truncatingIfNeeded: word)
    func atLeast(_ byte: UInt32, _ bytes: UInt32) -> UInt32 {
      bytes &+ (0x80 &- byte) &* 0x0101_0101
    }
    let letters = bytes | 0x2020_2020
    let areDigits = atLeast(0x30, bytes) & ~atLeast(0x3A, bytes)
    let areLetters = atLeast(0x61, letters) & ~atLeast(0x67, letters)
    return (areDigits | areLetters) & ~bytes & 0x8080_8080 == 0x8080_8080
  }
}
