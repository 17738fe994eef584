/// A writer for the reserved region of a byte array that receives a decoded string.
///
/// An array checks uniqueness and capacity for each appended byte. Decoding never makes a string longer,
/// so capacity for all of it is reserved once.
///
/// Invariant: `start ≤ next ≤ limit`, and after `limit` there is room for a vector.
@safe
struct DecodeRun: ~Copyable, ~Escapable {
  private let start: UnsafeMutableRawPointer
  private var next: UnsafeMutableRawPointer
  private let limit: UnsafeMutableRawPointer

  /// How many bytes of room are needed beyond those that may be written.
  static let slack = 16

  /// A run over memory for `byteCount` bytes and the slack.
  ///
  /// SAFETY: the caller has shown that `start` points to this much memory, which outlives the run.
  @_lifetime(immortal)
  @unsafe
  private init(start: UnsafeMutableRawPointer, byteCount: Int) {
    unsafe self.start = unsafe start
    unsafe next = start
    unsafe limit = start + byteCount
  }

  /// Appends to `output` what `fill` writes, which is `byteCount` bytes at most.
  @inline(__always)
  static func append(
    to output: inout [UInt8], atMost byteCount: Int, _ fill: (inout DecodeRun) -> Void
  ) {
    output.append(addingCapacity: byteCount + slack) { room in
      // SAFETY: the array has made room for `byteCount + slack` bytes, which live as long as this
      // closure, and so longer than the run; `next - start` bytes were written.
      unsafe room.withUnsafeMutableBufferPointer { memory, count in
        guard let start = memory.baseAddress else { return }
        var run = unsafe DecodeRun(start: UnsafeMutableRawPointer(start), byteCount: byteCount)
        fill(&run)
        count = unsafe run.next - run.start
      }
    }
  }

  /// Grows an array until `write(over:)` has room for `byteCount` bytes.
  @inline(__always)
  static func makeRoom(for byteCount: Int, in memory: inout [UInt8]) {
    guard memory.count < byteCount + slack else { return }
    let missing = Swift.max(byteCount + slack, 2 * memory.count) - memory.count
    memory.append(contentsOf: repeatElement(0, count: missing))
  }

  /// Calls `fill` to overwrite `memory` from its start.
  ///
  /// - Returns: the number of bytes written.
  @inline(__always)
  static func write(over memory: inout [UInt8], _ fill: (inout DecodeRun) -> Void) -> Int {
    guard memory.count > slack else { return 0 }
    return unsafe memory.withUnsafeMutableBytes { bytes in
      guard let start = bytes.baseAddress else { return 0 }
      // SAFETY: the array has `bytes.count` bytes, which stay valid throughout this closure and so outlive
      // the run.
      var run = unsafe DecodeRun(start: start, byteCount: bytes.count &- slack)
      fill(&run)
      return unsafe run.next - run.start
    }
  }

  /// Whether there is room for 128 bytes.
  @inline(__always)
  var hasRoomForTwoBlocks: Bool { unsafe limit - next >= 2 * ByteBlock.byteCount }

  /// Stores a block speculatively without advancing; `commit` commits a prefix of it.
  ///
  /// SAFETY: the caller has shown that there is room for it.
  @inline(__always)
  @unsafe
  mutating func storeSpeculatively(_ block: ByteBlock) {
    assert(unsafe limit - next >= ByteBlock.byteCount)
    unsafe Self.store(block, to: next)
  }

  /// Commits the first `count` bytes of the latest speculative store.
  ///
  /// SAFETY: the caller has shown that the store wrote at least `count` bytes.
  @inline(__always)
  @unsafe
  mutating func commit(_ count: Int) { unsafe next += count }

  /// `word(_:count:)` without its check.
  ///
  /// SAFETY: the caller has shown that there is room for `count` bytes, which is in 0...8.
  @inline(__always)
  @unsafe
  mutating func word(unchecked word: UInt64, count: Int) {
    unsafe next.storeBytes(of: word.littleEndian, as: UInt64.self)
    unsafe next += count
  }

