// LogStore stores its records in blocks. A block owns its allocation and is noncopyable, so
// the memory is freed exactly once. Every method checks its bounds, also in release builds, so a
// wrong call traps instead of corrupting memory. Only `KeyCache` reads through the raw pointer.
//
// Optimisations, and why each is safe:
// 1. After the bounds check the access itself is unchecked. The memory from `start` to `start +
//    capacity` belongs to the block for the block's entire lifetime.
// 2. Memory is not initialised. Callers read only ranges that they have written, and the bytes
//    never hold pointers.
// 3. A short copy stays within both its source and its target: the last load overlaps the previous
//    one instead of running past the end.

import MKLibc
import MKPlatform

/// A uniquely owned heap buffer with bounds-checked access.
@usableFromInline
@safe
struct Block: ~Copyable {
  /// The first byte of the allocation; `nil` if and only if `capacity` is 0.
  @usableFromInline let start: UnsafeMutableRawPointer?
  /// Size in bytes.
  @usableFromInline let capacity: UInt32

  /// Allocates `capacity` uninitialised bytes, or nothing if `capacity` is 0.
  ///
  /// - Precondition: the allocation succeeds.
  init(capacity: Int) {
    self.capacity = UInt32(capacity)
    // SAFETY: malloc returns `capacity` bytes that only this block owns until `deinit`.
    unsafe start = capacity == 0 ? nil : malloc(capacity)
    precondition(unsafe capacity == 0 || start != nil, "out of memory")
  }

  /// Allocates `capacity` zeroed bytes, which may take time in proportion to their number.
  ///
  /// - Precondition: the allocation succeeds.
  init(zeroed capacity: Int) {
    self.capacity = UInt32(capacity)
    // SAFETY: calloc returns `capacity` bytes that only this block owns until `deinit`.
    unsafe start = capacity == 0 ? nil : calloc(1, capacity)
    precondition(unsafe capacity == 0 || start != nil, "out of memory")
  }

  @inlinable
  deinit {
    // SAFETY: this is the only owner, and `start` came from malloc or calloc.
    unsafe free(start)
  }

  @inlinable
  var byteCount: Int { Int(capacity) }

  /// The memory that the allocation uses: malloc adds 8 bytes and rounds up to 16.
  var footprint: Int { capacity == 0 ? 0 : max(32, (byteCount + 8 + 15) & ~15) }

  /// Checks that a range lies within the block, and returns its address.
  ///
  /// - Precondition: `position` and `byteCount` are not negative, their sum is at most the
  ///   block's size.
  @inlinable
  @inline(__always)
  func address(_ position: Int, byteCount: Int) -> UnsafeMutableRawPointer {
    // The comparisons are unsigned, so they also reject negative numbers.
    precondition(UInt(bitPattern: byteCount) <= UInt(capacity), "the range exceeds the block")
    precondition(
      UInt(bitPattern: position) <= UInt(capacity) &- UInt(bitPattern: byteCount),
      "the range exceeds the block")
    // SAFETY: `byteCount` is greater than 0 at every caller, and at most `capacity`, so `start` is
    // not nil; the sum stays inside of the allocation.
    return unsafe start.unsafelyUnwrapped + position
  }

  /// Loads a little-endian 64-bit integer from `position`.
  @inlinable
  @inline(__always)
  func load64(at position: Int) -> UInt64 {
    // SAFETY: `address` has checked the range; an unaligned load of plain bytes is always allowed.
    UInt64(
      littleEndian: unsafe address(position, byteCount: 8).loadUnaligned(as: UInt64.self))
  }

  /// Loads a little-endian 16-bit integer from `position`.
  @inlinable
  @inline(__always)
  func load16(at position: Int) -> UInt16 {
    // SAFETY: as in `load64`.
    UInt16(
      littleEndian: unsafe address(position, byteCount: 2).loadUnaligned(as: UInt16.self))
  }

