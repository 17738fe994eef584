/// Up to 32 constant bytes of a learned document, and what followed them.
@usableFromInline
@frozen
struct KnownPiece<Follower: Equatable & BitwiseCopyable> {
  /// The bytes, eight to a word, the first in the lowest byte; zeros after them.
  @usableFromInline let words: SIMD4<UInt64>
  /// A mask over the bytes.
  @usableFromInline let mask: SIMD4<UInt64>
  /// How many bytes there are.
  @usableFromInline let byteCount: UInt8
  /// What follows the piece; nil if another piece follows directly.
  @usableFromInline let follower: Follower?

  /// The index of the first piece that may come next; 0 for none.
  @usableFromInline var next: UInt8 = 0
  /// The index of the next alternative to this piece; 0 for none.
  @usableFromInline var alternative: UInt8 = 0

  @inlinable
  static var byteCountMax: Int { 32 }

  /// - Precondition: there are at most 32 bytes.
  @inlinable
  init(_ bytes: RawSpan, then follower: Follower?) {
    precondition(bytes.byteCount <= Self.byteCountMax, "the piece is too long")
    words = bytes.lastWords(at: 0, within: WordBounds(byteCount: bytes.byteCount))
    var mask = SIMD4<UInt64>.zero
    for index in 0..<4 { mask[index] = Word.mask(Swift.max(0, bytes.byteCount - index * 8)) }
    self.mask = mask
    byteCount = UInt8(bytes.byteCount)
    self.follower = follower
  }

  /// Returns whether two pieces have the same bytes and the same follower.
  @inlinable
  func isSame(as other: Self) -> Bool {
    words == other.words && byteCount == other.byteCount && follower == other.follower
  }

  /// Returns whether the piece's bytes occur at `position`.
  @inlinable
  @inline(__always)
  func matches(at position: Int, of text: RawSpan, within bounds: WordBounds) -> Bool {
    let different = (text.fourWords(at: position, within: bounds) ^ words) & mask
    return different[0] | different[1] | (different[2] | different[3]) == 0
  }
}

extension KnownPiece: Sendable where Follower: Sendable {}
