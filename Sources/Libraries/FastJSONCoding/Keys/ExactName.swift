/// A member name as a dictionary key, compared by its bytes.
///
/// Swift compares strings by Unicode canonical equivalence, but JSON compares names by code units (RFC 8259
/// §8.3).
struct ExactName: Hashable {
  let text: String

  init(_ text: String) { self.text = text }

  static func == (first: ExactName, second: ExactName) -> Bool {
    first.text.withBytes { bytes in
      second.text.withBytes { $0.byteCount == bytes.byteCount && $0.matches(bytes, at: 0) }
    }
  }

  /// Names with equal bytes are also canonically equivalent, so the hash of the string is valid.
  func hash(into hasher: inout Hasher) { hasher.combine(text) }
}
