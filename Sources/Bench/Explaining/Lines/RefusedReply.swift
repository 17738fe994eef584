import MKChecking
import MKPlatform

/// Explains why a reply is rejected, by comparing its body with what is expected.
package struct RefusedReply {
  package let members: [(name: String, value: [UInt8])]

  /// Parses the body of a message line.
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
      let hint =
        other.map { " (\(PrintableText.of($0, byteCountMax: 40)) is a different name)" } ?? ""
      return
        "in_reply_to is missing\(hint); it must be \(messageID), the msg_id of the request"
    }
    if let earlier = Int(number), (1..<messageID).contains(earlier) {
      return
        "in_reply_to is \(number), which has already been answered or has timed out; the pending request is \(messageID)"
    }
    return number == String(messageID)
      ? nil : "in_reply_to is \(number) and must be \(messageID)"
  }

  /// Describes an error that was received instead of the expected reply.
  package var error: String {
    "it is an error, code \(value("code") ?? "missing"), \(value("text") ?? "without text")"
  }
}
