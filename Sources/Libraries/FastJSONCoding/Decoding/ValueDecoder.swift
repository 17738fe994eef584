import FastJSON

/// The decoder of one value, and its single-value container.
///
/// It fits in an existential's three-word inline buffer, so passing it to a type allocates nothing.
package struct ValueDecoder: Decoder {
  var session: DecodingSession { @inline(__always) _read { yield path.session } }
  let path: DecodingPath
  /// The value's entry.
  let index: UInt32

  package var codingPath: [any CodingKey] { session.keys(of: path) }
  package var userInfo: [CodingUserInfoKey: Any] { session.options.userInfo }

  package func container<Key: CodingKey>(keyedBy type: Key.Type) throws -> KeyedDecodingContainer<
    Key
  > {
    try expect(.object, [String: Any].self)
    session.open(index, path: path)
    return KeyedDecodingContainer(KeyedDecoding<Key>(path: path, object: index))
  }

  package func unkeyedContainer() throws -> any UnkeyedDecodingContainer {
    try expect(.array, [Any].self)
    return UnkeyedDecoding(self)
  }

  package func singleValueContainer() throws -> any SingleValueDecodingContainer { self }

  /// Calls the function that decodes the outermost value, and converts its `NumberMismatch`.
  @inline(__always)
  func decodeOutermost<Value>(_ decode: (ValueDecoder) throws -> Value) throws -> Value {
    try path.reusingNodes {
      do { return try decode(self) } catch let error as NumberMismatch { throw error.decodingError }
    }
  }

  @inline(__always)
  private func expect(_ kind: JSONKind, _ type: any Any.Type) throws {
    guard session[index].kind == kind else { throw mismatch(expecting: type) }
  }

  /// Converts this number as it is written; `parse` returns nil if it is out of range.
  package func number<Value>(_ parse: (String) -> Value?) throws -> Value {
    try expect(.number, Value.self)
    let slice: JSONSlice = session[index].slice
    if let value = parse(session.text.text(of: slice)) { return value }
    let cause: JSONError = JSONError(.numberOutOfRange, at: slice.start)
    throw session.error(.number(cause), at: index, expecting: Value.self, path: codingPath)
  }

  /// Calls `body` with the bytes of this value; returns nil unless it is a string without escapes.
  package func withVerbatimString<Value>(_ body: (RawSpan) -> Value?) -> Value? {
    let entry: IndexEntry = session[index]
    guard entry.kind == .string, !entry.isFlagged else { return nil }
    return session.text.withBytes { body($0.extracting(entry.string.slice)) }
  }

  /// Returns the error for this value if it is null or of the wrong kind.
  package func mismatch(expecting type: any Any.Type) -> any Error {
    session.error(decodeNil() ? .null : .otherKind, at: index, expecting: type, path: codingPath)
  }

  /// Returns the error for this value if it is of the right kind but a type cannot represent it.
  package func invalidValue(_ message: String) -> DecodingError {
    let offset: Int = session[index].slice.start
    return .dataCorrupted(
      DecodingError.Context(
        codingPath: codingPath, debugDescription: "\(message) at byte \(offset)",
        underlyingError: InvalidValue(offset: offset)))
  }
}

extension ValueDecoder: SingleValueDecodingContainer {
  package func decodeNil() -> Bool { session[index].kind == .null }

  package func decode<Value: Decodable>(_ type: Value.Type) throws -> Value {
    try session.decode(type, at: index, path: path)
  }

  package func decode(_ type: Bool.Type) throws -> Bool { try read(type, session.boolean) }
  package func decode(_ type: String.Type) throws -> String { try read(type, session.string) }
  package func decode(_ type: Double.Type) throws -> Double { try read(type, session.double) }
  package func decode(_ type: Float.Type) throws -> Float { try read(type, session.float) }
  package func decode(_ type: Int128.Type) throws -> Int128 { try integer(type) }
  package func decode(_ type: UInt128.Type) throws -> UInt128 { try integer(type) }
  /// Implements the methods for all integer types, except two that have a default.
  package func decode<T: CodableInteger>(_: T.Type) throws -> T { try integer(T.self) }

  @inline(__always)
  private func integer<T: CodableInteger>(_ type: T.Type) throws -> T {
    try read(type) { (index) throws(Mismatch) in try session.integer(type, at: index) }
  }

  /// Calls `body`, and converts a `Mismatch` into a `DecodingError` for this value.
  @inline(__always)
  private func read<T: Decodable>(_ type: T.Type, _ body: Read<T>) throws -> T {
    if session.customTypes.replaces(type) { return try decode(type) }
    do throws(Mismatch) {
      return try body(index)
    } catch {
      throw session.error(error, at: index, expecting: type, path: codingPath)
    }
  }
}
