// Calls of the overloads for each scalar type. Generic code would reach only the generic methods.

extension ScalarType {
  static func string(_ variant: Int) -> String {
    ["", "a", "a/b", "\"\\\n\u{1}", "é😀", "{", "a string that is stored out of line"][variant % 7]
  }

  static func double(_ variant: Int) -> Double {
    [0, -0.0, 1, 0.1, -2.5e-7, 1e16, 1e300, .nan, -.infinity][variant % 9]
  }

  private static func integer<T: FixedWidthInteger>(_ variant: Int) -> T {
    variant % 5 == 1 ? .min : variant % 5 == 2 ? .max : T(truncatingIfNeeded: variant)
  }

  func encode(_ variant: Int, in single: inout any SingleValueEncodingContainer) throws {
    switch self {
    case .bool: try single.encode(variant.isMultiple(of: 2))
    case .string: try single.encode(Self.string(variant))
    case .double: try single.encode(Self.double(variant))
    case .float: try single.encode(Float(Self.double(variant)))
    case .int: try single.encode(Self.integer(variant) as Int)
    case .int8: try single.encode(Self.integer(variant) as Int8)
    case .int16: try single.encode(Self.integer(variant) as Int16)
    case .int32: try single.encode(Self.integer(variant) as Int32)
    case .int64: try single.encode(Self.integer(variant) as Int64)
    case .int128: try single.encode(Self.integer(variant) as Int128)
    case .uint: try single.encode(Self.integer(variant) as UInt)
    case .uint8: try single.encode(Self.integer(variant) as UInt8)
    case .uint16: try single.encode(Self.integer(variant) as UInt16)
    case .uint32: try single.encode(Self.integer(variant) as UInt32)
    case .uint64: try single.encode(Self.integer(variant) as UInt64)
    case .uint128: try single.encode(Self.integer(variant) as UInt128)
    }
  }

  func encode(_ variant: Int, in array: inout any UnkeyedEncodingContainer) throws {
    switch self {
    case .bool: try array.encode(variant.isMultiple(of: 2))
    case .string: try array.encode(Self.string(variant))
    case .double: try array.encode(Self.double(variant))
    case .float: try array.encode(Float(Self.double(variant)))
    case .int: try array.encode(Self.integer(variant) as Int)
    case .int8: try array.encode(Self.integer(variant) as Int8)
    case .int16: try array.encode(Self.integer(variant) as Int16)
    case .int32: try array.encode(Self.integer(variant) as Int32)
    case .int64: try array.encode(Self.integer(variant) as Int64)
    case .int128: try array.encode(Self.integer(variant) as Int128)
    case .uint: try array.encode(Self.integer(variant) as UInt)
    case .uint8: try array.encode(Self.integer(variant) as UInt8)
    case .uint16: try array.encode(Self.integer(variant) as UInt16)
    case .uint32: try array.encode(Self.integer(variant) as UInt32)
    case .uint64: try array.encode(Self.integer(variant) as UInt64)
    case .uint128: try array.encode(Self.integer(variant) as UInt128)
    }
  }

  func encode(
    _ variant: Int, in object: inout KeyedEncodingContainer<ProgramKey>, _ key: ProgramKey
  ) throws {
    switch self {
    case .bool: try object.encode(variant.isMultiple(of: 2), forKey: key)
    case .string: try object.encode(Self.string(variant), forKey: key)
    case .double: try object.encode(Self.double(variant), forKey: key)
    case .float: try object.encode(Float(Self.double(variant)), forKey: key)
    case .int: try object.encode(Self.integer(variant) as Int, forKey: key)
    case .int8: try object.encode(Self.integer(variant) as Int8, forKey: key)
    case .int16: try object.encode(Self.integer(variant) as Int16, forKey: key)
    case .int32: try object.encode(Self.integer(variant) as Int32, forKey: key)
    case .int64: try object.encode(Self.integer(variant) as Int64, forKey: key)
    case .int128: try object.encode(Self.integer(variant) as Int128, forKey: key)
    case .uint: try object.encode(Self.integer(variant) as UInt, forKey: key)
    case .uint8: try object.encode(Self.integer(variant) as UInt8, forKey: key)
    case .uint16: try object.encode(Self.integer(variant) as UInt16, forKey: key)
    case .uint32: try object.encode(Self.integer(variant) as UInt32, forKey: key)
    case .uint64: try object.encode(Self.integer(variant) as UInt64, forKey: key)
    case .uint128: try object.encode(Self.integer(variant) as UInt128, forKey: key)
    }
  }

  func decode(from single: any SingleValueDecodingContainer) throws -> any LosslessStringConvertible
  {
    switch self {
    case .bool: try single.decode(Bool.self)
    case .string: try single.decode(String.self)
    case .double: try single.decode(Double.self)
    case .float: try single.decode(Float.self)
    case .int: try single.decode(Int.self)
    case .int8: try single.decode(Int8.self)
    case .int16: try single.decode(Int16.self)
    case .int32: try single.decode(Int32.self)
    case .int64: try single.decode(Int64.self)
    case .int128: try single.decode(Int128.self)
    case .uint: try single.decode(UInt.self)
    case .uint8: try single.decode(UInt8.self)
    case .uint16: try single.decode(UInt16.self)
    case .uint32: try single.decode(UInt32.self)
    case .uint64: try single.decode(UInt64.self)
    case .uint128: try single.decode(UInt128.self)
    }
  }

