// UTF-8 (Unicode, table 3-7; RFC 3629 §4), sixty-four bytes at a time.
//
// A byte's validity depends only on itself and the three bytes before it. So a block is compared with the
// blocks that begin one, two and three bytes earlier, loaded from memory, and no state is carried between
// blocks.
//
//     byte before        C2…DF             E0…EF                   F0…F4
//     what must follow   80…BF             80…BF 80…BF             80…BF 80…BF 80…BF
//
// The second byte has a narrower range after E0, ED, F0 and F4, and C0, C1 and F5…FF are never valid. Text in
// many languages has none of these bytes, so their rules run only if a quick test finds one.

enum UTF8Block {
  /// Returns a mask of the UTF-8 errors in the 64 bytes at `position`.
  ///
  /// An invalid lead byte is flagged at the byte after it. Errors in the three bytes before `position` may be
  /// flagged too.
  ///
  /// SAFETY: the caller has shown that 3 ≤ position and position + 64 ≤ byteCount.
  @inline(__always)
  @unsafe
  static func errors(
    in block: ByteBlock, of bytes: RawSpan, unchecked position: Int
  ) -> BlockMask {
    // SAFETY: each begins one to three bytes earlier, at 0 or later, and ends before this one.
    let before1 = unsafe ByteBlock(bytes, unchecked: position &- 1)
    let before2 = unsafe ByteBlock(bytes, unchecked: position &- 2)
    let before3 = unsafe ByteBlock(bytes, unchecked: position &- 3)
    // A byte must be a continuation byte exactly if a preceding lead byte requires one.
    let expected = before1.atLeast(0xC0) | before2.atLeast(0xE0) | before3.atLeast(0xF0)
    let errors = expected ^ block.continuations
    guard before1.hasRareLeads else { return errors }
    return errors | errorsAfterRareLeads(block, before1)
  }

  /// Returns the start of the sequence that crosses `position`, or `position` itself if none does.
  ///
  /// The bytes before `position` must be valid.
  static func start(before position: Int, of bytes: RawSpan) -> Int {
    if bytes.byteOrZero(at: position &- 1) >= 0xC0 { return position &- 1 }
    if bytes.byteOrZero(at: position &- 2) >= 0xE0 { return position &- 2 }
    if bytes.byteOrZero(at: position &- 3) >= 0xF0 { return position &- 3 }
    return position
  }

  /// Returns the mask of the second bytes that are out of range, and of the bytes after an invalid lead byte.
  @inline(never)
  private static func errorsAfterRareLeads(
    _ block: ByteBlock, _ before: ByteBlock
  ) -> BlockMask {
    BlockMask(
      block.v0.errors(afterRareLeads: before.v0), block.v1.errors(afterRareLeads: before.v1),
      block.v2.errors(afterRareLeads: before.v2), block.v3.errors(afterRareLeads: before.v3))
  }
}

extension ByteBlock {
  /// The mask of the continuation bytes, 80…BF.
  @inline(__always)
  fileprivate var continuations: BlockMask {
    BlockMask(v0.continuations, v1.continuations, v2.continuations, v3.continuations)
  }

  /// Whether any byte is C0, C1, E0, E1, ED, or F0 and up.
  ///
  /// E1 has no rule of its own, but C0, C1, E0 and E1 are found together.
  @inline(__always)
  fileprivate var hasRareLeads: Bool {
    let isLarge = atLeast(0xF0).isAnySet
    let isOther = BlockMask(v0.rareLeads, v1.rareLeads, v2.rareLeads, v3.rareLeads).isAnySet
    return isLarge || isOther
  }
}

extension SIMD16<UInt8> {
  /// As signed numbers, 80…BF are all the numbers below C0.
  @inline(__always)
  fileprivate var continuations: SIMD16<UInt8> {
    below(signed: SIMD16(repeating: 0xC0))
  }

  @inline(__always)
  fileprivate var rareLeads: SIMD16<UInt8> {
    (self & SIMD16(repeating: 0xDE)).equal(to: 0xC0) | equal(to: 0xED)
  }

  /// Returns the mask of the bytes that may not follow the rare lead byte before them.
  ///
  /// The bounds of a second byte are compared as signed numbers. They are 80 and 7F, which admit every byte,
  /// unless the lead byte narrows them:
  ///
  ///     E0: A0… = 80 + 20    F0: 90… = 80 + 10    ED: …9F = 7F ^ E0    F4: …8F = 7F ^ F0
  @inline(__always)
  fileprivate func errors(afterRareLeads before: SIMD16<UInt8>) -> SIMD16<UInt8> {
    @inline(__always)
    func only(_ value: UInt8, after lead: UInt8) -> SIMD16<UInt8> {
      before.equal(to: lead) & SIMD16(repeating: value)
    }
    let least = SIMD16(repeating: 0x80) | only(0x20, after: 0xE0) | only(0x10, after: 0xF0)
    let most = SIMD16(repeating: 0x7F) ^ only(0xE0, after: 0xED) ^ only(0xF0, after: 0xF4)
    let overlong = (before & SIMD16(repeating: 0xFE)).equal(to: 0xC0)
    return below(signed: least) | most.below(signed: self) | overlong | before.atLeast(0xF5)
  }
}
