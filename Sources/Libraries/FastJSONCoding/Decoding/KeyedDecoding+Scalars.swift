// Synthesized code calls one of these for each scalar, which then needs no decoder of its own.

extension KeyedDecoding {
  func decode(_: Bool.Type, forKey key: Key) throws -> Bool { try read(key, session.boolean) }
  func decode(_: String.Type, forKey key: Key) throws -> String { try read(key, session.string) }
  func decode(_: Double.Type, forKey key: Key) throws -> Double { try read(key, session.double) }
  func decode(_: Float.Type, forKey key: Key) throws -> Float { try read(key, session.float) }
  func decode(_: Int128.Type, forKey key: Key) throws -> Int128 { try integer(existing(key), key) }
  func decode(_: UInt128.Type, forKey key: Key) throws -> UInt128 {
    try integer(existing(key), key)
  }

  func decodeIfPresent(_: Bool.Type, forKey key: Key) throws -> Bool? {
    try present(key).map { try read($0, key, session.boolean) }
  }
  func decodeIfPresent(_: String.Type, forKey key: Key) throws -> String? {
    try present(key).map { try read($0, key, session.string) }
  }
  func decodeIfPresent(_: Double.Type, forKey key: Key) throws -> Double? {
    try present(key).map { try read($0, key, session.double) }
  }
  func decodeIfPresent(_: Float.Type, forKey key: Key) throws -> Float? {
    try present(key).map { try read($0, key, session.float) }
  }
  func decodeIfPresent(_: Int.Type, forKey key: Key) throws -> Int? { try optional(key) }
  func decodeIfPresent(_: Int8.Type, forKey key: Key) throws -> Int8? { try optional(key) }
  func decodeIfPresent(_: Int16.Type, forKey key: Key) throws -> Int16? { try optional(key) }
  func decodeIfPresent(_: Int32.Type, forKey key: Key) throws -> Int32? { try optional(key) }
  func decodeIfPresent(_: Int64.Type, forKey key: Key) throws -> Int64? { try optional(key) }
  func decodeIfPresent(_: Int128.Type, forKey key: Key) throws -> Int128? { try optional(key) }
  func decodeIfPresent(_: UInt.Type, forKey key: Key) throws -> UInt? { try optional(key) }
  func decodeIfPresent(_: UInt8.Type, forKey key: Key) throws -> UInt8? { try optional(key) }
  func decodeIfPresent(_: UInt16.Type, forKey key: Key) throws -> UInt16? { try optional(key) }
  func decodeIfPresent(_: UInt32.Type, forKey key: Key) throws -> UInt32? { try optional(key) }
  func decodeIfPresent(_: UInt64.Type, forKey key: Key) throws -> UInt64? { try optional(key) }
  func decodeIfPresent(_: UInt128.Type, forKey key: Key) throws -> UInt128? { try optional(key) }

  /// Implements the methods for all integer types, except two that have a default.
  @inline(__always)
  func decode<T: CodableInteger>(_: T.Type, forKey key: Key) throws -> T {
    try integer(existing(key), key)
  }

  @inline(__always)
  private func optional<T: CodableInteger>(_ key: Key) throws -> T? {
    try present(key).map { try integer($0, key) }
  }

  @inline(__always)
  private func integer<T: CodableInteger>(_ index: UInt32, _ key: Key) throws -> T {
    try read(index, key) { (index) throws(Mismatch) in try session.integer(T.self, at: index) }
  }

  @inline(__always)
  private func read<T: Decodable>(_ key: Key, _ body: Read<T>) throws -> T {
    try read(existing(key), key, body)
  }

  /// Reads the value at `index`, and converts a `Mismatch` into a `DecodingError`.
  @inline(__always)
  private func read<T: Decodable>(_ index: UInt32, _ key: Key, _ body: Read<T>) throws -> T {
    if session.customTypes.replaces(T.self) { return try decode(T.self, forKey: key) }
    do throws(Mismatch) {
      return try body(index)
    } catch {
      throw self.error(error, at: index, expecting: T.self, key)
    }
  }
}
