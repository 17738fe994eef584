// The node shares no JSON code with the bench that it tests. It does not use Foundation either,
// because the shrinker starts it thousands of times, and loading Foundation is most of a start.

/// JSON as `Any`: dictionaries, arrays, integers, strings with their escapes, and other literals.
///
/// The input comes from the bench, so it is not validated.
enum JSON {
  /// A value that the node only passes on, such as `true` or `1.5`.
  struct Literal {
    let text: String
  }

  static var null: Any { Literal(text: "null") }

  /// Returns the value at the start of a line; nil if it is incomplete.
  static func parse(_ line: String) -> Any? {
    var parser = Parser(bytes: Array(line.utf8))
    return parser.value()
  }

  static func text(of value: Any) -> String {
    switch value {
    case let string as String: "\"\(string)\""
    case let literal as Literal: literal.text
    case let list as [Any]: "[\(list.map(text).joined(separator: ","))]"
    case let object as [String: Any]:
      "{\(object.map { text(of: $0) + ":" + text(of: $1) }.joined(separator: ","))}"
    default: "\(value)"
    }
  }

  private struct Parser {
    let bytes: [UInt8]
    var position = 0

    mutating func value() -> Any? {
      if take("\"") { return restOfString() }
      if take("[") {
        var list: [Any] = []
        while !take("]") {
          guard list.isEmpty || take(","), let element = value() else { return nil }
          list.append(element)
        }
        return list
      }
      if take("{") {
        var object: [String: Any] = [:]
        while !take("}") {
          guard object.isEmpty || take(","), take("\""), let name = restOfString(), take(":"),
            let member = value()
          else { return nil }
          object[name] = member
        }
        return object
      }
      let start = position
      while position < bytes.count, !isNext(","), !isNext("]"), !isNext("}"), !isNext(" ") {
        position += 1
      }
      let text = String(decoding: bytes[start..<position], as: UTF8.self)
      if let number = Int(text) { return number }
      return text.isEmpty ? nil : Literal(text: text)
    }

    private mutating func restOfString() -> String? {
      let start = position
      while position < bytes.count, !isNext("\"") { position += isNext("\\") ? 2 : 1 }
      guard position < bytes.count else { return nil }
      position += 1
      return String(decoding: bytes[start..<position - 1], as: UTF8.self)
    }

    /// Skips spaces, and then the character if it follows.
    private mutating func take(_ character: Unicode.Scalar) -> Bool {
      while isNext(" ") { position += 1 }
      guard isNext(character) else { return false }
      position += 1
      return true
    }

    private func isNext(_ character: Unicode.Scalar) -> Bool {
      position < bytes.count && bytes[position] == UInt8(ascii: character)
    }
  }
}
