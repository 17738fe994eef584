import FastJSON

/// The keyed decoding container for an object.
struct KeyedDecoding<Key: CodingKey>: KeyedDecodingContainerProtocol {
  var session: DecodingSession { @inline(__always) _read { yield path.session } }
  let path: DecodingPath
  /// The object's entry.
  let object: UInt32

  var codingPath: [any CodingKey] { session.keys(of: path) }

  var allKeys: [Key] {
    var keys: [Key] = []
    keys.reserveCapacity(session[object].count)
    for name in session.names(of: object) {
      if let key = Key(stringValue: name) { keys.append(key) }
    }
    return keys
  }

  func contains(_ key: Key) -> Bool { index(of: key) != nil }

  func decodeNil(forKey key: Key) throws -> Bool {
    session[try existing(key)].kind == .null
  }

  func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
    try session.decode(type, at: try existing(key), path: path.appending(key))
  }

  func decodeIfPresent<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value? {
    guard let index = present(key) else { return nil }
    return try session.decode(type, at: index, path: path.appending(key))
  }

  // MARK: Containers

  func nestedContainer<NestedKey: CodingKey>(
    keyedBy type: NestedKey.Type, forKey key: Key
  ) throws -> KeyedDecodingContainer<NestedKey> {
    try decoder(at: try existing(key), key).container(keyedBy: type)
  }

  func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
    try decoder(at: try existing(key), key).unkeyedContainer()
  }

  /// Returns a decoder for the member `super`, or for null if there is none.
  func superDecoder() throws -> any Decoder {
    let key = PlainKey.superclass
    return decoder(at: session.member(key.stringValue, of: object) ?? session.missingEntry, key)
  }

  func superDecoder(forKey key: Key) throws -> any Decoder {
    decoder(at: index(of: key) ?? session.missingEntry, key)
  }

  private func decoder(at index: UInt32, _ key: some CodingKey) -> ValueDecoder {
    ValueDecoder(path: path.appending(key), index: index)
  }

  // MARK: Members

  /// The value of a member, or nil if the object has none.
  @inline(__always)
  func index(of key: Key) -> UInt32? { session.member(key.stringValue, of: object) }

  /// Returns the entry of a required member's value, or throws `keyNotFound`.
  @inline(__always)
  func existing(_ key: Key) throws -> UInt32 {
    guard let index = index(of: key) else {
      throw session.missing(key, in: object, path: codingPath)
    }
    return index
  }

  /// The value of a member, or nil if the object has none or it is null.
  @inline(__always)
  func present(_ key: Key) -> UInt32? {
    guard let index = index(of: key), session[index].kind != .null else { return nil }
    return index
  }

  /// The error for the value of a member.
  @inline(never)
  func error(
    _ mismatch: Mismatch, at index: UInt32, expecting type: any Any.Type, _ key: Key
  ) -> any Error {
    var keys: [any CodingKey] = codingPath
    keys.append(key)
    return session.error(mismatch, at: index, expecting: type, path: keys)
  }
}
