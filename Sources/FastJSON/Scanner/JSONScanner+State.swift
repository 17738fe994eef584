extension JSONScanner {
  /// The scanner's state: the first byte of the next value, or a constant that cannot begin a value.
  ///
  /// The first three constants are the states that may follow a value; `EnclosingContainers` stores them in
  /// two bits.
  @usableFromInline
  @frozen
  struct State: Equatable, BitwiseCopyable {
    @usableFromInline let byte: UInt8

    @inlinable
    @inline(__always)
    init(byte: UInt8) { self.byte = byte }

    /// The end of the document.
    @inlinable static var end: State { State(byte: 0) }
    /// A comma and the next element of an array, or its end.
    @inlinable static var nextElement: State { State(byte: 1) }
    /// A comma and the next member of an object, or its end.
    @inlinable static var nextName: State { State(byte: 2) }
    /// The first element of an array, or its end.
    @inlinable static var firstElement: State { State(byte: 3) }
    /// The first member of an object, or its end.
    @inlinable static var firstName: State { State(byte: 4) }
    /// No call is valid, because one has thrown or the document has ended.
    @inlinable static var invalid: State { State(byte: 5) }
    /// A value that follows whitespace, or whose first byte has not been examined.
    @inlinable static var value: State { State(byte: ASCII.space) }

    /// A value that begins with this byte, if that is not whitespace.
    @inlinable
    static func value(_ first: UInt8) -> State { State(byte: Swift.max(first, ASCII.space)) }

    @inlinable
    @inline(__always)
    var isValue: Bool { byte >= ASCII.space }
  }
}
