import FastJSON

/// The encoder of one value, and its single-value container.
///
/// It fits in an existential's three-word inline buffer, so passing it to a type allocates nothing.
package struct ValueEncoder: Encoder {
  let session: EncodingSession
  /// The end of the coding path that is not on the key stack.
  let node: PathNode
  let handle: EncodingHandle

  package var codingPath: [any CodingKey] {
    session.path.path(depth: session.record(of: handle).pathDepth, node: node)
  }
  package var userInfo: [CodingUserInfoKey: Any] { session.options.userInfo }

  package func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
    begin(.object)
    return KeyedEncodingContainer(
      KeyedEncoding<Key>(session: session, node: node, handle: handle))
  }

  package func unkeyedContainer() -> any UnkeyedEncodingContainer {
    begin(.array)
    return UnkeyedEncoding(session: session, node: node, handle: handle)
  }

  package func singleValueContainer() -> any SingleValueEncodingContainer { self }

  /// Makes the value a container, if it is not one of this kind already.
  private func begin(_ kind: EncodingRecord.Kind) {
    let record = session.record(of: handle)
    guard record.kind != kind else { return }
    precondition(record.kind == .nothing, "a value has already been encoded")
    if session.enter(handle) {
      session.beginContainer(kind)
    } else {
      session.beginLateContainer(kind, handle)
    }
  }
}

extension ValueEncoder: SingleValueEncodingContainer {
  package func encode<Value: Encodable>(_ value: Value) throws {
    if session.current == handle, session.record(of: handle).kind == .nothing,
      try session.plain(value)
    {
      session.endSingle(handle)
      return
    }
    if session.preservesNames(Value.self) {
      session.records[Int(handle.index)].preservesNames = true
    }
    try session.encode(value, by: self)
  }

  package func encodeNil() throws { single { session.emitter.null() } }
  package func encode(_ value: Bool) throws { single { session.emitter.boolean(value) } }
  package func encode(_ value: String) throws { single { session.string(value) } }
  package func encode(_ value: Double) throws {
    let replacement = try session.replacement(value) { codingPath }
    single { session.number(value, or: replacement) }
  }
  package func encode(_ value: Float) throws {
    let replacement = try session.replacement(value) { codingPath }
    single { session.number(value, or: replacement) }
  }
  package func encode(_ value: Int) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: Int8) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: Int16) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: Int32) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: Int64) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: Int128) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: UInt) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: UInt8) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: UInt16) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: UInt32) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: UInt64) throws { single { session.emitter.integer(value) } }
  package func encode(_ value: UInt128) throws { single { session.emitter.integer(value) } }

  /// Writes a string that the caller guarantees to be a valid JSON number.
  package func encode(numberText: String) { numberText.withBytes { encode(raw: $0) } }

  /// Writes the bytes of a valid JSON value verbatim.
  func encode(raw bytes: RawSpan) {
    // A closure cannot capture a span.
    if session.current == handle, session.record(of: handle).kind == .nothing {
      session.emitter.raw(bytes)
      session.endSingle(handle)
    } else {
      let copy = [UInt8](copying: bytes)
      single { copy.withBytes { session.emitter.raw($0) } }
    }
  }

  /// Writes the value.
  ///
  /// - Precondition: none has been written.
  @inline(__always)
  private func single(_ write: () -> Void) {
    precondition(session.record(of: handle).kind == .nothing, "a value has already been encoded")
    if session.enter(handle) {
      write()
      session.endSingle(handle)
    } else {
      session.writeLateSingle(handle, write)
    }
  }
}
