// Support for `RawJSON` with other coders, which have no access to raw bytes.

import FastJSON

extension JSONEmitter {
  /// Emits the value at a decoder's position.
  ///
  /// A decoder does not expose the kind of its value, so each kind is tried in turn. Integers of up to 64
  /// bits are exact; other numbers are converted through `Double`.
  mutating func value(from decoder: any Decoder) throws {
    if let object = try? decoder.container(keyedBy: PlainKey.self) {
      beginObject()
      for key in object.allKeys {
        name(key.stringValue)
        try value(from: object.superDecoder(forKey: key))
      }
      endObject()
    } else if var array = try? decoder.unkeyedContainer() {
      beginArray()
      while !array.isAtEnd { try value(from: array.superDecoder()) }
      endArray()
    } else {
      try single(from: decoder.singleValueContainer())
    }
  }

  private mutating func single(from container: any SingleValueDecodingContainer) throws {
    if container.decodeNil() {
      null()
    } else if let value = try? container.decode(Bool.self) {
      boolean(value)
    } else if let value = try? container.decode(Int64.self) {
      integer(value)
    } else if let value = try? container.decode(UInt64.self) {
      integer(value)
    } else if let value = try? container.decode(Double.self), value.isFinite {
      double(value)
    } else {
      string(try container.decode(String.self))
    }
  }
}

/// A wrapper that replays a decoded JSON value into an encoder of another module.
struct ForeignValue: Codable {
  private let decoder: any Decoder

  init(from decoder: any Decoder) throws {
    self.decoder = decoder
  }

  func encode(to encoder: any Encoder) throws {
    if let object = try? decoder.container(keyedBy: PlainKey.self) {
      var container = encoder.container(keyedBy: PlainKey.self)
      for key in object.allKeys {
        try container.encode(object.decode(ForeignValue.self, forKey: key), forKey: key)
      }
    } else if var array = try? decoder.unkeyedContainer() {
      var container = encoder.unkeyedContainer()
      while !array.isAtEnd { try container.encode(array.decode(ForeignValue.self)) }
    } else {
      try encodeScalar(to: encoder)
    }
  }

  private func encodeScalar(to encoder: any Encoder) throws {
    let value = try decoder.singleValueContainer()
    var container = encoder.singleValueContainer()
    if value.decodeNil() {
      try container.encodeNil()
    } else if let boolean = try? value.decode(Bool.self) {
      try container.encode(boolean)
    } else if let integer = try? value.decode(Int64.self) {
      try container.encode(integer)
    } else if let integer = try? value.decode(UInt64.self) {
      try container.encode(integer)
    } else if let number = try? value.decode(Double.self) {
      try container.encode(number)
    } else {
      try container.encode(value.decode(String.self))
    }
  }
}
