/// Look-up tables for the two-byte escapes of RFC 8259 §7.
///
/// Neither direction branches on the letter, which would be mispredicted at every other escape.
enum EscapeLetter {
  /// Returns the byte that the letter after a backslash represents; 0 for `u` and for invalid letters.
  ///
  /// Four bits of a product form a perfect hash of the eight letters. It indexes two rows: one holds the
  /// letter, the other its byte.
  @inline(__always)
  static func byte(of letter: UInt8) -> UInt8 {
    let slot = Int((letter &* 6) &>> 4)
    let rows: StaticString = """
      u/\\ubufuunrt"uuu\
      \0/\\\0\u{8}\0\u{C}\0\0\n\r\t"\0\0\0
      """
    // SAFETY: the literal has 32 bytes, and 0 ≤ slot < 16.
    return unsafe rows.utf8Start[slot] == letter ? rows.utf8Start[16 &+ slot] : 0
  }

  /// Returns the escape letter for a byte, or 0 if it has none.
  ///
  /// The low three bits of `byte ^ byte >> 5` form a perfect hash of the seven bytes that have one. It
  /// indexes two words: one holds the byte, the other its letter.
  ///
  ///     slot     0   1   2   3   4   5   6   7
  ///     byte    08  09  0A   "  0C  0D   \
  ///     letter   b   t   n   "   f   r   \
  @inline(__always)
  static func letter(for byte: UInt8) -> UInt8 {
    let shift = UInt64((byte ^ byte &>> 5) & 7) &* 8
    let bytes: UInt64 = 0x005C_0D0C_220A_0908
    let letters: UInt64 = 0x005C_7266_226E_7462
    let hasLetter = UInt8(truncatingIfNeeded: bytes &>> shift) == byte
    return hasLetter ? UInt8(truncatingIfNeeded: letters &>> shift) : 0
  }
}