  /// Writes the lowest `count` bytes of a word, the lowest first; `count` is in 0...8.
  ///
  /// - Precondition: there is room.
  @inline(__always)
  mutating func word(_ word: UInt64, count: Int) {
    // SAFETY: both point into the memory of one array. By the precondition next + count ≤ limit; the
    // store may go beyond it by no more than the slack.
    precondition(
      unsafe count >= 0 && count <= Swift.min(8, limit - next),
      "the decoded string exceeds the reserved bytes")
    unsafe self.word(unchecked: word, count: count)
  }

  /// Writes a slice of `text` and then the lowest `count` bytes of a word, with one capacity check.
  ///
  /// `count` is in 0...8. A slice of up to sixteen bytes takes one load and one store if `text` has sixteen
  /// bytes from its start on.
  ///
  /// - Precondition: the slice lies in the text, and there is room.
  @inline(__always)
  mutating func copy(
    _ slice: JSONSlice, of text: RawSpan, within bounds: WordBounds, then word: UInt64 = 0,
    count: Int = 0
  ) {
    let copiedCount = slice.count
    // SAFETY: both point into the memory of one array.
    let room = unsafe limit - next
    precondition(
      copiedCount >= 0 && count >= 0 && count <= 8 && copiedCount <= room &- count,
      "the decoded string exceeds the reserved bytes")
    if copiedCount <= 16, let vector = text.vector(at: slice.start, within: bounds) {
      // SAFETY: next ≤ limit, after which lies the slack of sixteen bytes.
      unsafe next.storeBytes(of: vector, as: SIMD16<UInt8>.self)
    } else {
      // SAFETY: copiedCount ≤ room, and after the room lies the slack.
      unsafe Self.copy(slice, of: text, to: next, room: room)
    }
    // SAFETY: next + copiedCount + count ≤ limit; the store may go beyond it by no more than 8 bytes,
    // which the slack holds.
    unsafe next.storeBytes(of: word.littleEndian, toByteOffset: copiedCount, as: UInt64.self)
    unsafe next += copiedCount &+ count
  }

  /// Writes the 64 bytes of a block.
  ///
  /// - Precondition: there is room.
  @inline(__always)
  mutating func copy(_ block: ByteBlock) {
    // SAFETY: both point into the memory of one array, and by the precondition next + 64 ≤ limit.
    precondition(
      unsafe limit - next >= ByteBlock.byteCount, "the decoded string exceeds the reserved bytes")
    unsafe Self.store(block, to: next)
    unsafe next += ByteBlock.byteCount
  }

  /// Stores the 64 bytes of a block.
  ///
  /// SAFETY: the caller has shown that there is room for them.
  @inline(__always)
  @unsafe
  private static func store(_ block: ByteBlock, to target: UnsafeMutableRawPointer) {
    unsafe target.storeBytes(of: block.v0, as: SIMD16<UInt8>.self)
    unsafe target.storeBytes(of: block.v1, toByteOffset: 16, as: SIMD16<UInt8>.self)
    unsafe target.storeBytes(of: block.v2, toByteOffset: 32, as: SIMD16<UInt8>.self)
    unsafe target.storeBytes(of: block.v3, toByteOffset: 48, as: SIMD16<UInt8>.self)
  }

  /// Copies a slice of `text`.
  ///
  /// A slice of up to 64 bytes takes four loads and stores if that many are readable, so no branch depends on
  /// its exact length.
  ///
  /// SAFETY: the caller has shown that there are `room` bytes and the slack at `target`, and that the
  /// slice has no more than `room`.
  ///
  /// - Precondition: the slice lies in the text.
  @inline(never)
  @unsafe
  private static func copy(
    _ slice: JSONSlice, of text: RawSpan, to target: UnsafeMutableRawPointer, room: Int
  ) {
    let count = slice.count
    if count <= 64, room >= 64 &- slack, slice.start >= 0, slice.start <= text.byteCount &- 64 {
      // SAFETY: 0 ≤ start and start + 64 ≤ byteCount; and 64 ≤ room + slack.
      let block = unsafe ByteBlock(text, unchecked: slice.start)
      unsafe store(block, to: target)
    } else {
      unsafe text.extracting(slice).withUnsafeBytes { source in
        guard let start = source.baseAddress else { return }
        // SAFETY: `source` has `count` readable bytes, and there is room.
        unsafe target.copyMemory(from: start, byteCount: count)
      }
    }
  }
}
