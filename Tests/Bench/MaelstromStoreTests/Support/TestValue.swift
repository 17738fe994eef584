import FastJSON
import MKPlatform
import TestSupport

/// A value of a message, which can be written as JSON, EDN or Fressian.
enum TestValue: Sendable {
  case null
  case boolean(Bool)
  case integer(Int64)
  /// An integer of any size, as its digits.
  case digits(String)
  case string(String)
  case keyword(String)
  case list([TestValue])
  case object(Members)

  typealias Members = [(name: String, value: TestValue)]

  /// A random value whose lists and maps are nested at most `depth` deep.
  static func random(depth: Int, using random: inout SeededGenerator) -> TestValue {
    switch Int.random(in: 0..<(depth > 0 ? 9 : 7), using: &random) {
    case 0: return .null
    case 1: return .boolean(Bool.random(using: &random))
    case 2: return .integer(Int64.random(in: -70...70, using: &random))
    case 3:
      let bits = Int64.random(in: 1...63, using: &random)
      return .integer(Int64.random(in: .min ... .max, using: &random) >> bits)
    case 4:
      let digits = (0..<Int.random(in: 19...60, using: &random)).map { _ in
        String(Int.random(in: 1...9, using: &random))
      }
      return .digits((Bool.random(using: &random) ? "-" : "") + digits.joined())
    case 5: return .keyword(random.pick(["send", "net-timeout", "final?", "a"]))
    case 6: return .string(text(using: &random))
    case 7:
      return .list(
        (0..<Int.random(in: 0...10, using: &random)).map { _ in
          .random(depth: depth - 1, using: &random)
        })
    default:
      return .object(
        (0..<Int.random(in: 0...4, using: &random)).map { _ in
          (text(using: &random), .random(depth: depth - 1, using: &random))
        })
    }
  }

  private static func text(using random: inout SeededGenerator) -> String {
    let characters = [
      "a", "9", " ", "\"", "\\", "\n", "\t", "\u{1}", "{", "]", ";", "é", "\u{2028}", "日", "😀",
    ]
    let count = random.oneIn(20) ? 200 : Int.random(in: 0...9, using: &random)
    return (0..<count).map { _ in random.pick(characters) }.joined()
  }

  // MARK: JSON

  func write(to json: inout JSONEmitter) {
    switch self {
    case .null: json.null()
    case .boolean(let value): json.boolean(value)
    case .integer(let value): json.integer(value)
    case .digits(let digits):
      let digits = Array(digits.utf8)
      json.raw(digits.span.bytes)
    case .string(let text), .keyword(let text): json.string(text)
    case .list(let values):
      json.beginArray()
      for value in values { value.write(to: &json) }
      json.endArray()
    case .object(let members):
      json.beginObject()
      for member in members {
        json.name(member.name)
        member.value.write(to: &json)
      }
      json.endObject()
    }
  }

  var json: String {
    var json = JSONEmitter()
    write(to: &json)
    return String(decoding: json.bytes.array, as: UTF8.self)
  }

  // MARK: EDN

  /// The value as Clojure prints it.
  var edn: String {
    switch self {
    case .null: "nil"
    case .boolean(let value): "\(value)"
    case .integer(let value): "\(value)"
    case .digits(let digits): digits + "N"
    case .string(let text): Self.quoted(text)
    case .keyword(let text): ":" + text
    case .list(let values): "[" + values.map(\.edn).joined(separator: " ") + "]"
    case .object(let members):
      "{" + members.map { "\(Self.quoted($0.name)) \($0.value.edn)" }.joined(separator: ", ") + "}"
    }
  }

  private static func quoted(_ text: String) -> String {
    var quoted = "\""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\"": quoted += "\\\""
      case "\\": quoted += "\\\\"
      case "\n": quoted += "\\n"
      case "\t": quoted += "\\t"
      default: quoted.unicodeScalars.append(scalar)
      }
    }
    return quoted + "\""
  }
}
