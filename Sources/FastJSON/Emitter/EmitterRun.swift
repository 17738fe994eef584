/// A writer for a reserved region of an emitter's buffer.
///
/// An emitter checks its capacity before each write and stores its count afterwards, which dominates the cost
/// of small writes. If their total size is bounded, a run reserves it once and holds its position in a
/// register. Each capacity check is reduced to a precondition.
///
///     emitter.run(atMost: 64) { run in
///       run.literal("{\"offset\":")
///       run.digits(offset)
///       run.literal("}\n")
///     }
///
/// A run writes raw bytes: the caller is responsible for the grammar. Writing more than was reserved traps.
///
/// Invariant: `next ≤ limit`, and the slack of the emitter's buffer follows `limit`.
@frozen
@safe
public struct EmitterRun: ~Copyable, ~Escapable {
  @usableFromInline var next: UnsafeMutableRawPointer
  @usableFromInline let limit: UnsafeMutableRawPointer

  @inlinable
  @_lifetime(borrow buffer)
  init(_ buffer: borrowing EmitterBuffer, atMost byteCount: Int) {
    // SAFETY: `reserve(byteCount)` came before: count + byteCount + slack ≤ capacity.
    unsafe next = buffer.base + buffer.count
    unsafe limit = next + byteCount
  }

  /// How many bytes may still be written.
  ///
  /// SAFETY: both point into the memory of one buffer.
  @inlinable
  @inline(__always)
  var room: Int { unsafe limit - next }

  /// Writes the bytes of a literal.
  ///
  /// - Precondition: the bytes fit in the reserved region.
  @inlinable
  @inline(__always)
  public mutating func literal(_ text: StaticString) {
    let length = text.utf8CodeUnitCount
    precondition(length <= room, "the write exceeds the reserved bytes")
    // SAFETY: the precondition; a literal's bytes live forever.
    unsafe next.copyMemory(from: text.utf8Start, byteCount: length)
    unsafe next += length
  }

  /// Writes a byte.
  ///
  /// - Precondition: the byte fits in the reserved region.
  @inlinable
  @inline(__always)
  public mutating func literal(_ byte: UInt8) {
    precondition(room > 0, "the write exceeds the reserved bytes")
    // SAFETY: the precondition.
    unsafe next.storeBytes(of: byte, as: UInt8.self)
    unsafe next += 1
  }

  /// Writes the bytes of a slice of `text`.
  ///
  /// A slice of up to sixteen bytes takes one load and one store if `text` has sixteen bytes from its start
  /// on.
  ///
  /// - Precondition: the bytes fit in the reserved region.
  @inlinable
  @inline(__always)
  public mutating func copy(_ slice: JSONSlice, of text: RawSpan) {
    let length = slice.count
    precondition(length <= room, "the write exceeds the reserved bytes")
    if UInt(bitPattern: length) <= 16, slice.start >= 0, slice.start <= text.byteCount &- 16 {
      // SAFETY: 0 ≤ start and start + 16 ≤ byteCount. The store may go beyond `limit`, by no more
      // than 16 bytes, which the slack holds.
      let vector = unsafe text.vector(unchecked: slice.start)
      unsafe next.storeBytes(of: vector, as: SIMD16<UInt8>.self)
      unsafe next += length
    } else {
      copy(text.extracting(slice))
    }
  }

  /// Writes bytes verbatim.
  ///
  /// - Precondition: the bytes fit in the reserved region.
  @inlinable
  @inline(__always)
  public mutating func copy(_ bytes: RawSpan) {
    let length = bytes.byteCount
    precondition(length <= room, "the write exceeds the reserved bytes")
    // SAFETY: the pointer is used within the closure only, while the span keeps the bytes alive;
    // `source` has `length` readable bytes, and by the precondition there is room.
    unsafe bytes.withUnsafeBytes { source in
      guard let start = source.baseAddress else { return }
      unsafe EmitterBuffer.copy(length, from: start, to: next)
    }
    unsafe next += length
  }

  /// Writes the lowest `count` bytes of a word in little-endian order.
  ///
  /// - Precondition: `count` is in `0...8`, and the bytes fit in the reserved region.
  @inlinable
  @inline(__always)
  public mutating func word(_ word: UInt64, count: Int) {
    precondition(count >= 0 && count <= Swift.min(8, room), "the write exceeds the reserved bytes")
    // SAFETY: the store may go beyond `limit`, by no more than 8 bytes, which the slack holds.
    unsafe next.storeBytes(of: word.littleEndian, as: UInt64.self)
    unsafe next += count
  }

  /// The maximum length of an `Int64` in decimal: 19 digits and a sign.
  @inlinable static var digitsByteCountMax: Int { 20 }

  /// Writes an integer in decimal, with a minus sign if it is negative.
  ///
  /// - Precondition: the result, at most 20 bytes, fits in the reserved region.
  @inlinable
  @inline(__always)
  public mutating func digits(_ value: Int64) {
    guard UInt64(bitPattern: value) < 100_000_000 else {
      longDigits(value)
      return
    }
    let (digits, length) = Word.digits(UInt64(bitPattern: value))
    word(digits, count: length)
  }

  /// Writes a number of more than eight digits, or a negative one.
  @usableFromInline
  @inline(never)
  mutating func longDigits(_ value: Int64) {
    if value < 0 { literal(ASCII.minus) }
    digits(magnitude: value.magnitude)
  }

  /// Writes the leading digits and then the last eight; it recurses at most twice, since 2⁶³ has 19 digits.
  private mutating func digits(magnitude: UInt64) {
    let (upper, last) = magnitude.quotientAndRemainder(dividingBy: 100_000_000)
    if upper == 0 {
      let (digits, length) = Word.digits(last)
      word(digits, count: length)
    } else {
      digits(magnitude: upper)
      word(Word.allDigits(last), count: 8)
    }
  }
}

extension JSONEmitter {
  /// Reserves `byteCount` bytes and calls `fill` to write up to that many.
  ///
  /// - Precondition: `byteCount` is not negative.
  @inlinable
  @inline(__always)
  public mutating func run(atMost byteCount: Int, _ fill: (inout EmitterRun) -> Void) {
    precondition(byteCount >= 0, "the size must not be negative")
    buffer.reserve(byteCount)
    var run = EmitterRun(buffer, atMost: byteCount)
    fill(&run)
    // SAFETY: both point into the buffer's memory, which has not moved.
    let end = unsafe run.next
    buffer.count = unsafe end - buffer.base
  }
}
