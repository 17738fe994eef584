extension JSONScanner {
  /// What may be read next: the first byte of a value, or a constant that begins none.
  ///
  /// The first three constants are what may follow a value; `EnclosingContainers` keeps them as two bits.
  @usableFromInline
  @frozen
  struct Due: Equatable, BitwiseCopyable {
    @usableFromInline let byte: UInt8

    @inlinable
    @inline(__always)
    init(byte: UInt8) { self.byte = byte }

    /// The end of the text.
    @inlinable static var end: Due { Due(byte: 0) }
    /// A comma and the next element of an array, or its end.
    @inlinable static var nextElement: Due { Due(byte: 1) }
    /// A comma and the next member of an object, or its end.
    @inlinable static var nextName: Due { Due(byte: 2) }
    /// The first element of an array, or its end.
    @inlinable static var firstElement: Due { Due(byte: 3) }
    /// The first member of an object, or its end.
    @inlinable static var firstName: Due { Due(byte: 4) }
    /// Nothing: a call has thrown, or the text has ended.
    @inlinable static var nothing: Due { Due(byte: 5) }
    /// A value with whitespace before it, or whose first byte nobody has looked at.
    @inlinable static var value: Due { Due(byte: ASCII.space) }

    /// A value that begins with this byte, if that is not whitespace.
    @inlinable
    static func value(_ first: UInt8) -> Due { Due(byte: Swift.max(first, ASCII.space)) }

    @inlinable
    @inline(__always)
    var isValue: Bool { byte >= ASCII.space }
  }
}
