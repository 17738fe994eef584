/// A reserved part of an emitter's memory for pieces whose maximum sizes are known at compile time.
///
/// `EmitterRun` compares the actual size of each piece with the remaining room. Here each piece is charged its
/// maximum size instead. The remaining room is then a constant, so the compiler evaluates the capacity checks.
///
/// Invariant: at least `room` bytes after `next` belong to the buffer.
@frozen
@safe
@usableFromInline
package struct FixedRun: ~Copyable, ~Escapable {
  /// Up to sixteen bytes of a text, loaded into a vector.
  @frozen
  @usableFromInline
  package struct Piece {
    @usableFromInline let vector: SIMD16<UInt8>
    @usableFromInline let count: Int

    /// Loads a slice; nil if it has more than sixteen bytes, or if fewer than sixteen follow its start.
    @inlinable
    @inline(__always)
    package init?(_ slice: JSONSlice, of text: RawSpan) {
      guard UInt(bitPattern: slice.count) <= 16, slice.start >= 0,
        slice.start <= text.byteCount &- 16
      else { return nil }
      // SAFETY: 0 ≤ start and start + 16 ≤ byteCount.
      vector = unsafe text.vector(unchecked: slice.start)
      count = slice.count
    }
  }

  @usableFromInline var next: UnsafeMutableRawPointer
  @usableFromInline var room: Int

  @inlinable
  @inline(__always)
  @_lifetime(borrow buffer)
  init(_ buffer: borrowing EmitterBuffer, room: Int) {
    // SAFETY: the caller has reserved `room` bytes after `count`.
    unsafe next = buffer.base + buffer.count
    self.room = room
  }

  @inlinable
  @inline(__always)
  mutating func charge(_ byteCount: Int) {
    precondition(byteCount <= room, "the write exceeds the reserved bytes")
    room &-= byteCount
  }

  /// Writes the bytes of a literal.
  @inlinable
  @inline(__always)
  package mutating func literal(_ text: StaticString) {
    charge(text.utf8CodeUnitCount)
    // SAFETY: the bytes were charged; a literal's bytes live forever.
    unsafe next.copyMemory(from: text.utf8Start, byteCount: text.utf8CodeUnitCount)
    unsafe next += text.utf8CodeUnitCount
  }

  /// Writes the lowest `count` bytes of a word, the lowest first; charges eight bytes.
  @inlinable
  @inline(__always)
  package mutating func word(_ word: UInt64, count: Int) {
    precondition(UInt(bitPattern: count) <= 8, "the count must be in 0...8")
    charge(8)
    // SAFETY: eight bytes were charged, and `next` advances by no more.
    unsafe next.storeBytes(of: word.littleEndian, as: UInt64.self)
    unsafe next += count
  }

  /// Writes a piece; charges sixteen bytes.
  @inlinable
  @inline(__always)
  package mutating func copy(_ piece: Piece) {
    charge(16)
    // SAFETY: sixteen bytes were charged, and a piece has no more.
    unsafe next.storeBytes(of: piece.vector, as: SIMD16<UInt8>.self)
    unsafe next += piece.count
  }
}

extension JSONEmitter {
  /// Reserves `byteCount` bytes, which should be a constant, and calls `fill` to write up to that many.
  @inlinable
  @inline(__always)
  package mutating func fixedRun(atMost byteCount: Int, _ fill: (inout FixedRun) -> Void) {
    precondition(byteCount >= 0, "the size must not be negative")
    buffer.reserve(byteCount)
    var run: FixedRun = FixedRun(buffer, room: byteCount)
    fill(&run)
    // SAFETY: both point into the buffer's memory, which has not moved.
    let end: UnsafeMutableRawPointer = unsafe run.next
    buffer.count = unsafe end - buffer.base
  }
}
