import FastJSON

/// The keyed encoding container for an object.
struct KeyedEncoding<Key: CodingKey>: KeyedEncodingContainerProtocol {
  var session: EncodingSession { @inline(__always) _read { yield path.session } }
  let path: EncodingPath
  let id: WriterID

  var codingPath: [any CodingKey] { session.keys(of: path) }

  func encode<Value: Encodable>(_ value: Value, forKey key: Key) throws {
    try session.add(value, name(of: key), to: id) { path.appending(key) }
  }

  // MARK: Containers

  func nestedContainer<NestedKey: CodingKey>(
    keyedBy type: NestedKey.Type, forKey key: Key
  ) -> KeyedEncodingContainer<NestedKey> {
    KeyedEncodingContainer(
      KeyedEncoding<NestedKey>(
        path: session.nestedPath(path.appending(key)),
        id: session.nestedContainer(.object, name(of: key), in: id)))
  }

  func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
    UnkeyedEncoding(
      path: session.nestedPath(path.appending(key)),
      id: session.nestedContainer(.array, name(of: key), in: id))
  }

  func superEncoder() -> any Encoder { superEncoder(PlainKey.superclass) }

  func superEncoder(forKey key: Key) -> any Encoder { superEncoder(key) }

  private func superEncoder(_ key: some CodingKey) -> ValueEncoder {
    session.superEncoder(name(of: key), in: id, path: path.appending(key))
  }

  // MARK: Members

  /// Returns the member name for a key, after key conversion.
  @inline(__always)
  private func name(of key: some CodingKey) -> String {
    session.options.keyEncodingStrategy.isDefault ? key.stringValue : converted(key)
  }

  @inline(never)
  private func converted(_ key: some CodingKey) -> String {
    switch session.options.keyEncodingStrategy {
    case .useDefaultKeys: return key.stringValue
    case .convertToSnakeCase: return session.snakeCased(key.stringValue)
    case .custom(let convert):
      var keys: [any CodingKey] = codingPath
      keys.append(key)
      return convert(keys).stringValue
    }
  }
}

extension KeyedEncoding {
  func encodeNil(forKey key: Key) throws { member(key) { session.emitter.null() } }
  func encode(_ value: Bool, forKey key: Key) throws {
    try scalar(value, key) { session.emitter.boolean(value) }
  }
  func encode(_ value: String, forKey key: Key) throws {
    try scalar(value, key) { session.string(value) }
  }
  func encode(_ value: Double, forKey key: Key) throws {
    try number(value, key) { session.number(value) }
  }
  func encode(_ value: Float, forKey key: Key) throws {
    try number(value, key) { session.number(value) }
  }
  func encode(_ value: Int128, forKey key: Key) throws { try integer(value, key) }
  func encode(_ value: UInt128, forKey key: Key) throws { try integer(value, key) }
  /// Implements the methods for all integer types, except two that have a default.
  @inline(__always)
  func encode(_ value: some CodableInteger, forKey key: Key) throws { try integer(value, key) }

  @inline(__always)
  private func integer(_ value: some CodableInteger, _ key: Key) throws {
    try scalar(value, key) { session.emitter.integer(value) }
  }

  @inline(__always)
  private func number<T: BinaryFloatingPoint & Encodable>(
    _ value: T, _ key: Key, _ token: () -> Void
  ) throws {
    if value.isFinite || session.options.customTypes.replaces(T.self) {
      return try scalar(value, key, token)
    }
    let text: String = try session.replacement(value, at: path.appending(key))
    member(key) { session.string(text) }
  }

  @inline(__always)
  private func scalar<T: Encodable>(_ value: T, _ key: Key, _ token: () -> Void) throws {
    if session.options.customTypes.replaces(T.self) { return try encode(value, forKey: key) }
    member(key, token)
  }

  /// Writes a member whose value is one token.
  @inline(__always)
  private func member(_ key: Key, _ token: () -> Void) { session.add(name(of: key), to: id, token) }
}
