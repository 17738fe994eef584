import FastJSON
import Platform

/// Any JSON value, for the bench's own small documents.
///
/// Unlike a `JSONView`, it can be stored.
enum JSONValue: Equatable, Sendable {
  case null
  case boolean(Bool)
  case number(JSONNumber)
  case string(String)
  case array([JSONValue])
  case object([String: JSONValue])

  /// Parses a document that consists of one value.
  ///
  /// - Throws: `JSONError` if the document is not valid JSON.
  init(parsing text: RawSpan) throws(JSONError) {
    var scanner = JSONScanner(text)
    self = try Self.read(&scanner)
    try scanner.end()
  }

  private static func read(_ scanner: inout JSONScanner) throws(JSONError) -> JSONValue {
    switch try scanner.peek() {
    case .null:
      try scanner.null()
      return .null
    case .boolean: return .boolean(try scanner.boolean())
    case .number:
      let digits = scanner.bytes.extracting(try scanner.value())
      return .number(JSONNumber(text: String(decoding: digits.copy, as: UTF8.self)))
    case .string:
      let string = try scanner.string()
      return .string(scanner.text(of: string))
    case .array:
      var elements: [JSONValue] = []
      try scanner.beginArray()
      while try scanner.nextElement() { elements.append(try read(&scanner)) }
      return .array(elements)
    case .object:
      var members: [String: JSONValue] = [:]
      try scanner.beginObject()
      while let name = try scanner.nextName() {
        let text = scanner.text(of: name)
        members[text] = try read(&scanner)
      }
      return .object(members)
    }
  }

  /// The value of an object's member; if a name is repeated, the last occurrence counts.
  subscript(name: String) -> JSONValue? { members?[name] }

  var members: [String: JSONValue]? { if case .object(let members) = self { members } else { nil } }
  var elements: [JSONValue]? { if case .array(let elements) = self { elements } else { nil } }
  var string: String? { if case .string(let text) = self { text } else { nil } }
  var strings: [String]? { elements?.compactMap(\.string) }
  var boolean: Bool? { if case .boolean(let value) = self { value } else { nil } }
  var number: Double? { if case .number(let number) = self { number.value } else { nil } }
}

/// A number in its original spelling, compared by value: `0`, `0.0` and `0e1` are equal.
struct JSONNumber: Equatable, Sendable {
  let text: String

  var value: Double? { Double(text) }

  static func == (left: JSONNumber, right: JSONNumber) -> Bool {
    // A seed may have more digits than a Double holds.
    if Int128(left.text) != nil, Int128(right.text) != nil { return left.text == right.text }
    return left.value == right.value
  }
}

extension JSONValue: CustomStringConvertible {
  /// The value in a few words for a table.
  var description: String {
    switch self {
    case .null: "none"
    case .boolean(let value): String(value)
    case .number(let number): number.value?.exactText ?? number.text
    case .string(let text): PrintableText.of(text)
    case .array(let elements): elements.map(\.description).joined(separator: " ")
    case .object(let members):
      members.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }.joined(separator: ", ")
    }
  }
}
