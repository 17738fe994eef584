// Synthesized code calls one of these for each scalar, which then needs no decoder of its own.

extension KeyedDecoding {
  func decode(_: Bool.Type, forKey key: Key) throws -> Bool { try boolean(existing(key), key) }
  func decode(_: String.Type, forKey key: Key) throws -> String { try string(existing(key), key) }
  func decode(_: Double.Type, forKey key: Key) throws -> Double { try double(existing(key), key) }
  func decode(_: Float.Type, forKey key: Key) throws -> Float { try float(existing(key), key) }
  func decode(_: Int.Type, forKey key: Key) throws -> Int { try required(key) }
  func decode(_: Int8.Type, forKey key: Key) throws -> Int8 { try required(key) }
  func decode(_: Int16.Type, forKey key: Key) throws -> Int16 { try required(key) }
  func decode(_: Int32.Type, forKey key: Key) throws -> Int32 { try required(key) }
  func decode(_: Int64.Type, forKey key: Key) throws -> Int64 { try required(key) }
  func decode(_: Int128.Type, forKey key: Key) throws -> Int128 { try required(key) }
  func decode(_: UInt.Type, forKey key: Key) throws -> UInt { try required(key) }
  func decode(_: UInt8.Type, forKey key: Key) throws -> UInt8 { try required(key) }
  func decode(_: UInt16.Type, forKey key: Key) throws -> UInt16 { try required(key) }
  func decode(_: UInt32.Type, forKey key: Key) throws -> UInt32 { try required(key) }
  func decode(_: UInt64.Type, forKey key: Key) throws -> UInt64 { try required(key) }
  func decode(_: UInt128.Type, forKey key: Key) throws -> UInt128 { try required(key) }

  func decodeIfPresent(_: Bool.Type, forKey key: Key) throws -> Bool? {
    try present(key).map { try boolean($0, key) }
  }
  func decodeIfPresent(_: String.Type, forKey key: Key) throws -> String? {
    try present(key).map { try string($0, key) }
  }
  func decodeIfPresent(_: Double.Type, forKey key: Key) throws -> Double? {
    try present(key).map { try double($0, key) }
  }
  func decodeIfPresent(_: Float.Type, forKey key: Key) throws -> Float? {
    try present(key).map { try float($0, key) }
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

  private func boolean(_ index: UInt32, _ key: Key) throws -> Bool {
    do throws(Misfit) {
      return try session.boolean(at: index)
    } catch {
      throw self.error(error, at: index, expecting: Bool.self, key)
    }
  }

  private func string(_ index: UInt32, _ key: Key) throws -> String {
    do throws(Misfit) {
      return try session.string(at: index)
    } catch {
      throw self.error(error, at: index, expecting: String.self, key)
    }
  }

  private func double(_ index: UInt32, _ key: Key) throws -> Double {
    do throws(Misfit) {
      return try session.double(at: index)
    } catch {
      throw self.error(error, at: index, expecting: Double.self, key)
    }
  }

  private func float(_ index: UInt32, _ key: Key) throws -> Float {
    do throws(Misfit) {
      return try session.float(at: index)
    } catch {
      throw self.error(error, at: index, expecting: Float.self, key)
    }
  }

  @inline(__always)
  private func required<T: FixedWidthInteger>(_ key: Key) throws -> T {
    try integer(existing(key), key)
  }

  @inline(__always)
  private func optional<T: FixedWidthInteger>(_ key: Key) throws -> T? {
    guard let index = present(key) else { return nil }
    return try integer(index, key) as T
  }

  @inline(__always)
  private func integer<T: FixedWidthInteger>(_ index: UInt32, _ key: Key) throws -> T {
    do throws(Misfit) {
      return try session.integer(T.self, at: index)
    } catch {
      throw self.error(error, at: index, expecting: T.self, key)
    }
  }
}
