import FastJSON
import FastJSONCoding
import MKNodeServices

/// A JSON value that is compared and hashed by its canonical form rather than its bytes.
///
/// Equality follows Maelstrom: `{"a":1,"b":2}` equals `{"b":2, "a":1}` and string escapes do not matter, but
/// 5 does not equal 5.0. (`RawJSON` compares bytes.)
///
///     var registers: [JSONIdentity: RawJSON] = [:]
///     registers[JSONIdentity(message["key"])] = message["value"]
public struct JSONIdentity: Sendable {
  /// The original JSON value, byte for byte.
  public let value: RawJSON
  /// The canonical form; see `CanonicalJSON`.
  private let canonical: [UInt8]

  /// Creates the identity of a JSON value.
  ///
  /// - Complexity: O(n log n) in the bytes of the value.
  public init(_ value: RawJSON) {
    self.value = value
    if CanonicalJSON.isCanonical(value.bytes.bytes) {
      canonical = value.bytes
    } else {
      // A value that is too deep for a canonical form is compared by its bytes.
      canonical = CanonicalJSON.spelling(of: value.bytes.bytes) ?? value.bytes
    }
  }
}

extension JSONIdentity: Hashable {
  /// Returns whether two values have the same canonical form.
  public static func == (left: JSONIdentity, right: JSONIdentity) -> Bool {
    left.canonical == right.canonical
  }

  /// Hashes the value's canonical form.
  public func hash(into hasher: inout Hasher) { hasher.combine(canonical) }
}

extension JSONIdentity: Codable {
  /// Decodes any JSON value and computes its canonical form.
  public init(from decoder: any Decoder) throws { self.init(try RawJSON(from: decoder)) }

  /// Encodes the original JSON value.
  public func encode(to encoder: any Encoder) throws { try value.encode(to: encoder) }
}
