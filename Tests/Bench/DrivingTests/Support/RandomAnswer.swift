import Foundation
import TestSupport

/// Random replies, mostly well-formed so that they are accepted, with plausible, extreme or mistyped values.
struct RandomAnswer {
  private static let codes = [
    "0", "1", "2", "10", "11", "12", "13", "14", "20", "21", "22", "30", "1000", "-1", "null",
    "\"11\"", "1.5", "99999999999999999999",
  ]
  private static let extremeValues = [
    "-1", "65535", "65536", "65537", "2147483646", "2147483647", "2147483648", "4294967294",
    "4294967295", "4294967296", "9007199254740993", "9223372036854775806", "9223372036854775807",
    "-9223372036854775808", "9223372036854775808", "1e3", "1.0", "-0", "null", "true", "\"1\"",
    "\"\"", "[1]", "[]", "{}", "{\"a\":[null]}",
  ]

  var random: SeededGenerator
  /// One value in this many is extreme or mistyped.
  let extremeValueOdds: Int

  /// The response to a request.
  mutating func next(to request: [UInt8]) -> AnsweredRun.Answer? {
    let message = try? JSONSerialization.jsonObject(with: Data(request)) as? [String: Any]
    let body = message?["body"] as? [String: Any] ?? [:]
    let type = body["type"] as? String ?? ""
    switch Int.random(in: 0..<40, using: &random) {
    case 0: return .silence
    case 1: return .crash
    case 2: return .members(Array(#""type":"error","code":\#(random.pick(Self.codes))"#.utf8))
    case 3: return .members(Array(#""type":"error""#.utf8))
    case 4: return .members(Array(#""type":"\#(type)_ok""#.utf8))
    case 5: return .members([])
    default:
      let members = [#""type":"\#(type)_ok""#] + members(type, body)
      return .members(Array(members.joined(separator: ",").utf8))
    }
  }

  /// The members that a reply has beside its type.
  private mutating func members(_ type: String, _ body: [String: Any]) -> [String] {
    switch type {
    case "generate": ["\"id\":\(value())"]
    case "echo":
      [#""echo":\#(random.oneIn(extremeValueOdds) ? value() : "\"\(body["echo"] ?? "")\"")"#]
    case "read" where body["key"] != nil: ["\"value\":\(value())"]
    case "read":
      // Each workload accepts one of them, and rejects the other.
      random.oneIn(2)
        ? ["\"messages\":\(list())"] : ["\"value\":\(random.oneIn(2) ? list() : value())"]
    case "txn": ["\"txn\":\(steps(of: body["txn"] as? [[Any]] ?? []))"]
    case "send": ["\"offset\":\(value())"]
    case "poll": ["\"msgs\":\(messages())"]
    case "list_committed_offsets":
      ["\"offsets\":{\((0..<3).map { "\"\($0)\":\(value())" }.joined(separator: ","))}"]
    default: []
    }
  }

  private mutating func value() -> String {
    random.oneIn(extremeValueOdds)
      ? random.pick(Self.extremeValues) : "\(Int.random(in: 0...9, using: &random))"
  }

  private mutating func list() -> String {
    let values = (0..<Int.random(in: 0...9, using: &random)).map { _ in value() }
    return "[\(values.joined(separator: ","))]"
  }

  private mutating func steps(of requested: [[Any]]) -> String {
    var steps: [String] = []
    for step in requested {
      var name = step[0] as? String ?? ""
      if random.oneIn(extremeValueOdds) { name = random.pick(["r", "w", "append", "x"]) }
      let key = random.oneIn(extremeValueOdds) ? value() : "\(step[1])"
      var written = "\(step[2])"
      if name == "r" { written = random.oneIn(2) ? list() : value() }
      if random.oneIn(extremeValueOdds) { written = value() }
      steps.append("[\"\(name)\",\(key),\(written)]")
      if random.oneIn(extremeValueOdds) { steps.append(random.pick(steps)) }
    }
    return "[\(steps.joined(separator: ","))]"
  }

  private mutating func messages() -> String {
    let logs = (0..<Int.random(in: 0...4, using: &random)).map { _ in
      let records = (0..<Int.random(in: 0...4, using: &random)).map { _ in "[\(value()),\(value())]"
      }
      return "\"\(value().filter(\.isNumber))\":[\(records.joined(separator: ","))]"
    }
    return "{\(logs.joined(separator: ","))}"
  }
}
