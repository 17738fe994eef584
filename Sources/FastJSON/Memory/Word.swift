// SWAR ("SIMD within a register"): operations on eight bytes in a general-purpose register.
//
// A word holds eight input bytes, the first in the lowest byte. Functions that test for a property return a
// *mask*, in which a set (nonzero) byte lane flags an input byte with the property. Set lanes above the
// lowest may be false positives, since a borrow or carry propagates upwards. So only the lowest is used:
// `firstSetLane` converts it to an index.

/// Arithmetic on the eight bytes of a word.
@usableFromInline
@frozen
package enum Word {
  /// Returns a word with `byte` in all eight positions.
  @inlinable
  static func repeating(_ byte: UInt8) -> UInt64 { 0x0101_0101_0101_0101 &* UInt64(byte) }

  /// Returns the index of the lowest nonzero byte of a mask; 8 if there is none.
  @inlinable
  package static func firstSetLane(_ mask: UInt64) -> Int { mask.trailingZeroBitCount &>> 3 }

  /// Returns a mask of the bytes below the lowest set lane, whose flag must be bit 7; all if none is set.
  @inlinable
  static func maskBelowFirst(_ mask: UInt64) -> UInt64 {
    ((mask & (0 &- mask)) &>> 7) &- 1
  }

  /// Returns the mask of the bytes that are special in a string: quotes, backslashes, controls and non-ASCII.
  ///
  /// The lowest set lane is exact.
  ///
  /// For a byte below 0x80, `byte ^ c` is below 0x80 and zero only for `c`, so subtracting 1 sets
  /// bit 7 only then; subtracting 0x20 sets it only below 0x20. A byte from 0x80 up is flagged by
  /// its own bit 7. A subtraction borrows from the next byte only if it has flagged this one.
  @inlinable
  package static func specialInString(_ word: UInt64) -> UInt64 {
    let quotes = (word ^ repeating(ASCII.quote)) &- repeating(1)
    let backslashes = (word ^ repeating(ASCII.backslash)) &- repeating(1)
    let controls = word &- repeating(ASCII.space)
    return (quotes | backslashes | controls | word) & repeating(0x80)
  }

  /// Returns the mask of the bytes that a string must escape: quotes, backslashes and control characters.
  ///
  /// The lowest set lane is exact. This is `specialInString` with the lanes of non-ASCII bytes cleared.
  @inlinable
  static func escapedInString(_ word: UInt64) -> UInt64 {
    specialInString(word) & ~word
  }

  /// Returns the mask of the bytes that equal `byte`.
  ///
  /// The lowest set lane is exact.
  @inlinable
  package static func equal(to byte: UInt8, in word: UInt64) -> UInt64 {
    let different = word ^ repeating(byte)
    return (different &- repeating(1)) & ~different & repeating(0x80)
  }

  /// Returns the mask of the bytes that are not decimal digits.
  ///
  /// The lowest set lane is exact.
  ///
  /// `byte ^ 0x30` is 0…9 for a digit, so its high nibble is zero, and still is when 6 is added; for every
  /// other byte one of the two is not. The sum carries into the next byte only from a byte that is flagged. A
  /// lane is set if any bit of its high nibble is.
  @inlinable
  package static func notDigit(_ word: UInt64) -> UInt64 {
    let values = word ^ repeating(ASCII.zero)
    return (values | (values &+ repeating(6))) & repeating(0xF0)
  }

  /// Returns the digit count, one to seven, of the number that begins in the lowest byte.
  ///
  /// It returns nil for any other count, and for a leading zero followed by digits, which RFC 8259 §6
  /// forbids.
  ///
  /// - Parameter bitCount: how many bits are below the lowest set lane of `notDigit(word)`, 64 for none.
  @inlinable
  @inline(__always)
  static func plainDigitCount(_ word: UInt64, bitCount: Int) -> Int? {
    guard UInt(bitPattern: bitCount &- 8) < 56,
      UInt8(truncatingIfNeeded: word) != ASCII.zero || bitCount < 16
    else { return nil }
    return bitCount &>> 3
  }

  /// Returns the value of the lowest `count` bytes as decimal digits, the first digit in the lowest byte.
  ///
  /// Three multiplications combine digits into pairs, fours and then eight; each multiplies one half by 10,
  /// 100 or 10,000 and the other by 1. The digits are first shifted to the top of the word, so the zero bytes
  /// shifted in act as leading zeros.
  ///
  /// - Precondition: `count` is in 1...8 and these bytes are digits.
  @inlinable
  package static func decimal(_ word: UInt64, count: Int) -> UInt64 {
    let values = (word ^ repeating(ASCII.zero)) &<< UInt64(truncatingIfNeeded: 64 &- count &* 8)
    let pairs = (values &* 0x0A01) &>> 8 & 0x00FF_00FF_00FF_00FF
    let fours = (pairs &* 0x64_0001) &>> 16 & 0x0000_FFFF_0000_FFFF
    return (fours &* 0x2710_0000_0001) &>> 32
  }

  /// The byte at `index`, the lowest being at 0; `index` is in 0...7.
  @inlinable
  @inline(__always)
  static func byte(_ index: Int, of word: UInt64) -> UInt8 {
    UInt8(truncatingIfNeeded: word &>> UInt64(truncatingIfNeeded: index &* 8))
  }

  /// A mask over the lowest `count` bytes; over all eight from 8 up.
  @inlinable
  static func mask(_ count: Int) -> UInt64 {
    count >= 8 ? .max : (1 &<< UInt64(truncatingIfNeeded: count &* 8)) &- 1
  }
}
