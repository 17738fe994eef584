import FastJSON
import MKPlatform

/// A key or value of a service: any JSON value, stored verbatim and compared as Maelstrom compares it.
package struct ServiceValue: Hashable, Sendable {
  /// The text, byte for byte as it was sent.
  package let text: [UInt8]
  /// The canonical form; see `CanonicalJSON`.
  private let spelling: [UInt8]
  /// The FNV-1a hash of the canonical form.
  ///
  /// With it, a table of a million keys grows and probes without a cache miss for the bytes of each key.
  private let digest: UInt64

  /// The value of a member that a request omits.
  static let null = ServiceValue(text: Array("null".utf8), spelling: Array("null".utf8))

  private init(text: [UInt8], spelling: [UInt8]) {
    self.text = text
    // Most texts are canonical already, and then share their storage.
    self.spelling = spelling == text ? text : spelling
    digest = spelling.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
  }

  /// Creates a value from a JSON document, or returns `nil` if the document is invalid.
  package init?(_ text: [UInt8]) {
    let spelling = CanonicalJSON.spelling(of: text.bytes)
    guard let spelling else { return nil }
    self.init(text: text, spelling: spelling)
  }

  package static func == (left: ServiceValue, right: ServiceValue) -> Bool {
    left.digest == right.digest && left.spelling == right.spelling
  }

  package func hash(into hasher: inout Hasher) {
    hasher.combine(digest)
  }

  /// The value as Clojure's `pr-str` prints it, which is the format of values in Maelstrom's errors.
  ///
  /// Null is `nil`, arrays have no commas, and a space separates a member's name from its value.
  package var clojureText: String {
    var scanner = JSONScanner(text.bytes)
    guard let text = try? ClojureText.ofValue(&scanner) else {
      preconditionFailure("a value is valid JSON")
    }
    return text
  }

  /// The value as Clojure's `str` writes it: a string without quotes, and nothing for null.
  var plainText: String {
    if spelling == Self.null.spelling { return "" }
    var scanner = JSONScanner(text.bytes)
    return (try? scanner.string()).map { scanner.text(of: $0) } ?? clojureText
  }
}

/// Formats JSON as Clojure prints the parsed value.
enum ClojureText {
  static func ofValue(_ scanner: inout JSONScanner) throws(JSONError) -> String {
    var parts: [String] = []
    switch try scanner.peek() {
    case .object:
      try scanner.beginObject()
      while let name = try scanner.nextName() {
        parts.append(try quoted(scanner.text(of: name)) + " " + ofValue(&scanner))
      }
      return "{\(parts.joined(separator: ", "))}"
    case .array:
      try scanner.beginArray()
      while try scanner.nextElement() { parts.append(try ofValue(&scanner)) }
      return "[\(parts.joined(separator: " "))]"
    case .string: return quoted(scanner.text(of: try scanner.string()))
    case .number:
      let slice = try scanner.value()
      return number(String(decoding: scanner.bytes.extracting(slice).copy, as: UTF8.self))
    case .boolean: return try scanner.boolean() ? "true" : "false"
    case .null:
      try scanner.null()
      return "nil"
    }
  }

  /// Quotes a string with the escapes of Clojure's printer.
  private static func quoted(_ string: String) -> String {
    var text = "\""
    for scalar in string.unicodeScalars {
      switch scalar {
      case "\"": text += "\\\""
      case "\\": text += "\\\\"
      case "\n": text += "\\n"
      case "\t": text += "\\t"
      case "\r": text += "\\r"
      case "\u{0C}": text += "\\f"
      case "\u{08}": text += "\\b"
      default: text.unicodeScalars.append(scalar)
      }
    }
    return text + "\""
  }

  /// Formats a number as Java does.
  ///
  /// An integer keeps its digits. Any other number has a decimal point, and an exponent if its magnitude is
  /// below 0.001 or at least 10,000,000 (`Double.toString`).
  private static func number(_ digits: String) -> String {
    guard digits.utf8.contains(where: { ".eE".utf8.contains($0) }) else {
      return digits == "-0" ? "0" : digits
    }
    let value = Double(digits) ?? 0
    let shortest = "\(value)"
    guard value.isFinite, value != 0, !(1e-3..<1e7).contains(abs(value)) else { return shortest }
    // Swift writes 1e+16 and 12345678.0 where Java writes 1.0E16 and 1.2345678E7.
    let sign = value < 0 ? "-" : ""
    let parts = shortest.drop { $0 == "-" }.split(separator: "e")
    var exponent = parts.count > 1 ? Int(parts[1]) ?? 0 : 0
    let halves = parts[0].split(separator: ".")
    var mantissa = halves.joined()
    exponent += halves[0].count - 1
    let zeros = mantissa.prefix { $0 == "0" }.count
    mantissa = String(mantissa.dropFirst(zeros))
    exponent -= zeros
    while mantissa.count > 1, mantissa.last == "0" { mantissa.removeLast() }
    let fraction = mantissa.count > 1 ? String(mantissa.dropFirst()) : "0"
    return "\(sign)\(mantissa.prefix(1)).\(fraction)E\(exponent)"
  }
}