  /// Stores a little-endian integer at `position`.
  @inlinable
  @inline(__always)
  mutating func store<Word: FixedWidthInteger & BitwiseCopyable>(_ word: Word, at position: Int) {
    // SAFETY: `address` has checked the range; plain bytes need no alignment here.
    unsafe address(position, byteCount: MemoryLayout<Word>.size)
      .storeBytes(of: word.littleEndian, as: Word.self)
  }

  /// Copies all of `source` to `position`.
  ///
  /// - Complexity: O(n); up to 16 bytes take two loads and two stores, without a call.
  @inlinable
  @inline(__always)
  mutating func copy(_ source: RawSpan, to position: Int) {
    guard source.byteCount > 0 else { return }
    // SAFETY: `address` has checked the range.
    unsafe Block.copy(source, to: address(position, byteCount: source.byteCount))
  }

  /// Copies all of `source` to `target`.
  ///
  /// SAFETY: the caller guarantees that `target` has space for `source.byteCount` bytes.
  @inlinable
  @inline(__always)
  @unsafe
  static func copy(_ source: RawSpan, to target: UnsafeMutableRawPointer) {
    // SAFETY: `byteCount` bytes may be written from `target` on, and as many may be read from
    // `source`. Each case touches the first and the last w bytes of the two, where w is at most
    // `byteCount` by the comparisons that lead to it. A span cannot overlap a block that is being
    // written: it would borrow the block, which is held exclusively.
    let byteCount = source.byteCount
    guard byteCount > 0 else { return }
    if byteCount < 4 {
      if byteCount >= 2 {
        unsafe Block.copyEnds(source, target, byteCount, of: UInt16.self)
      } else {
        unsafe Block.copyEnds(source, target, byteCount, of: UInt8.self)
      }
    } else if byteCount < 8 {
      unsafe Block.copyEnds(source, target, byteCount, of: UInt32.self)
    } else if byteCount <= 16 {
      unsafe Block.copyEnds(source, target, byteCount, of: UInt64.self)
    } else {
      unsafe source.withUnsafeBytes { bytes in
        unsafe target.copyMemory(from: bytes.baseAddress.unsafelyUnwrapped, byteCount: byteCount)
      }
    }
  }

  /// Copies the first and the last `Word` of `source`, which together cover it.
  ///
  /// SAFETY: the caller guarantees that `source` has `byteCount` bytes, that `target` has space for
  /// them, and that `byteCount` is at least the size of a `Word`.
  @inlinable
  @inline(__always)
  @unsafe
  static func copyEnds<Word: FixedWidthInteger & BitwiseCopyable>(
    _ source: RawSpan, _ target: UnsafeMutableRawPointer, _ byteCount: Int, of: Word.Type
  ) {
    let tail = byteCount &- MemoryLayout<Word>.size
    let first = unsafe source.unsafeLoadUnaligned(fromUncheckedByteOffset: 0, as: Word.self)
    let last = unsafe source.unsafeLoadUnaligned(fromUncheckedByteOffset: tail, as: Word.self)
    unsafe target.storeBytes(of: first, as: Word.self)
    unsafe target.storeBytes(of: last, toByteOffset: tail, as: Word.self)
  }

