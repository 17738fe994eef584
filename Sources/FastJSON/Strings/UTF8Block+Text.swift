// UTF-8 validation of a whole string, for the emitter, which may be given arbitrary bytes.

extension UTF8Block {
  /// Returns whether the bytes are well-formed UTF-8.
  ///
  /// - Complexity: O(n) in the bytes, which are validated 64 at a time where possible.
  static func isUTF8(_ bytes: RawSpan, within bounds: WordBounds) -> Bool {
    var position = 0
    // A block looks back at three bytes.
    while position < 3, position < bytes.byteCount {
      guard let count = sequenceCount(bytes, at: position, within: bounds) else { return false }
      position &+= count
    }
    while bytes.hasBlock(at: position, within: bounds) {
      // SAFETY: 3 ≤ position, by the loop above, and 64 bytes follow.
      let block = unsafe ByteBlock(bytes, unchecked: position)
      let before = unsafe bytes.vector(unchecked: position &- 3)
      if block.notASCII.isAnySet(or: before) {
        // SAFETY: 3 ≤ position, and 64 bytes follow.
        let errors = unsafe errors(in: block, of: bytes, unchecked: position)
        guard !errors.isAnySet else { return false }
      }
      position &+= ByteBlock.byteCount
    }
    // Back up to the start of a sequence that crosses the block boundary.
    position = start(before: position, of: bytes)
    while position < bytes.byteCount {
      guard let count = sequenceCount(bytes, at: position, within: bounds) else { return false }
      position &+= count
    }
    return true
  }

  /// Returns the length of the character at `position`; nil if it is not well-formed.
  private static func sequenceCount(
    _ bytes: RawSpan, at position: Int, within bounds: WordBounds
  ) -> Int? {
    let word = bytes.word(at: position, within: bounds)
    return word & 0x80 == 0 ? 1 : UTF8Sequence.count(in: word)
  }
}

extension UTF8Sequence {
  /// Returns the length of the multi-byte sequence that begins in a word's lowest byte; nil if it is
  /// ill-formed.
  static func count(in word: UInt64) -> Int? {
    let second = UInt8(truncatingIfNeeded: word &>> 8)
    guard let form = form(lead: UInt8(truncatingIfNeeded: word)), form.second.contains(second),
      form.count < 3 || word & 0xC0_0000 == 0x80_0000,
      form.count < 4 || word & 0xC000_0000 == 0x8000_0000
    else { return nil }
    return form.count
  }
}
