import FastJSON
import Platform

/// Why a reply is refused: what stands in its body, and what should.
package struct RefusedReply {
  package let members: [(name: String, value: [UInt8])]

  /// Reads the body of a line that is a message.
  package init(_ line: RawSpan) {
    let body = ObjectMember.value("body", of: line) ?? []
    members = ObjectMember.all(of: body.bytes)
  }

  /// A member of the body in printable form.
  package func value(_ name: String) -> String? {
    members.last { $0.name == name }.map { PrintableText.of($0.value, byteCountMax: 60) }
  }

  /// What is wrong with `in_reply_to` in a reply to this message; `nil` if nothing is.
  package func reason(answering messageID: Int) -> String? {
    guard let number = value("in_reply_to") else {
      let other = members.map(\.name).first {
        $0.lowercased().filter(\.isLetter) == "inreplyto"
      }
      let hint = other.map { " (\(PrintableText.of($0, byteCountMax: 40)) is another name)" } ?? ""
      return
        "in_reply_to is missing\(hint); it must be \(messageID), the msg_id of the request"
    }
    if let earlier = Int(number), (1..<messageID).contains(earlier) {
      return
        "in_reply_to is \(number), which was answered or given up before; \(messageID) is under way"
    }
    return number == String(messageID)
      ? nil : "in_reply_to is \(number) and must be \(messageID)"
  }

  /// What an error says, instead of the reply that was hoped for.
  package var error: String {
    "it is an error, code \(value("code") ?? "missing"), \(value("text") ?? "without a text")"
  }
}
