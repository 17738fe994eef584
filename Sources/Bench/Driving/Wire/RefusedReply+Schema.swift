import Explaining
import Checking
import FastJSON
import Platform

extension RefusedReply {
  /// Explains why Maelstrom's schema rejects a malformed reply.
  func reason(_ reply: ReadReply, expecting expected: ReplyKind) -> String {
    guard reply.kind == expected else {
      guard let type = value("type") else {
        return "type is missing; it must be \"\(expected.wireName)\""
      }
      return "type is \(type) and must be \"\(expected.wireName)\""
    }
    let allowed = ["type", "in_reply_to", "msg_id"] + reply.format.names(of: expected.fields)
    var faults: [String] = []
    let missing = allowed.filter { name in
      name != "msg_id" && !members.contains { $0.name == name }
    }
    if !missing.isEmpty { faults.append("\(missing.joined(separator: ", ")) is missing") }
    let extra = members.map(\.name).filter { !allowed.contains($0) }
    if !extra.isEmpty {
      let names = extra.prefix(4).map { "\"\(PrintableText.of($0, byteCountMax: 40))\"" }
      faults.append(
        extra.count == 1
          ? "the key \(names[0]) is one too many"
          : "the keys \(names.joined(separator: ", ")) are too many")
    }
    if !faults.isEmpty { return faults.joined(separator: ", and ") }
    let wrong = reply.format.names(of: reply.wrong).first ?? "msg_id"
    return
      "\(wrong) is \(value(wrong) ?? "missing") and must be \(reply.format.description(of: wrong))"
      + (wrong == "msgs" ? wrongRecord : "")
  }

  /// Describes the first record of a poll that is not a pair of an offset and a message.
  private var wrongRecord: String {
    let keys = members.last { $0.name == "msgs" }?.value ?? []
    for (key, list) in ObjectMember.all(of: keys.bytes) {
      for record in ObjectMember.elements(of: list.bytes) {
        let pair = ObjectMember.elements(of: record.bytes)
        if pair.count != 2 || parsedInteger(pair[0]) == nil {
          return "; of key \"\(PrintableText.of(key, byteCountMax: 40))\" it has "
            + "\(PrintableText.of(record, byteCountMax: 60))"
        }
      }
    }
    return ""
  }
}

extension ReplyFormat {
  /// The names of a workload's own fields, as on the wire.
  fileprivate func names(of fields: ReplyFields) -> [String] {
    fieldNames.filter { fields.contains($0.0) }.map(\.1)
  }

  /// What the value of a field must be.
  fileprivate func description(of name: String) -> String {
    switch name {
    case "msgs": "an object with a list of pairs [offset, message] for each key"
    case "offsets": "an object with an integer for each key"
    case "txn": "a list of steps such as [\"r\", 1, null]"
    case "messages": "a list"
    case "value" where hasLists: "a list"
    default: "an integer"
    }
  }
}
