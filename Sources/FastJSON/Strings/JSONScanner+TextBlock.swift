// Strings with escapes, decoded 64 bytes at a time.
//
// A loop that searches for the next backslash must wait for its position before the next load, and
// mispredicts the distance. So each block yields a mask of all its backslashes, and the positions come from a
// register, as in `JSONEmitter+Strings`:
//
//     bytes        s a y   \ " h i \ \ \ n …
//     backslashes  0 0 0 0 1 0 0 0 1 1 1 0 …
//
// 1. A block begins at a character boundary, so its lowest backslash begins an escape.
// 2. The bytes between two escapes are copied at once, usually without branching on their count.
// 3. After an escape, its own bits are cleared, so the lowest remaining bit is the next escape. A two-byte
//    escape is decoded by a table look-up on its letter, without a branch.
// 4. An escape may cross the end of the block. The next block then begins where the escape ends.

extension JSONScanner {
  /// Decodes the part of a string that lies in the block at `start`, including an escape that crosses its
  /// end.
  ///
  /// - Precondition: `start` is before the string's `end` and between two characters.
  /// - Returns: the offset after what was decoded.
  @inline(__always)
  func decode(
    _ block: ByteBlock, at start: Int, before end: Int, into run: inout DecodeRun,
    replacingLoneSurrogates: Bool
  ) -> Int {
    let count = Swift.min(ByteBlock.byteCount, end &- start)
    let inString = UInt64.max &>> UInt64(truncatingIfNeeded: ByteBlock.byteCount &- count)
    var backslashes = block.equal(to: ASCII.backslash).bits & inString
    var index = start
    while backslashes != 0 {
      let bit = backslashes.trailingZeroBitCount
      let position = start &+ bit
      let gap = JSONSlice(start: index, end: position)
      let word = bytes.word(at: position, within: bounds)
      let byte = EscapeLetter.byte(of: UInt8(truncatingIfNeeded: word &>> 8))
      if byte != 0 {
        run.copy(gap, of: bytes, within: bounds, then: UInt64(byte), count: 1)
        index = position &+ 2
        backslashes &= (UInt64.max &<< 2) &<< UInt64(truncatingIfNeeded: bit)
      } else {
        run.copy(gap, of: bytes, within: bounds)
        index = decodeUnicodeEscapes(
          word, at: position, before: end, into: &run,
          replacingLoneSurrogates: replacingLoneSurrogates)
        guard index &- start < ByteBlock.byteCount else { return index }
        backslashes &= UInt64.max &<< UInt64(truncatingIfNeeded: index &- start)
      }
    }
    let next = start &+ count
    guard index < next else { return index }
    run.copy(JSONSlice(start: index, end: next), of: bytes, within: bounds)
    return next
  }
}
