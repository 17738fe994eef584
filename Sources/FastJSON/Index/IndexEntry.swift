/// A value or a name in a `TextIndex`.
@usableFromInline
package struct IndexEntry: Sendable {
  /// The position of the first byte; for a string or a name, the position after the opening quote.
  @usableFromInline package var start: UInt32
  /// The position after the last byte; for a string or a name, that of the closing quote.
  @usableFromInline package var end: UInt32
  /// The index of the entry after this value and all that is in it; 0 in a name.
  @usableFromInline package var next: UInt32
  /// The kind of a value in the lowest three bits, then `flag`, then `count`.
  ///
  /// A name uses only `flag`. Its other bits and its `next` are free for the owner of the index.
  @usableFromInline package var info: UInt32

  /// The bit of `info` that `isFlagged` reads.
  @inlinable package static var flag: UInt32 { 1 << 3 }
  /// The position of `count` in `info`.
  @inlinable package static var countShift: UInt32 { 4 }

  /// Creates an entry from numbers that `TextIndex.maximumByteCount` keeps within 32 bits.
  @inlinable
  package init(start: Int, end: Int, next: Int, info: UInt32) {
    self.start = UInt32(truncatingIfNeeded: start)
    self.end = UInt32(truncatingIfNeeded: end)
    self.next = UInt32(truncatingIfNeeded: next)
    self.info = info
  }

  /// The kind of a value.
  @inlinable
  @inline(__always)
  package var kind: JSONKind {
    switch info & 7 {
    case 0: .object
    case 1: .array
    case 2: .string
    case 3: .number
    case 4: .boolean
    default: .null
    }
  }

  /// Whether a string or a name has escapes, or whether a boolean is true.
  @inlinable
  package var isFlagged: Bool { info & Self.flag != 0 }

  /// How many elements or members a container has.
  @inlinable
  package var count: Int { Int(info &>> Self.countShift) }

  /// Whether a string is known to be ASCII without escapes; it is stored in the bits of `count`.
  @inlinable
  package var isPlainASCII: Bool { count != 0 }

  /// The contents of a string or a name.
  @inlinable
  package var string: JSONString {
    JSONString(slice: JSONSlice(start: Int(start), end: Int(end)), hasEscapes: isFlagged)
  }

  /// The bytes of a value, the quotes of a string included.
  @inlinable
  package var slice: JSONSlice {
    let quote: Int = kind == .string ? 1 : 0
    return JSONSlice(start: Int(start) &- quote, end: Int(end) &+ quote)
  }
}
