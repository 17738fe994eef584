import FastJSON

/// The keyed encoding container for an object.
struct KeyedEncoding<Key: CodingKey>: KeyedEncodingContainerProtocol {
  let session: EncodingSession
  /// The end of the coding path that is not on the key stack.
  let node: PathNode
  let handle: EncodingHandle

  var codingPath: [any CodingKey] {
    session.path.path(depth: session.record(of: handle).pathDepth, node: node)
  }

  mutating func encode<Value: Encodable>(_ value: Value, forKey key: Key) throws {
    let name = name(of: key)
    guard session.current == handle || session.enter(handle) else {
      return try session.writeLate(handle) {
        session.name(name)
        try session.encode(value, key: key, node: node)
      }
    }
    let mark = session.mark
    session.beginMember(name)
    do {
      try session.encode(value, key: key, node: node)
    } catch {
      session.rollBack(to: mark, from: handle)
      throw error
    }
  }

  // MARK: Containers

  mutating func nestedContainer<NestedKey: CodingKey>(
    keyedBy type: NestedKey.Type, forKey key: Key
  ) -> KeyedEncodingContainer<NestedKey> {
    value(forKey: key).container(keyedBy: type)
  }

  mutating func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
    value(forKey: key).unkeyedContainer()
  }

  mutating func superEncoder() -> any Encoder {
    value(named: PlainKey.superclass.stringValue, PlainKey.superclass)
  }

  mutating func superEncoder(forKey key: Key) -> any Encoder { value(forKey: key) }

  private func value(forKey key: Key) -> ValueEncoder { value(named: name(of: key), key) }

  /// An encoder for a member's value, to be used at any time; the same one for the same name.
  private func value(named name: String, _ key: any CodingKey) -> ValueEncoder {
    let node = session.path.addNode(after: node, key)
    let isCurrent = session.current == handle || session.enter(handle)
    if let existing = session.nestedValue(name, in: handle) {
      return ValueEncoder(session: session, node: node, handle: existing)
    }
    var value = handle
    if isCurrent {
      session.beginMember(name)
      value = session.beginValue(named: name, in: handle)
    } else {
      session.writeLate(handle) {
        session.name(name)
        value = session.beginValue(named: name, in: handle)
      }
    }
    return ValueEncoder(session: session, node: node, handle: value)
  }

  // MARK: Members

  /// Returns the member name for a key, after key conversion.
  @inline(__always)
  func name(of key: Key) -> String {
    let name = key.stringValue
    guard !session.options.keyEncodingStrategy.isDefault else { return name }
    return converted(key)
  }

  @inline(never)
  private func converted(_ key: Key) -> String {
    guard !session.record(of: handle).preservesNames else { return key.stringValue }
    switch session.options.keyEncodingStrategy {
    case .useDefaultKeys: return key.stringValue
    case .convertToSnakeCase: return session.snakeCased(key.stringValue)
    case .custom(let convert): return convert(codingPath + [key]).stringValue
    }
  }

  /// Writes a member whose value is one token.
  @inline(__always)
  func member(_ key: Key, _ write: () -> Void) {
    let name = name(of: key)
    if session.current == handle || session.enter(handle) {
      session.beginMember(name)
      write()
    } else {
      session.writeLate(handle) {
        session.name(name)
        write()
      }
    }
  }
}

extension KeyedEncoding {
  mutating func encodeNil(forKey key: Key) throws { member(key) { session.emitter.null() } }
  mutating func encode(_ value: Bool, forKey key: Key) throws {
    member(key) { session.emitter.boolean(value) }
  }
  mutating func encode(_ value: String, forKey key: Key) throws {
    member(key) { session.string(value) }
  }
  mutating func encode(_ value: Double, forKey key: Key) throws {
    let replacement = try session.replacement(value) { codingPath + [key] }
    member(key) { session.number(value, or: replacement) }
  }
  mutating func encode(_ value: Float, forKey key: Key) throws {
    let replacement = try session.replacement(value) { codingPath + [key] }
    member(key) { session.number(value, or: replacement) }
  }
  mutating func encode(_ value: Int, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: Int8, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: Int16, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: Int32, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: Int64, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: Int128, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: UInt, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: UInt8, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: UInt16, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: UInt32, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: UInt64, forKey key: Key) throws { integer(value, key) }
  mutating func encode(_ value: UInt128, forKey key: Key) throws { integer(value, key) }

  @inline(__always)
  private func integer(_ value: some FixedWidthInteger, _ key: Key) {
    member(key) { session.emitter.integer(value) }
  }
}
