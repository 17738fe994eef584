import FastJSON
import MKPlatform

/// A canonical form of JSON, in which equal values have identical bytes.
///
/// Equality follows Maelstrom, which compares the parsed Clojure values. Objects are unordered, and the last
/// of duplicate names wins. Strings are compared by their characters, regardless of escapes. Integers are
/// compared by their digits and other numbers as `Double`, so 5 does not equal 5.0. `true` does not equal 1.
///
/// The canonical form is itself JSON, and close to minimal: it has no whitespace and only the required
/// escapes, members are sorted by name, and a `Double` is written as its Swift description.
package enum CanonicalJSON {
  /// Returns whether a value is trivially canonical, as most are: a non-negative integer or a string without
  /// escapes.
  package static func isCanonical(_ text: RawSpan) -> Bool {
    guard text.byteCount > 0 else { return false }
    let isString = text.byte(at: 0) == UInt8(ascii: "\"")
    for position in 0..<text.byteCount {
      let byte = text.byte(at: position)
      guard isString ? byte != UInt8(ascii: "\\") : 0x30 <= byte && byte <= 0x39 else {
        return false
      }
    }
    return true
  }

  /// Returns the canonical form of a document, or `nil` if it is invalid or exceeds the nesting limit.
  ///
  /// - Complexity: O(n log n), with one recursive call for each level of nesting, at most 1,024.
  package static func spelling(of text: RawSpan) -> [UInt8]? {
    var scanner = JSONScanner(text)
    var spelling = JSONEmitter(capacity: text.byteCount)
    do {
      try appendValue(&scanner, to: &spelling)
      try scanner.end()
    } catch {
      return nil
    }
    return spelling.bytes.copy
  }

  private static func appendValue(
    _ scanner: inout JSONScanner, to spelling: inout JSONEmitter
  ) throws(JSONError) {
    switch try scanner.peek() {
    case .object: try appendObject(&scanner, to: &spelling)
    case .array:
      try scanner.beginArray()
      spelling.beginArray()
      while try scanner.nextElement() { try appendValue(&scanner, to: &spelling) }
      spelling.endArray()
    case .string: spelling.string(utf8: decoded(try scanner.string(), scanner).bytes)
    case .number:
      let slice = try scanner.value()
      let digits = String(decoding: scanner.bytes.extracting(slice).copy, as: UTF8.self)
      spelling.raw(Array(canonical(number: digits).utf8).bytes)
    case .boolean: spelling.boolean(try scanner.boolean())
    case .null:
      try scanner.null()
      spelling.null()
    }
  }

  private static func appendObject(
    _ scanner: inout JSONScanner, to spelling: inout JSONEmitter
  ) throws(JSONError) {
    var members: [[UInt8]: [UInt8]] = [:]
    try scanner.beginObject()
    while let string = try scanner.nextName() {
      let name = decoded(string, scanner)
      var value = JSONEmitter(capacity: 16)
      try appendValue(&scanner, to: &value)
      members[name] = value.bytes.copy
    }
    spelling.beginObject()
    for (name, value) in members.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
      spelling.name(utf8: name.bytes)
      spelling.raw(value.bytes)
    }
    spelling.endObject()
  }

  private static func decoded(
    _ string: JSONString, _ scanner: borrowing JSONScanner
  ) -> [UInt8] {
    var text: [UInt8] = []
    scanner.decode(string, into: &text)
    return text
  }

  private static func canonical(number: String) -> String {
    if number.utf8.contains(where: { ".eE".utf8.contains($0) }) {
      // Adding zero turns -0.0 into 0.0. Numbers that overflow a `Double` become infinite, so they are equal
      // if their signs are.
      let value = (Double(number) ?? 0) + 0
      return value.isFinite ? "\(value)" : value < 0 ? "-1e999" : "1e999"
    }
    return number == "-0" ? "0" : number
  }
}
