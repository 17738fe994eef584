import FastJSON
import FastJSONCoding
import NodeServices

/// A JSON value that is compared and hashed by its meaning.
///
/// Two are equal if Maelstrom takes two texts for the same value: `{"a":1,"b":2}` is `{"b":2, "a":1}`,
/// and a string is the same whatever escapes it is written with; but 5 is not 5.0. (`RawJSON` compares
/// bytes.)
///
///     var registers: [JSONIdentity: RawJSON] = [:]
///     registers[JSONIdentity(message["key"])] = message["value"]
public struct JSONIdentity: Sendable {
  /// The value, byte for byte.
  public let value: RawJSON
  /// The one spelling of all texts that mean the same.
  private let spelling: [UInt8]

  /// What a value means.
  ///
  /// - Complexity: O(n log n) in its bytes.
  public init(_ value: RawJSON) {
    self.value = value
    if CanonicalJSON.isCanonical(value.bytes.bytes) {
      spelling = value.bytes
    } else {
      // A value that is too deep for a canonical form is compared by its bytes.
      spelling = CanonicalJSON.spelling(of: value.bytes.bytes) ?? value.bytes
    }
  }
}

extension JSONIdentity: Hashable {
  /// Whether two mean the same.
  public static func == (left: JSONIdentity, right: JSONIdentity) -> Bool {
    left.spelling == right.spelling
  }

  /// Hashes the meaning.
  public func hash(into hasher: inout Hasher) { hasher.combine(spelling) }
}

extension JSONIdentity: Codable {
  /// Takes the value that stands there.
  public init(from decoder: any Decoder) throws { self.init(try RawJSON(from: decoder)) }

  /// Gives the value.
  public func encode(to encoder: any Encoder) throws { try value.encode(to: encoder) }
}
