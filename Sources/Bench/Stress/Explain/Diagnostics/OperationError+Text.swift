import MKMaelstromStore
import MKPlatform

extension OperationError {
  /// The name and text of an error reply, such as `temporarily-unavailable "not now"`.
  var errorText: String {
    let text: String = String(decoding: bytes.prefix(1000), as: UTF8.self)
    if let name: String = text.part(from: ":name :", to: ","), !text.hasPrefix("[:") {
      return PrintableText.of(name, byteCountMax: 40) + (loggedText.map { " \($0)" } ?? "")
    }
    let members: Substring = text.prefix { $0 != "\n" }.dropFirst(2).dropLast()
    return PrintableText.of(
      String(members.hasSuffix(" nil") ? members.dropLast(4) : members), byteCountMax: 160)
  }

  /// The `:text` of the reply in an exception from `jepsen.log`, with its quotes.
  private var loggedText: String? {
    guard let marker: Range<Int> = bytes.firstRange(of: #":text ""#.utf8) else { return nil }
    var scanner = EDNScanner(bytes.bytes)
    scanner.position = marker.upperBound - 1
    return (try? scanner.skipValue()).map { PrintableText.of(bytes[$0], byteCountMax: 120) }
  }

  /// What is wrong with a malformed reply, and the reply's body as Maelstrom prints it.
  var malformedReply: (reason: String?, body: String?) {
    var text: String = String(decoding: bytes, as: UTF8.self)
    if bytes.first == UInt8(ascii: "\"") {
      text = text.replacing(#"\r"#, with: "").replacing(#"\n"#, with: "\n")
        .replacing(#"\""#, with: "\"")
    }
    func paragraph(after heading: String) -> String? {
      text.part(from: heading + "\n\n", to: "\n\n")?.split(separator: "\n")
        .map { $0.drop { $0 == " " } }.joined(separator: " ")
    }
    return (
      paragraph(after: "This is malformed because:").map { SchemaMismatch.text(of: $0.utf8) },
      paragraph(after: "but instead received").map { PrintableText.of($0, byteCountMax: 300) }
    )
  }
}

extension String {
  /// Returns the text between two markers, or up to the end if the second is missing.
  func part(from start: String, to end: String) -> String? {
    guard let begin: Index = firstRange(of: start)?.upperBound else { return nil }
    return String(self[begin..<(self[begin...].firstRange(of: end)?.lowerBound ?? endIndex)])
  }
}