  /// Writes a record and the slot that holds its end position, if both fit.
  ///
  /// The record is `[digits,payload],`. The slot lies `slotDistance` bytes before the end of the
  /// block. This is the fast path of an append, so one bounds check covers all stores.
  ///
  /// - Precondition: `digitCount` is in `1...8`; `slotDistance` is at least 2.
  /// - Returns: the end position of the record, or `nil`, with nothing written, if it does not fit.
  @inlinable
  @inline(__always)
  mutating func storeRecord(
    digits: UInt64, digitCount: Int, _ payload: RawSpan, at position: UInt32, slotDistance: Int
  ) -> Int? {
    precondition(digitCount >= 1 && digitCount <= 8 && slotDistance >= 2)
    let comma = Int(position) &+ digitCount &+ 1
    let payloadEnd = comma &+ 1 &+ payload.byteCount
    let end = payloadEnd &+ RecordForm.closingByteCount
    let slot = Int(capacity) &- slotDistance
    guard max(end, Int(position) &+ 16) <= slot else { return nil }
    // SAFETY: no sum overflows, because a position is below 2³² and a span fits in memory. The two
    // words at `position`, the comma, the payload and the closing bytes all end at or before
    // `position + 16` or `end`. By the guard these are at most `slot`, which is below `capacity`.
    // The slot itself ends at or before `capacity`, because `slotDistance` is at least 2. Since
    // `slot` is at least 16, `capacity` is not 0 and `start` is not nil.
    let start = unsafe start.unsafelyUnwrapped
    let record = unsafe start + Int(position)
    let low = digits &<< 8 | RecordForm.openingBracket
    unsafe record.storeBytes(of: low.littleEndian, as: UInt64.self)
    unsafe record.storeBytes(of: (digits &>> 56).littleEndian, toByteOffset: 8, as: UInt64.self)
    unsafe (start + comma).storeBytes(of: RecordForm.comma, as: UInt8.self)
    unsafe Block.copy(payload, to: start + comma + 1)
    unsafe (start + payloadEnd).storeBytes(of: RecordForm.closing.littleEndian, as: UInt16.self)
    unsafe (start + slot).storeBytes(
      of: UInt16(truncatingIfNeeded: end).littleEndian, as: UInt16.self)
    return end
  }

  /// A view of the bytes from `start` up to `end`.
  @inlinable
  @inline(__always)
  @_lifetime(borrow self)
  func bytes(from start: Int, to end: Int) -> RawSpan {
    guard start < end else { return RawSpan() }
    // SAFETY: `address` has checked the range, and the view cannot outlive the borrow of the block.
    let first = unsafe address(start, byteCount: end &- start)
    let span = unsafe RawSpan(_unsafeStart: first, byteCount: end &- start)
    return unsafe _overrideLifetime(span, borrowing: self)
  }
}

extension [UInt8] {
  /// Appends the bytes of a span.
  @inlinable
  package mutating func append(copying bytes: RawSpan) {
    // SAFETY: the pointer does not leave the closure.
    unsafe bytes.withUnsafeBytes { unsafe append(contentsOf: $0) }
  }
}

extension RawSpan {
  /// The bytes packed into a little-endian, zero-padded word.
  ///
  /// - Precondition: `byteCount` is at most 8.
  @inlinable
  var packedWord: UInt64 {
    let byteCount = byteCount
    precondition(byteCount <= 8, "the span must fit in a word")
    // SAFETY: the preceding comparison ensures that each load ends at or before `byteCount`.
    if byteCount >= 4 {
      let first = unsafe unsafeLoadUnaligned(fromUncheckedByteOffset: 0, as: UInt32.self)
      let last = unsafe unsafeLoadUnaligned(
        fromUncheckedByteOffset: byteCount &- 4, as: UInt32.self)
      // The two loads overlap in 8 − n bytes, in which they agree.
      return UInt64(first.littleEndian)
        | UInt64(last.littleEndian) &<< UInt64(truncatingIfNeeded: 8 &* (byteCount &- 4))
    }
    var word: UInt64 = 0
    for index in 0..<byteCount {
      let byte = unsafe unsafeLoad(fromUncheckedByteOffset: index, as: UInt8.self)
      word |= UInt64(byte) &<< UInt64(truncatingIfNeeded: 8 &* index)
    }
    return word
  }

  /// Loads a little-endian 64-bit integer from `position`.
  @inlinable
  func load64(at position: Int) -> UInt64 {
    precondition(position >= 0 && position <= byteCount &- 8, "the position is out of range")
    // SAFETY: the precondition has checked the range.
    return UInt64(
      littleEndian: unsafe unsafeLoadUnaligned(
        fromUncheckedByteOffset: position, as: UInt64.self))
  }

  /// Loads a little-endian 32-bit integer from `position`.
  func load32(at position: Int) -> UInt32 {
    precondition(position >= 0 && position <= byteCount &- 4, "the position is out of range")
    // SAFETY: the precondition has checked the range.
    return UInt32(
      littleEndian: unsafe unsafeLoadUnaligned(
        fromUncheckedByteOffset: position, as: UInt32.self))
  }
}
