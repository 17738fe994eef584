// This file holds the module's unchecked reads: byte views of arrays, strings and spans, and word loads.

import FastJSON

/// The bytes of a document that is being decoded.
@safe
struct TextBytes: @unchecked Sendable {
  /// The storage of `buffer`, unless that is borrowed.
  private var owner: [UInt8]?
  private let buffer: UnsafeRawBufferPointer

  init(bytes: [UInt8]) {
    owner = bytes
    // SAFETY: an array's storage stays in place while `owner` retains it and nothing changes it.
    unsafe buffer = bytes.withUnsafeBytes { unsafe $0 }
  }

  /// Refers to bytes without a copy; the caller must not use the result after their lifetime.
  @unsafe
  @inline(__always)
  init(borrowing bytes: RawSpan) {
    unsafe buffer = bytes.withUnsafeBytes { unsafe $0 }
  }

  /// The same bytes without their owner, which the caller must retain while it uses them.
  @unsafe
  @inline(__always)
  var borrowed: TextBytes { unsafe TextBytes(borrowing: span) }

  var count: Int { unsafe buffer.count }

  /// The bytes, for as long as the document is borrowed.
  @inline(__always)
  var span: RawSpan {
    @_lifetime(borrow self)
    get {
      // SAFETY: the initializers keep the buffer valid.
      let span = unsafe RawSpan(_unsafeBytes: buffer)
      return unsafe _overrideLifetime(span, borrowing: self)
    }
  }

  @inline(__always)
  func withBytes<Result>(_ body: (RawSpan) throws -> Result) rethrows -> Result { try body(span) }
}

extension [UInt8] {
  /// A copy of bytes.
  init(copying bytes: RawSpan) {
    // SAFETY: the pointer is used only within the closure, while the span keeps the bytes alive.
    self = unsafe bytes.withUnsafeBytes { unsafe Array($0) }
  }

  /// Calls `body` with the borrowed bytes.
  @inline(__always)
  func withBytes<Result>(_ body: (RawSpan) throws -> Result) rethrows -> Result {
    // SAFETY: `bytes` is unsafe only for types with padding; UInt8 has none.
    try body(unsafe span.bytes)
  }
}

extension JSONEmitter {
  /// Calls `body` with the borrowed output.
  @inline(__always)
  func withBytes<Result>(_ body: (RawSpan) throws -> Result) rethrows -> Result { try body(bytes) }

  func byte(at position: Int) -> UInt8 { bytes.byte(at: position) }
}

extension Span<UInt8> {
  /// Calls `body` with the borrowed bytes.
  func withBytes<Result>(_ body: (RawSpan) throws -> Result) rethrows -> Result {
    // SAFETY: `bytes` is unsafe only for types with padding; UInt8 has none.
    try body(unsafe bytes)
  }
}

extension String {
  /// Calls `body` with the borrowed UTF-8 bytes of this string.
  @inline(__always)
  func withBytes<Result>(_ body: (RawSpan) throws -> Result) rethrows -> Result {
    // SAFETY: `bytes` is unsafe only for types with padding; UInt8 has none.
    try body(unsafe utf8Span.span.bytes)
  }
}

extension RawSpan {
  /// The byte at `position`.
  ///
  /// - Precondition: it is in the span.
  @inline(__always)
  func byte(at position: Int) -> UInt8 {
    precondition(position >= 0 && position < byteCount, "the position is out of range")
    // SAFETY: the precondition.
    return unsafe unsafeLoad(fromUncheckedByteOffset: position, as: UInt8.self)
  }

  /// Loads `count` bytes at `position`, at most eight, as a little-endian word padded with zeros.
  ///
  /// - Precondition: they are in the span.
  @inline(__always)
  func word(at position: Int, count: Int) -> UInt64 {
    precondition(
      position >= 0 && count >= 0 && count <= 8 && position <= byteCount &- count,
      "the range is out of bounds")
    let unused = UInt64(truncatingIfNeeded: (8 &- count) &* 8)
    if position <= byteCount &- 8 {
      // SAFETY: 0 ≤ position ≤ byteCount - 8. The two shifts clear the excess bytes.
      return count == 0 ? 0 : unsafe (word(unchecked: position) &<< unused) &>> unused
    }
    if byteCount >= 8 {
      // SAFETY: the last eight bytes; those before `position` are shifted out.
      let before = UInt64(truncatingIfNeeded: (position &- (byteCount &- 8)) &* 8)
      let last = before < 64 ? unsafe word(unchecked: byteCount &- 8) &>> before : 0
      return count == 0 ? 0 : (last &<< unused) &>> unused
    }
    return extracting(position..<position &+ count).shortWord
  }

  /// The last eight bytes of a slice, or all of a shorter one followed by zeros.
  @inline(__always)
  func lastWord(of slice: JSONSlice) -> UInt64 {
    let count: Int = Swift.min(8, slice.count)
    guard _fastPath(count > 0 && slice.end >= 8 && slice.end <= byteCount) else {
      return word(at: slice.end &- count, count: count)
    }
    // SAFETY: 0 ≤ end - 8 and end ≤ byteCount. The bytes before the slice are shifted out.
    return unsafe word(unchecked: slice.end &- 8) &>> UInt64(truncatingIfNeeded: 64 &- count &* 8)
  }

  /// Returns the position of the first occurrence of `byte` in a slice; `byte` must not be 0.
  @inline(__always)
  func firstPosition(of byte: UInt8, in slice: JSONSlice) -> Int? {
    var position: Int = slice.start
    while position < slice.end {
      let word: UInt64 = word(at: position, count: Swift.min(8, slice.end &- position))
      let mask: UInt64 = Word.equal(to: byte, in: word)
      if mask != 0 { return position &+ (mask.trailingZeroBitCount &>> 3) }
      position &+= 8
    }
    return nil
  }

  /// Whether a slice holds the bytes of `other`.
  @inline(__always)
  func matches(_ other: RawSpan, in slice: JSONSlice) -> Bool {
    slice.count == other.byteCount && matches(other, at: slice.start)
  }

  /// Returns whether the bytes of `other` occur at `position`.
  ///
  /// - Precondition: the span has at least `other.byteCount` bytes from `position` on.
  @inline(__always)
  func matches(_ other: RawSpan, at position: Int) -> Bool {
    let count = other.byteCount
    precondition(position >= 0 && position <= byteCount &- count, "the range is out of bounds")
    guard count >= 8 else {
      return lastWord(of: JSONSlice(start: position, end: position &+ count)) == other.shortWord
    }
    // SAFETY: 0 ≤ index ≤ count - 8 in each step, and by the precondition position + count is in the
    // span. The last step may overlap the one before.
    var index = 0
    while index < count &- 8 {
      guard unsafe word(unchecked: position &+ index) == other.word(unchecked: index) else {
        return false
      }
      index &+= 8
    }
    return unsafe word(unchecked: position &+ count &- 8) == other.word(unchecked: count &- 8)
  }
}
