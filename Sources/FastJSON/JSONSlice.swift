/// A half-open range of byte positions in a document.
///
/// A slice holds no bytes, so it is cheap to store and stays valid as long as the document does. Get its
/// bytes with `bytes.extracting(slice)`.
public struct JSONSlice: Equatable, Sendable, BitwiseCopyable {
  /// The position of the first byte.
  public var start: Int
  /// The position after the last byte.
  public var end: Int

  /// Creates a slice from `start` up to, but not including, `end`.
  @inlinable
  public init(start: Int, end: Int) {
    self.start = start
    self.end = end
  }

  /// The number of bytes in the slice.
  @inlinable
  public var count: Int { end &- start }
}

/// The contents of a string or member name between its quotes, with escapes not yet decoded.
///
/// The scanner has validated the bytes (RFC 8259 §7 and §8.1), so they can be forwarded between quotes
/// unchanged. If `hasEscapes` is true, decode them before comparing or displaying them; otherwise they are
/// the string's UTF-8.
public struct JSONString: Equatable, Sendable, BitwiseCopyable {
  /// The bytes between the quotes.
  public var slice: JSONSlice
  /// Whether the contents include a backslash.
  public var hasEscapes: Bool

  /// Creates a string whose contents, between the quotes, are the bytes of `slice`.
  @inlinable
  public init(slice: JSONSlice, hasEscapes: Bool) {
    self.slice = slice
    self.hasEscapes = hasEscapes
  }
}

/// The six kinds of value, RFC 8259 §3.
public enum JSONKind: UInt8, Sendable, BitwiseCopyable {
  /// An unordered set of named members.
  case object
  /// A sequence of elements.
  case array
  /// A Unicode string.
  case string
  /// An integer or a floating-point number.
  case number
  /// `true` or `false`.
  case boolean
  /// `null`.
  case null
}

extension RawSpan {
  /// Returns the bytes of a slice of this span.
  ///
  /// - Precondition: the slice lies within the span.
  @inlinable
  @_lifetime(copy self)
  public func extracting(_ slice: JSONSlice) -> RawSpan {
    extracting(slice.start..<slice.end)
  }
}
