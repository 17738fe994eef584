import Explaining
import Checking
import FastJSON
import Platform

/// The requests that a replay file may contain, and the locations of keys and values in messages.
struct MessageSchema {
  /// What a member of a body holds.
  enum Role {
    case key, value
    /// An array of keys, or of values.
    case keys, values
    /// An object with an offset for each key.
    case offsets
    /// An object with `[offset, value]` pairs for each key.
    case records
    /// The steps of a transaction: `[function, key, value]`.
    case steps
    /// The integer that is added to a counter.
    case delta
  }

  typealias Member = (name: String, role: Role)
  /// Maps a value, given the key that it belongs to.
  ///
  /// The key is empty if the workload's values are not numbered per key. Keys and values are JSON
  /// text.
  typealias ValueMap = (_ value: [UInt8], _ key: [UInt8]) -> [UInt8]

  private static let deltaMax: Int = 1_000_000
  private static let null: [UInt8] = Array("null".utf8)

  let workload: WorkloadName
  /// The types of requests with their members.
  private let requests: [(type: String, members: [Member])]
  /// The members of requests and replies.
  private let roles: [String: Role]

  init(_ workload: WorkloadName) {
    var replies: [Member] = []
    switch workload {
    case .echo: requests = [("echo", [("echo", .value)])]
    case .uniqueIDs: requests = [("generate", [])]
    case .broadcast:
      requests = [("broadcast", [("message", .value)]), ("read", [])]
      replies = [("messages", .values)]
    case .gSet:
      requests = [("add", [("element", .value)]), ("read", [])]
      replies = [("value", .values)]
    case .gCounter, .pnCounter: requests = [("add", [("delta", .delta)]), ("read", [])]
    case .linKV:
      requests = [
        ("read", [("key", .key)]), ("write", [("key", .key), ("value", .value)]),
        ("cas", [("key", .key), ("from", .value), ("to", .value)]),
      ]
    case .txnRWRegister, .txnListAppend: requests = [("txn", [("txn", .steps)])]
    case .kafka:
      requests = [
        ("send", [("key", .key), ("msg", .value)]), ("poll", [("offsets", .offsets)]),
        ("commit_offsets", [("offsets", .offsets)]), ("list_committed_offsets", [("keys", .keys)]),
      ]
      replies = [("msgs", .records)]
    }
    self.workload = workload
    roles = Dictionary((requests.flatMap(\.members) + replies).map { ($0.name, $0.role) }) { $1 }
  }

  // MARK: Validating requests

  /// Returns what is wrong with a request, or `nil` if the workload can play it.
  func problem(in body: ReplayBody) -> String? {
    guard let expected: [Member] = requests.first(where: { $0.type == body.type })?.members else {
      let type: String = PrintableText.of(body.type, byteCountMax: 40)
      let hint: String =
        ["init", "topology"].contains(type) ? "; the bench sends \(type) itself" : ""
      return "type is \"\(type)\", and the requests of \(workload.rawValue) are "
        + requests.map(\.type).joined(separator: ", ") + hint
    }
    let members: [(name: String, value: [UInt8])] = ObjectMember.all(of: body.text.bytes)
    let names: [String] = ["type"] + expected.map(\.name)
    if let problem: String = Self.problem(in: members.map(\.name), of: body.type, allowed: names) {
      return problem
    }
    for (name, role) in expected {
      let value: [UInt8]? = members.first { $0.name == name }?.value
      if value == nil, body.type == "poll" { continue }
      if let value, isValid(value, as: role) { continue }
      let found: String = value.map { PrintableText.of($0, byteCountMax: 60) } ?? "missing"
      return "\(name) is \(found), and must be \(expectation(of: role))"
    }
    return nil
  }

  /// Returns a message if an object has a member that is not allowed, or has one twice.
  static func problem(in names: [String], of object: String, allowed: [String]) -> String? {
    for (index, name) in names.enumerated() {
      guard allowed.contains(name) else {
        return
          "\(object) has no member \"\(PrintableText.of(name, byteCountMax: 40))\"; it may have "
          + allowed.joined(separator: ", ")
      }
      if names[..<index].contains(name) { return "\(name) is given twice" }
    }
    return nil
  }

  private var writeFunction: String { workload == .txnListAppend ? "\"append\"" : "\"w\"" }
  private var deltas: ClosedRange<Int> {
    (workload == .pnCounter ? -Self.deltaMax : 0)...Self.deltaMax
  }

  private func expectation(of role: Role) -> String {
    switch role {
    case .key where workload == .kafka: "a string"
    case .key, .value, .values, .records: "a JSON value other than null"
    case .keys: "an array of distinct strings"
    case .offsets: "an object that gives distinct keys an offset from 0 to 2^53"
    case .steps:
      "a nonempty array of [\"r\", key, null] and [\(writeFunction), key, value], with keys and values "
        + "other than null"
    case .delta: "an integer from \(deltas.lowerBound) to \(deltas.upperBound)"
    }
  }

