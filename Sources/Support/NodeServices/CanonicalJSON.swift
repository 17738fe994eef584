import FastJSON
import Platform

/// One spelling for all JSON texts of one meaning, so that two texts can be compared.
///
/// The meaning is what Maelstrom's Clojure makes of a text, since it compares values there: objects
/// have no order, and of equal names the last counts; strings are equal if their characters are,
/// whatever escapes they are written with; integers are equal if their digits are, other numbers
/// if they are the same `Double`, and 5 is not 5.0. `true` is not 1.
///
/// The spelling is JSON itself, and nearly the shortest of all such texts: no spaces, no escapes but where a
/// character cannot stand without one, members in the order of their names, and a `Double` as Swift
/// describes it.
package enum CanonicalJSON {
  /// Whether a value is surely spelled so already, as most are: an integer that is not negative, or a
  /// string without escapes.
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

  /// The spelling of a text; `nil` when it is no JSON, or nested deeper than a scanner reads.
  ///
  /// - Complexity: O(n log n); recurses as deep as the text is nested, at most 1,024 levels.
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
      // Zero is equal to minus zero. All that is too large for a `Double` is equal, and has no digits of
      // its own.
      let value = (Double(number) ?? 0) + 0
      return value.isFinite ? "\(value)" : value < 0 ? "-1e999" : "1e999"
    }
    return number == "-0" ? "0" : number
  }
}
