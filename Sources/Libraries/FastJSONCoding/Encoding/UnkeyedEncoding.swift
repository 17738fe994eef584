import FastJSON

/// The unkeyed encoding container for an array.
struct UnkeyedEncoding: UnkeyedEncodingContainer, ScalarEncoding {
  var session: EncodingSession { @inline(__always) _read { yield path.session } }
  /// A path to which an index can be appended.
  let path: EncodingPath
  let id: WriterID

  var codingPath: [any CodingKey] { session.keys(of: path) }

  var count: Int { session.count(of: id) }

  func encode<Value: Encodable>(_ value: Value) throws {
    let index: Int = session.count(of: id)
    try session.add(value, nil, to: id) { path.appending(index: index) }
  }

  // MARK: Containers

  func nestedContainer<NestedKey: CodingKey>(
    keyedBy type: NestedKey.Type
  ) -> KeyedEncodingContainer<NestedKey> {
    KeyedEncodingContainer(
      KeyedEncoding<NestedKey>(
        path: session.nestedPath(nextPath),
        id: session.nestedContainer(.object, nil, in: id)))
  }

  func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer {
    UnkeyedEncoding(
      path: session.nestedPath(nextPath),
      id: session.nestedContainer(.array, nil, in: id))
  }

  func superEncoder() -> any Encoder { session.superEncoder(nil, in: id, path: nextPath) }

  // MARK: Elements

  @inline(__always)
  var nextPath: EncodingPath { path.appending(index: count) }

  func encodeNil() throws { write { session.emitter.null() } }
  func encode(_ value: Int128) throws { try integer(value) }
  func encode(_ value: UInt128) throws { try integer(value) }
  /// Implements the methods for all integer types, except two that have a default.
  func encode(_ value: some CodableInteger) throws { try integer(value) }

  @inline(__always)
  func write(_ token: () -> Void) { session.add(nil, to: id, token) }
}
