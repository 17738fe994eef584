// A record is stored in wire form, exactly as a poll reply contains it:
//
//     [offset,payload],          so three records are   [0,17],[1,"x"],[2,null],
//
// A poll is therefore one search and one copy of a contiguous range, without its last comma. A
// record is written once and read by many clients, so the writer pays for formatting the digits.
// They cost memory, but a dense segment needs no other copy of the offset.
//
// The payload is opaque: it is neither read nor changed, and may hold any bytes.

/// The bytes before and after a record's payload.
@usableFromInline
enum RecordForm {
  /// The byte before the offset, `[`, as the lowest byte of a word.
  @inlinable
  static var openingBracket: UInt64 { 0x5B }

  /// The byte between the offset and the payload.
  @inlinable
  static var comma: UInt8 { 0x2C }

  /// The two bytes after the payload, `],`.
  @inlinable
  static var closing: UInt16 { 0x2C5D }

  @inlinable
  static var closingByteCount: Int { 2 }

  /// Numbers below this have at most 8 digits: one word.
  static var eightDigitsEnd: Int64 { 100_000_000 }

  /// Returns the decimal digits of a number below 10⁸ as a little-endian, zero-padded word.
  static func digits(_ value: UInt32) -> (word: UInt64, count: Int) {
    let all = eightDigits(value)
    // Setting a bit in the last digit preserves the single digit of the number 0.
    let leading = (all & 0x0F0F_0F0F_0F0F_0F0F | 1 &<< 56).trailingZeroBitCount & ~7
    return (all &>> UInt64(truncatingIfNeeded: leading), 8 &- (leading &>> 3))
  }

  /// Returns all eight digits of a number below 10⁸, including leading zeros, as a little-endian
  /// word.
  ///
  /// The number is halved repeatedly within one word: 8 digits into 4 and 4, then into pairs, then
  /// into single digits. n ÷ 100 equals n × 10,486 ÷ 2²⁰ for n < 10⁴, and n ÷ 10 equals n × 103 ÷
  /// 2¹⁰ for n < 100. No product overflows into the next lane.
  static func eightDigits(_ value: UInt32) -> UInt64 {
    let fours = UInt64(value / 10_000) | UInt64(value % 10_000) &<< 32
    let hundreds = (fours &* 10_486) &>> 20 & 0x0000_007F_0000_007F
    let twos = hundreds | (fours &- hundreds &* 100) &<< 16
    let tens = (twos &* 103) &>> 10 & 0x000F_000F_000F_000F
    return tens | (twos &- tens &* 10) &<< 8 | 0x3030_3030_3030_3030
  }

  /// Returns the bytes before the payload of the record at `offset`.
  ///
  /// - Precondition: `offset` is not negative.
  static func opening(of offset: Offset) -> Opening {
    let value = UInt64(offset.rawValue)
    var opening = Opening(words: [openingBracket, 0, 0], byteCount: 1)
    // Format groups of eight digits; only the first nonzero group omits its leading zeros.
    let upper = value / 100_000_000
    if upper == 0 {
      opening.append(digits(UInt32(truncatingIfNeeded: value)))
    } else {
      let top = upper / 100_000_000
      let middle = UInt32(truncatingIfNeeded: upper % 100_000_000)
      if top == 0 {
        opening.append(digits(middle))
      } else {
        opening.append(digits(UInt32(truncatingIfNeeded: top)))
        opening.append((eightDigits(middle), 8))
      }
      opening.append((eightDigits(UInt32(truncatingIfNeeded: value % 100_000_000)), 8))
    }
    opening.append((UInt64(comma), 1))
    return opening
  }

  /// `[offset,` in up to 21 bytes, since an Int64 has up to 19 digits.
  struct Opening {
    /// The bytes as little-endian words, padded with zeros.
    var words: InlineArray<3, UInt64>
    var byteCount: Int

    /// The number of bytes that storing all used words writes.
    var storedByteCount: Int { (byteCount + 7) & ~7 }

    /// Appends a zero-padded word of up to 8 bytes, which may straddle two elements of `words`.
    mutating func append(_ bytes: (word: UInt64, count: Int)) {
      let index = byteCount >> 3
      let shift = UInt64(byteCount & 7) * 8
      words[index] |= bytes.word << shift
      if index < 2 {
        // Shift in two steps, so that neither shift count reaches 64.
        words[index + 1] |= (bytes.word >> 1) >> (63 - shift)
      }
      byteCount += bytes.count
    }
  }
}
