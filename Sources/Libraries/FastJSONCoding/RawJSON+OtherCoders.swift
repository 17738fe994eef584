// Support for `RawJSON` with other coders, which have no access to raw bytes, and for merging a
// raw value into a container.

/// Copies the JSON value at a decoder's position to any encoder.
///
/// A decoder does not expose the kind of its value, so each kind is tried in turn. Integers of up to 64 bits
/// are exact; other numbers are converted through `Double`.
struct TranscodedValue: Encodable {
  let decoder: any Decoder

  func encode(to encoder: any Encoder) throws {
    if let encoder = encoder as? ValueEncoder, decoder is ValueDecoder,
      encoder.encode(verbatim: try RawJSON(from: decoder))
    {
      return
    }
    if let object = try? decoder.container(keyedBy: PlainKey.self) {
      try encodeMembers(of: object, to: encoder)
    } else if var array = try? decoder.unkeyedContainer() {
      var container = encoder.unkeyedContainer()
      while !array.isAtEnd { try container.encode(Self(decoder: array.superDecoder())) }
    } else {
      try encodeScalar(to: encoder)
    }
  }

  private func encodeMembers(
    of object: KeyedDecodingContainer<PlainKey>, to encoder: any Encoder
  ) throws {
    func member(_ key: PlainKey) throws -> Self {
      try Self(decoder: object.superDecoder(forKey: key))
    }
    guard let encoder = encoder as? ValueEncoder else {
      var container: KeyedEncodingContainer<PlainKey> = encoder.container(keyedBy: PlainKey.self)
      for key in object.allKeys { try container.encode(member(key), forKey: key) }
      return
    }
    // The names are data, and a keyed container would convert them with the key strategy.
    let container: WriterID = encoder.session.container(.object, of: encoder.id)
    for key in object.allKeys {
      try encoder.session.add(member(key), key.stringValue, to: container) {
        encoder.path.appending(key)
      }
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
    } else if let number = try? value.decode(Double.self), number.isFinite {
      try container.encode(number)
    } else {
      try container.encode(value.decode(String.self))
    }
  }
}
