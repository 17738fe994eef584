/// The letters of the escapes of two bytes, RFC 8259 §7.
///
/// Neither direction branches on the letter, which would be mispredicted at every other escape.
enum EscapeLetter {
  /// The byte that a letter after a backslash stands for; 0 for `u`, and for what may not stand there.
  ///
  /// The eight letters differ in four bits of a product, which choose a place in two rows: in one stands the letter, in
  /// the other its byte.
  @inline(__always)
  static func byte(of letter: UInt8) -> UInt8 {
    let place = Int((letter &* 6) &>> 4)
    let rows: StaticString = """
      u/\\ubufuunrt"uuu\
      \0/\\\0\u{8}\0\u{C}\0\0\n\r\t"\0\0\0
      """
    // SAFETY: the literal has 32 bytes, and 0 ≤ place < 16.
    return unsafe rows.utf8Start[place] == letter ? rows.utf8Start[16 &+ place] : 0
  }

  /// The letter that stands for a byte after a backslash; 0 if there is none.
  ///
  /// The seven bytes that have one differ in the lower three bits of `byte ^ byte >> 5`, which choose
  /// a place in two words: in one stands the byte, in the other its letter.
  ///
  ///     place    0   1   2   3   4   5   6   7
  ///     byte    08  09  0A   "  0C  0D   \
  ///     letter   b   t   n   "   f   r   \
  @inline(__always)
  static func letter(for byte: UInt8) -> UInt8 {
    let place = UInt64((byte ^ byte &>> 5) & 7) &* 8
    let bytes: UInt64 = 0x005C_0D0C_220A_0908
    let letters: UInt64 = 0x005C_7266_226E_7462
    let isThere = UInt8(truncatingIfNeeded: bytes &>> place) == byte
    return isThere ? UInt8(truncatingIfNeeded: letters &>> place) : 0
  }
}
