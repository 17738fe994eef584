import FastJSON

/// Any JSON value, stored as its original bytes.
///
/// Use it for a field that holds any value, such as a payload that is forwarded or decoded later. This
/// module's coders preserve the value byte for byte (`1.0` stays `1.0`) unless the encoder indents or sorts,
/// and no number is too large. Other coders decode and encode the value in their own way.
///
///     struct Send: Codable {
///       let key: String
///       let msg: RawJSON
///     }
///
/// Two values are equal if their bytes are.
public struct RawJSON: Hashable, Sendable {
  /// The validated bytes of one value, without surrounding whitespace.
  public let bytes: [UInt8]

  /// The JSON value `null`.
  public static let null = RawJSON(checked: Array("null".utf8))

  /// Wraps bytes that a scanner has checked to be one value without whitespace around it.
  package init(checked bytes: [UInt8]) { self.bytes = bytes }

  /// Validates a UTF-8 document and stores its value without surrounding whitespace.
  ///
  /// - Throws: the first syntax error.
  /// - Complexity: O(n) in the bytes.
  public init(_ text: [UInt8]) throws(JSONError) {
    self.bytes = try RawJSON(text.span).bytes
  }

  /// Validates a borrowed UTF-8 document and copies its value without surrounding whitespace.
  ///
  /// - Throws: the first syntax error.
  /// - Complexity: O(n) in the bytes.
  public init(_ text: Span<UInt8>) throws(JSONError) {
    let read = text.withBytes { text in
      Result { () throws(JSONError) -> [UInt8] in
        var scanner = JSONScanner(text)
        let slice = try scanner.value()
        try scanner.end()
        return [UInt8](copying: text.extracting(slice))
      }
    }
    bytes = try read.get()
  }

  /// Decodes the value as a type.
  ///
  /// - Throws: `DecodingError`; positions in it are counted from the beginning of the value.
  public func decode<Value: Decodable>(
    _ type: Value.Type, by decoder: FastJSONDecoder = FastJSONDecoder()
  ) throws -> Value {
    try decoder.decode(type, from: bytes)
  }

  /// Encodes a value: `try RawJSON(encoding: 3)`.
  ///
  /// - Throws: `EncodingError`.
  public init(
    encoding value: some Encodable, by encoder: FastJSONEncoder = FastJSONEncoder()
  ) throws {
    bytes = try encoder.encode(value)
  }
}

extension RawJSON: CustomStringConvertible {
  /// The JSON text of this value.
  public var description: String { String(decoding: bytes, as: UTF8.self) }
}

extension RawJSON: Codable {
  /// Copies the value's bytes from this module's decoder, or rebuilds the value from any other decoder.
  public init(from decoder: any Decoder) throws {
    if let decoder = decoder as? ValueDecoder {
      self.init(checked: decoder.session.raw(at: decoder.index).bytes)
    } else {
      try self.init(encoding: TranscodedValue(decoder: decoder))
    }
  }

  /// Writes the bytes verbatim to this module's encoder, or encodes the parsed value with any other encoder.
  public func encode(to encoder: any Encoder) throws {
    if let encoder = encoder as? ValueEncoder, encoder.encode(verbatim: self) { return }
    try TranscodedValue(decoder: FastJSONDecoder().decoder(for: bytes)).encode(to: encoder)
  }
}
