import FastJSON

/// The decoder of one value, and its single-value container.
///
/// It fits in an existential's three-word inline buffer, so passing it to a type allocates nothing.
package struct ValueDecoder: Decoder {
  let session: DecodingSession
  /// The end of the coding path that is not on the key stack.
  let node: PathNode
  /// The value's entry.
  let index: UInt32
  /// The depth of the key stack.
  let depth: UInt32

  package var codingPath: [any CodingKey] { session.path.path(depth: depth, node: node) }
  package var userInfo: [CodingUserInfoKey: Any] { session.options.userInfo }

  package func container<Key: CodingKey>(keyedBy type: Key.Type) throws -> KeyedDecodingContainer<
    Key
  > {
    try expect(.object, [String: Any].self)
    session.open(index, depth: depth, node: node)
    return KeyedDecodingContainer(
      KeyedDecoding<Key>(session: session, node: node, object: index, depth: depth))
  }

  package func unkeyedContainer() throws -> any UnkeyedDecodingContainer {
    try expect(.array, [Any].self)
    return UnkeyedDecoding(self)
  }

  package func singleValueContainer() throws -> any SingleValueDecodingContainer { self }

  @inline(__always)
  private func expect(_ kind: JSONKind, _ type: any Any.Type) throws {
    guard session[index].kind == kind else { throw mismatch(expecting: type) }
  }

  /// Returns this number as it is written.
  package func numberText(for type: any Any.Type) throws -> String {
    try expect(.number, type)
    return session.text.text(of: session[index].slice)
  }

  /// Returns the error for this value if it is null or of the wrong kind.
  package func mismatch(expecting type: any Any.Type) -> DecodingError {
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
    try session.decode(type, by: self)
  }

  package func decode(_ type: Bool.Type) throws -> Bool { try read(type, session.boolean) }
  package func decode(_ type: String.Type) throws -> String { try read(type, session.string) }
  package func decode(_ type: Double.Type) throws -> Double { try read(type, session.double) }
  package func decode(_ type: Float.Type) throws -> Float { try read(type, session.float) }
  package func decode(_ type: Int.Type) throws -> Int { try integer(type) }
  package func decode(_ type: Int8.Type) throws -> Int8 { try integer(type) }
  package func decode(_ type: Int16.Type) throws -> Int16 { try integer(type) }
  package func decode(_ type: Int32.Type) throws -> Int32 { try integer(type) }
  package func decode(_ type: Int64.Type) throws -> Int64 { try integer(type) }
  package func decode(_ type: Int128.Type) throws -> Int128 { try integer(type) }
  package func decode(_ type: UInt.Type) throws -> UInt { try integer(type) }
  package func decode(_ type: UInt8.Type) throws -> UInt8 { try integer(type) }
  package func decode(_ type: UInt16.Type) throws -> UInt16 { try integer(type) }
  package func decode(_ type: UInt32.Type) throws -> UInt32 { try integer(type) }
  package func decode(_ type: UInt64.Type) throws -> UInt64 { try integer(type) }
  package func decode(_ type: UInt128.Type) throws -> UInt128 { try integer(type) }

  @inline(__always)
  private func integer<T: FixedWidthInteger>(_ type: T.Type) throws -> T {
    try read(type) { (index) throws(Mismatch) in try session.integer(type, at: index) }
  }

  /// Calls `body`, and converts a `Mismatch` into a `DecodingError` for this value.
  @inline(__always)
  private func read<T>(_ type: T.Type, _ body: (UInt32) throws(Mismatch) -> T) throws -> T {
    do throws(Mismatch) {
      return try body(index)
    } catch {
      throw session.error(error, at: index, expecting: type, path: codingPath)
    }
  }
}