  private func isValid(_ text: [UInt8], as role: Role) -> Bool {
    switch role {
    case .key where workload == .kafka: return text.first == UInt8(ascii: "\"")
    case .key, .value, .values, .records: return text != Self.null
    case .keys:
      guard let keys: [[UInt8]] = Self.elements(of: text) else { return false }
      return keys.allSatisfy { isValid($0, as: .key) }
        && Set(keys.map(Aliases.canonical)).count == keys.count
    case .offsets:
      let offsets: [(name: String, value: [UInt8])] = ObjectMember.all(of: text.bytes)
      return text.first == UInt8(ascii: "{")
        && Set(offsets.map { Array($0.name.utf8) }).count == offsets.count
        && offsets.allSatisfy { ReplayBody.integer($0.value, in: ReplayBody.offsets) != nil }
    case .steps:
      guard let steps: [[UInt8]] = Self.elements(of: text), !steps.isEmpty else { return false }
      return steps.allSatisfy { step in
        guard let parts: [[UInt8]] = Self.elements(of: step), parts.count == 3,
          parts[1] != Self.null
        else { return false }
        return parts[0].elementsEqual((parts[2] == Self.null ? "\"r\"" : writeFunction).utf8)
      }
    case .delta: return ReplayBody.integer(text, in: deltas) != nil
    }
  }

  // MARK: Rewriting messages

  /// Returns the body of a request or a reply with each key and each value replaced.
  func map(_ body: RawSpan, keys mapKey: ([UInt8]) -> [UInt8], values mapValue: ValueMap) -> [UInt8]
  {
    let members: [(name: String, value: [UInt8])] = ObjectMember.all(of: body)
    let key: [UInt8] = workload == .kafka ? members.first { $0.name == "key" }?.value ?? [] : []
    return Self.object(
      members.map { name, text in
        let value: [UInt8] =
          switch roles[name] {
          case .key: mapKey(text)
          case .value: mapValue(text, key)
          case .keys: Self.mapArray(text) { _, element in mapKey(element) }
          case .values: Self.mapArray(text) { _, element in mapValue(element, []) }
          case .offsets: Self.mapObject(text) { (mapKey($0), $1) }
          case .records:
            Self.mapObject(text) { (mapKey($0), Self.mapRecords($1, of: $0, mapValue)) }
          case .steps: Self.mapArray(text) { _, step in mapStep(step, mapKey, mapValue) }
          case .delta, nil: text
          }
        return (Self.quoted(name), value)
      })
  }

  private static func mapRecords(_ text: [UInt8], of key: [UInt8], _ mapValue: ValueMap) -> [UInt8]
  {
    mapArray(text) { _, record in mapArray(record) { $0 == 1 ? mapValue($1, key) : $1 } }
  }

  private func mapStep(_ step: [UInt8], _ mapKey: ([UInt8]) -> [UInt8], _ mapValue: ValueMap)
    -> [UInt8]
  {
    guard let parts: [[UInt8]] = Self.elements(of: step), parts.count == 3 else { return step }
    var value: [UInt8] = parts[2]
    if workload == .txnListAppend, parts[0].elementsEqual("\"r\"".utf8) {
      value = Self.mapArray(value) { _, element in mapValue(element, parts[1]) }
    } else if value != Self.null {
      value = mapValue(value, parts[1])
    }
    return Self.joined([parts[0], mapKey(parts[1]), value], "[", "]")
  }

  // MARK: JSON text

  private static func elements(of text: [UInt8]) -> [[UInt8]]? {
    text.first == UInt8(ascii: "[") ? ObjectMember.elements(of: text.bytes) : nil
  }

  /// Maps the elements of an array with their indices; any other value is returned unchanged.
  private static func mapArray(_ text: [UInt8], _ transform: (Int, [UInt8]) -> [UInt8]) -> [UInt8] {
    guard let elements: [[UInt8]] = elements(of: text) else { return text }
    return joined(elements.enumerated().map { transform($0, $1) }, "[", "]")
  }

  /// Maps the quoted names and the values of an object.
  private static func mapObject(
    _ text: [UInt8], _ transform: ([UInt8], [UInt8]) -> ([UInt8], [UInt8])
  ) -> [UInt8] {
    object(ObjectMember.all(of: text.bytes).map { transform(quoted($0.name), $0.value) })
  }

  private static func object(_ members: [([UInt8], [UInt8])]) -> [UInt8] {
    joined(members.map { $0 + [UInt8(ascii: ":")] + $1 }, "{", "}")
  }

  private static func joined(_ parts: [[UInt8]], _ open: Unicode.Scalar, _ close: Unicode.Scalar)
    -> [UInt8]
  {
    var text: [UInt8] = [UInt8(ascii: open)]
    for (index, part) in parts.enumerated() {
      if index > 0 { text.append(UInt8(ascii: ",")) }
      text += part
    }
    text.append(UInt8(ascii: close))
    return text
  }

  static func quoted(_ name: String) -> [UInt8] {
    var emitter: JSONEmitter = JSONEmitter(capacity: name.utf8.count + 2)
    emitter.string(name)
    return emitter.bytes.copy
  }
}