  func decode(from array: inout any UnkeyedDecodingContainer) throws
    -> any LosslessStringConvertible
  {
    switch self {
    case .bool: try array.decode(Bool.self)
    case .string: try array.decode(String.self)
    case .double: try array.decode(Double.self)
    case .float: try array.decode(Float.self)
    case .int: try array.decode(Int.self)
    case .int8: try array.decode(Int8.self)
    case .int16: try array.decode(Int16.self)
    case .int32: try array.decode(Int32.self)
    case .int64: try array.decode(Int64.self)
    case .int128: try array.decode(Int128.self)
    case .uint: try array.decode(UInt.self)
    case .uint8: try array.decode(UInt8.self)
    case .uint16: try array.decode(UInt16.self)
    case .uint32: try array.decode(UInt32.self)
    case .uint64: try array.decode(UInt64.self)
    case .uint128: try array.decode(UInt128.self)
    }
  }

  func decodeIfPresent(from array: inout any UnkeyedDecodingContainer) throws -> (
    any LosslessStringConvertible
  )? {
    switch self {
    case .bool: try array.decodeIfPresent(Bool.self)
    case .string: try array.decodeIfPresent(String.self)
    case .double: try array.decodeIfPresent(Double.self)
    case .float: try array.decodeIfPresent(Float.self)
    case .int: try array.decodeIfPresent(Int.self)
    case .int8: try array.decodeIfPresent(Int8.self)
    case .int16: try array.decodeIfPresent(Int16.self)
    case .int32: try array.decodeIfPresent(Int32.self)
    case .int64: try array.decodeIfPresent(Int64.self)
    case .int128: try array.decodeIfPresent(Int128.self)
    case .uint: try array.decodeIfPresent(UInt.self)
    case .uint8: try array.decodeIfPresent(UInt8.self)
    case .uint16: try array.decodeIfPresent(UInt16.self)
    case .uint32: try array.decodeIfPresent(UInt32.self)
    case .uint64: try array.decodeIfPresent(UInt64.self)
    case .uint128: try array.decodeIfPresent(UInt128.self)
    }
  }

  func decode(from object: KeyedDecodingContainer<ProgramKey>, _ key: ProgramKey) throws
    -> any LosslessStringConvertible
  {
    switch self {
    case .bool: try object.decode(Bool.self, forKey: key)
    case .string: try object.decode(String.self, forKey: key)
    case .double: try object.decode(Double.self, forKey: key)
    case .float: try object.decode(Float.self, forKey: key)
    case .int: try object.decode(Int.self, forKey: key)
    case .int8: try object.decode(Int8.self, forKey: key)
    case .int16: try object.decode(Int16.self, forKey: key)
    case .int32: try object.decode(Int32.self, forKey: key)
    case .int64: try object.decode(Int64.self, forKey: key)
    case .int128: try object.decode(Int128.self, forKey: key)
    case .uint: try object.decode(UInt.self, forKey: key)
    case .uint8: try object.decode(UInt8.self, forKey: key)
    case .uint16: try object.decode(UInt16.self, forKey: key)
    case .uint32: try object.decode(UInt32.self, forKey: key)
    case .uint64: try object.decode(UInt64.self, forKey: key)
    case .uint128: try object.decode(UInt128.self, forKey: key)
    }
  }

  func decodeIfPresent(from object: KeyedDecodingContainer<ProgramKey>, _ key: ProgramKey) throws
    -> (any LosslessStringConvertible)?
  {
    switch self {
    case .bool: try object.decodeIfPresent(Bool.self, forKey: key)
    case .string: try object.decodeIfPresent(String.self, forKey: key)
    case .double: try object.decodeIfPresent(Double.self, forKey: key)
    case .float: try object.decodeIfPresent(Float.self, forKey: key)
    case .int: try object.decodeIfPresent(Int.self, forKey: key)
    case .int8: try object.decodeIfPresent(Int8.self, forKey: key)
    case .int16: try object.decodeIfPresent(Int16.self, forKey: key)
    case .int32: try object.decodeIfPresent(Int32.self, forKey: key)
    case .int64: try object.decodeIfPresent(Int64.self, forKey: key)
    case .int128: try object.decodeIfPresent(Int128.self, forKey: key)
    case .uint: try object.decodeIfPresent(UInt.self, forKey: key)
    case .uint8: try object.decodeIfPresent(UInt8.self, forKey: key)
    case .uint16: try object.decodeIfPresent(UInt16.self, forKey: key)
    case .uint32: try object.decodeIfPresent(UInt32.self, forKey: key)
    case .uint64: try object.decodeIfPresent(UInt64.self, forKey: key)
    case .uint128: try object.decodeIfPresent(UInt128.self, forKey: key)
    }
  }
}
