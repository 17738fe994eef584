import MKChecking
import MKExplaining
import MKPlatform

extension RefusedReply {
  /// Explains why Maelstrom's schema rejects a malformed reply.
  func reason(_ reply: ReadReply, expecting expected: ReplyKind) -> String {
    guard reply.kind == expected else {
      guard let type = value("type") else {
        return "type is missing; it must be \"\(expected.wireName)\""
      }
      return "type is \(type) and must be \"\(expected.wireName)\""
    }
    let own: RPC.Member? = reply.format.members.first { $0.field == expected.field }?.member
    let allowed: [String] = ["type", "in_reply_to", "msg_id"] + (own.map { ["\($0.name)"] } ?? [])
    var problems: [String] = []
    let missing = allowed.filter { name in
      name != "msg_id" && !members.contains { $0.name == name }
    }
    if !missing.isEmpty { problems.append("\(missing.joined(separator: ", ")) is missing") }
    let extra = members.map(\.name).filter { !allowed.contains($0) }
    if !extra.isEmpty {
      let names = extra.prefix(4).map { "\"\(PrintableText.of($0, byteCountMax: 40))\"" }
      problems.append(
        extra.count == 1
          ? "the key \(names[0]) is not allowed"
          : "the keys \(names.joined(separator: ", ")) are not allowed")
    }
    if !problems.isEmpty { return problems.joined(separator: ", and ") }
    let malformed: RPC.Member =
      (reply.wrong.isDisjoint(with: expected.field) ? nil : own) ?? RPC.Member("msg_id", .integer())
    let found: String = value("\(malformed.name)") ?? "missing"
    return "\(malformed.name) is \(found) and must be \(malformed.role.formInReply)"
      + (malformed.role == .records ? malformedRecord : "")
  }

  /// Describes the first record of a poll that is not a pair of an offset and a message.
  private var malformedRecord: String {
    let keys = members.last { $0.name == "msgs" }?.value ?? []
    for (key, list) in ObjectMember.all(of: keys.bytes) {
      for record in ObjectMember.elements(of: list.bytes) {
        let pair = ObjectMember.elements(of: record.bytes)
        if pair.count != 2 || parsedInteger(pair[0]) == nil {
          return "; key \"\(PrintableText.of(key, byteCountMax: 40))\" has "
            + "\(PrintableText.of(record, byteCountMax: 60))"
        }
      }
    }
    return ""
  }
}

extension MemberRole {
  fileprivate var formInReply: String {
    switch self {
    case .records: "an object with a list of pairs [offset, message] for each key"
    case .offsets: "an object with an integer for each key"
    case .steps: "a list of steps such as [\"r\", 1, null]"
    case .values, .stringKeys: "a list"
    case .integer: "an integer"
    case .stringKey: "a string"
    case .key, .value: "a JSON value"
    }
  }
}
