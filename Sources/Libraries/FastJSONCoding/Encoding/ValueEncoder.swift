import FastJSON

/// The encoder of one value, and its single-value container.
///
/// It fits in an existential's three-word inline buffer, so passing it to a type allocates nothing.
package struct ValueEncoder: Encoder {
  var session: EncodingSession { @inline(__always) _read { yield path.session } }
  let path: EncodingPath
  let id: WriterID

  package var codingPath: [any CodingKey] { session.keys(of: path) }
  package var userInfo: [CodingUserInfoKey: Any] { session.options.userInfo }

  package func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
    KeyedEncodingContainer(KeyedEncoding<Key>(path: path, id: session.container(.object, of: id)))
  }

  package func unkeyedContainer() -> any UnkeyedEncodingContainer {
    UnkeyedEncoding(path: path.arrayPath, id: session.container(.array, of: id))
  }

  package func singleValueContainer() -> any SingleValueEncodingContainer { self }
}

extension ValueEncoder: SingleValueEncodingContainer, ScalarEncoding {
  var nextPath: EncodingPath { path }

  /// Writes null, unless the encoder has a container: types merge optional values that are nil.
  package func encodeNil() throws {
    if !session.hasContainer(id) { write { session.emitter.null() } }
  }

  package func encode<Value: Encodable>(_ value: Value) throws {
    if session.current == id, session.plain(value) { return session.completeValue() }
    let wasEmpty: Bool = session.isEmpty(id)
    if !wasEmpty, let wrapped = (value as? any OptionalValue)?.wrapped {
      return try encode(wrapped)
    }
    do {
      // Foundation leaves the container open after a value that it converts itself, even if that
      // value is in an optional.
      if try session.encode(value, by: self, isNew: false) { endSingleValue() }
      session.setHasSingleValue(true, of: id)
    } catch {
      // The type may catch the error and encode something else.
      if wasEmpty { session.clearValue(of: id) }
      throw error
    }
  }

  /// Ends a value that a function has written, as `encode(_:)` does for a type's own method.
  package func endSingleValue() { session.endSingleValue(of: id) }

  /// Writes a string that the caller guarantees to be a valid JSON number.
  package func encode(numberText: String) {
    write { numberText.withBytes { session.emitter.raw($0) } }
  }

  /// Writes a raw value verbatim, unless it has to be merged with what the encoder holds.
  ///
  /// - Returns: whether it was written.
  func encode(verbatim value: RawJSON) -> Bool {
    guard session.isEmpty(id) else { return false }
    write { session.raw(value) }
    return true
  }

  package func encode(_ value: Int128) throws { try integer(value) }
  package func encode(_ value: UInt128) throws { try integer(value) }
  /// Implements the methods for all integer types, except two that have a default.
  package func encode(_ value: some CodableInteger) throws { try integer(value) }

  @inline(__always)
  func write(_ token: () -> Void) { session.setValue(of: id, token) }
}

private protocol OptionalValue {
  var wrapped: (any Encodable)? { get }
}

extension Optional: OptionalValue where Wrapped: Encodable {
  fileprivate var wrapped: (any Encodable)? { map { $0 } }
}
