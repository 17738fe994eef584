import FastJSON

/// The unkeyed decoding container for an array.
///
/// As in Foundation, a failed decode does not advance the container, so a type can catch the error and decode
/// the element as something else.
struct UnkeyedDecoding: UnkeyedDecodingContainer {
  var session: DecodingSession { @inline(__always) _read { yield path.session } }
  private let path: DecodingPath
  /// The entry of the next element.
  private var next: UInt32
  /// The entry after the array.
  private let end: UInt32
  /// The array's entry.
  private let array: UInt32
  private(set) var currentIndex = 0

  /// Creates a container for the array at a decoder's position.
  init(_ decoder: ValueDecoder) {
    path = decoder.path.arrayPath
    next = decoder.index + 1
    array = decoder.index
    end = decoder.session[array].next
  }

  var codingPath: [any CodingKey] { session.keys(of: path) }
  var count: Int? { session[array].count }
  var isAtEnd: Bool { next >= end }

  mutating func decodeNil() throws -> Bool {
    let index = try element(Never.self)
    guard session[index].kind == .null else { return false }
    advance()
    return true
  }

  mutating func decode<Value: Decodable>(_ type: Value.Type) throws -> Value {
    let index = try element(type)
    let value = try session.decode(type, at: index, path: elementPath)
    advance()
    return value
  }

  mutating func decode(_ type: Bool.Type) throws -> Bool { try read(type, session.boolean) }
  mutating func decode(_ type: String.Type) throws -> String { try read(type, session.string) }
  mutating func decode(_ type: Double.Type) throws -> Double { try read(type, session.double) }
  mutating func decode(_ type: Float.Type) throws -> Float { try read(type, session.float) }
  mutating func decode(_ type: Int128.Type) throws -> Int128 { try integer(type) }
  mutating func decode(_ type: UInt128.Type) throws -> UInt128 { try integer(type) }
  /// Implements the methods for all integer types, except two that have a default.
  mutating func decode<T: CodableInteger>(_: T.Type) throws -> T { try integer(T.self) }

  mutating func decodeIfPresent<Value: Decodable>(_ type: Value.Type) throws -> Value? {
    hasValue() ? try decode(type) : nil
  }

  // Foundation leaves the 128-bit integers to the standard library, which stops at the end.
  mutating func decodeIfPresent(_: Bool.Type) throws -> Bool? { try optional(session.boolean) }
  mutating func decodeIfPresent(_: String.Type) throws -> String? { try optional(session.string) }
  mutating func decodeIfPresent(_: Double.Type) throws -> Double? { try optional(session.double) }
  mutating func decodeIfPresent(_: Float.Type) throws -> Float? { try optional(session.float) }
  mutating func decodeIfPresent(_: Int.Type) throws -> Int? { try optional() }
  mutating func decodeIfPresent(_: Int8.Type) throws -> Int8? { try optional() }
  mutating func decodeIfPresent(_: Int16.Type) throws -> Int16? { try optional() }
  mutating func decodeIfPresent(_: Int32.Type) throws -> Int32? { try optional() }
  mutating func decodeIfPresent(_: Int64.Type) throws -> Int64? { try optional() }
  mutating func decodeIfPresent(_: UInt.Type) throws -> UInt? { try optional() }
  mutating func decodeIfPresent(_: UInt8.Type) throws -> UInt8? { try optional() }
  mutating func decodeIfPresent(_: UInt16.Type) throws -> UInt16? { try optional() }
  mutating func decodeIfPresent(_: UInt32.Type) throws -> UInt32? { try optional() }
  mutating func decodeIfPresent(_: UInt64.Type) throws -> UInt64? { try optional() }

  mutating func nestedContainer<NestedKey: CodingKey>(
    keyedBy type: NestedKey.Type
  ) throws -> KeyedDecodingContainer<NestedKey> {
    let container = try decoder(KeyedDecodingContainer<NestedKey>.self).container(keyedBy: type)
    advance()
    return container
  }

  mutating func nestedUnkeyedContainer() throws -> any UnkeyedDecodingContainer {
    let container = try decoder((any UnkeyedDecodingContainer).self).unkeyedContainer()
    advance()
    return container
  }

  mutating func superDecoder() throws -> any Decoder {
    let decoder = try decoder((any Decoder).self)
    advance()
    return decoder
  }

  // MARK: Elements

  private var elementPath: DecodingPath { path.appending(index: currentIndex) }

  /// Skips null or the end of the array, and returns whether a value is next instead.
  ///
  /// As in Foundation, `currentIndex` advances even at the end.
  private mutating func hasValue() -> Bool {
    if isAtEnd {
      currentIndex += 1
    } else if session[next].kind == .null {
      advance()
    } else {
      return true
    }
    return false
  }

  /// Returns the entry of the next element, or throws at the end of the array.
  @inline(__always)
  private func element(_ type: any Any.Type) throws -> UInt32 {
    guard next < end else { throw atEnd(expecting: type) }
    return next
  }

  private mutating func advance() {
    next = session[next].next
    currentIndex += 1
  }

  private func decoder(_ type: any Any.Type) throws -> ValueDecoder {
    ValueDecoder(path: elementPath, index: try element(type))
  }

  @inline(__always)
  private mutating func integer<T: CodableInteger>(_ type: T.Type) throws -> T {
    try read(type) { [session] (index) throws(Mismatch) in try session.integer(type, at: index) }
  }

  private mutating func optional<T: Decodable>(_ body: Read<T>) throws -> T? {
    hasValue() ? try read(T.self, body) : nil
  }

  private mutating func optional<T: CodableInteger>() throws -> T? {
    hasValue() ? try integer(T.self) : nil
  }

  /// Reads the next element, and converts a `Mismatch` into a `DecodingError`.
  @inline(__always)
  private mutating func read<T: Decodable>(_ type: T.Type, _ body: Read<T>) throws -> T {
    if session.customTypes.replaces(type) { return try decode(type) }
    let index = try element(type)
    do throws(Mismatch) {
      let value = try body(index)
      advance()
      return value
    } catch {
      throw session.error(error, at: index, expecting: type, path: session.keys(of: elementPath))
    }
  }

  @inline(never)
  private func atEnd(expecting type: any Any.Type) -> DecodingError {
    let last = session[array].slice.end - 1
    return .valueNotFound(
      type,
      DecodingError.Context(
        codingPath: session.keys(of: elementPath),
        debugDescription: "expected \(ExpectedType(type).name), but the array ends at byte \(last)",
        underlyingError: InvalidValue(offset: last)))
  }
}
