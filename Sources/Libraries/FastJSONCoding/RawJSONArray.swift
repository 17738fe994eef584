import FastJSON

/// An append-only array of JSON values, stored in encoded form.
///
/// Use it for a long list that is sent often: appending a value copies only its bytes, and encoding the array
/// copies them in bulk, regardless of the number of values.
public struct RawJSONArray: Sendable {
  /// The encoded array without its closing bracket.
  private var text: [UInt8] = [UInt8(ascii: "[")]
  /// The number of values in the array.
  public private(set) var count = 0

  /// Creates an empty array.
  public init() {}

  /// Adds a value at the end.
  ///
  /// - Complexity: O(n) in its bytes, amortized.
  public mutating func append(_ value: RawJSON) {
    if count > 0 { text.append(UInt8(ascii: ",")) }
    text += value.bytes
    count += 1
  }

  /// The whole array as one `RawJSON` value.
  ///
  /// - Complexity: O(n) in the bytes.
  public var value: RawJSON { RawJSON(checked: text + [UInt8(ascii: "]")]) }

  /// The length of the encoded array in bytes.
  public var byteCount: Int { text.count + 1 }

  /// The encoded array without its closing bracket.
  package var openText: [UInt8] { text }
}

extension RawJSONArray: Codable {
  /// Decodes an array, preserving its values byte for byte if the decoder is this module's.
  public init(from decoder: any Decoder) throws {
    self.init()
    for value in try [RawJSON](from: decoder) { append(value) }
  }

  /// Encodes the array, its values byte for byte if the encoder is this module's.
  public func encode(to encoder: any Encoder) throws {
    try value.encode(to: encoder)
  }
}
