/// Up to 32 bytes of a text that was read before, and what came after them.
@usableFromInline
@frozen
struct KnownPiece<Follower: Equatable & BitwiseCopyable> {
  /// The bytes, eight to a word, the first in the lowest byte; zeros after them.
  @usableFromInline let words: SIMD4<UInt64>
  /// A mask over the bytes.
  @usableFromInline let mask: SIMD4<UInt64>
  /// How many bytes there are.
  @usableFromInline let byteCount: UInt8
  /// What comes after the piece; nil for another piece at once.
  @usableFromInline let follower: Follower?

  /// The place of the first piece that may come next; 0 for none.
  @usableFromInline var next: UInt8 = 0
  /// The place of another piece that may stand where this one does; 0 for none.
  @usableFromInline var alternative: UInt8 = 0

  @inlinable
  static var byteCountMax: Int { 32 }

  /// - Precondition: there are at most 32 bytes.
  @inlinable
  init(_ bytes: RawSpan, then follower: Follower?) {
    precondition(bytes.byteCount <= Self.byteCountMax, "too long for a piece")
    words = bytes.lastWords(at: 0, within: WordBounds(byteCount: bytes.byteCount))
    var mask = SIMD4<UInt64>.zero
    for index in 0..<4 { mask[index] = Word.mask(Swift.max(0, bytes.byteCount - index * 8)) }
    self.mask = mask
    byteCount = UInt8(bytes.byteCount)
    self.follower = follower
  }

  /// Whether two pieces are the same bytes with the same after them.
  @inlinable
  func isSame(as other: Self) -> Bool {
    words == other.words && byteCount == other.byteCount && follower == other.follower
  }

  /// Whether the bytes stand at `position`.
  @inlinable
  @inline(__always)
  func stands(at position: Int, of text: RawSpan, within bounds: WordBounds) -> Bool {
    let different = (text.fourWords(at: position, within: bounds) ^ words) & mask
    return different[0] | different[1] | (different[2] | different[3]) == 0
  }
}

extension KnownPiece: Sendable where Follower: Sendable {}
