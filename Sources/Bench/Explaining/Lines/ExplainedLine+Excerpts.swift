import MKChecking
import MKPlatform

extension ExplainedLine {
  /// Sets the text to a printable excerpt of `bytes` with `mark` marked, and records the message's type
  /// and peer.
  package mutating func show(_ bytes: [UInt8], around mark: Range<Int>?) {
    func string(at path: JSONStep...) -> ArraySlice<UInt8>? {
      JSONStep.find(path, in: bytes).map { bytes[$0].dropFirst().dropLast() }
    }
    if let type = string(at: .member("body"), .member("type")) {
      self.type = PrintableText.of(type)
    }
    peer = string(at: .member(direction == .request ? "dest" : "src")).flatMap {
      $0.count <= 8 ? PrintableText.of($0) : nil
    }
    let excerpt: Excerpt = Excerpt(bytes, around: mark)
    (text, self.mark) = (excerpt.text, excerpt.mark)
    (omittedBefore, omittedAfter) = (excerpt.omittedBefore, excerpt.omittedAfter)
    bodies = Self.bodies(of: bytes, around: mark)
  }

  /// Sets the note on a message to or from a service, and marks its value or its error code.
  ///
  /// A mark that the line has already is more precise, and stays.
  package mutating func annotate(serviceMessage bytes: [UInt8], with note: String) {
    self.note = note
    guard mark == nil else { return }
    let marks: [Range<Int>] = ["to", "value", "code"].compactMap {
      JSONStep.find([.member("body"), .member($0)], in: bytes)
    }
    show(bytes, around: marks.first)
  }

  /// The body of a message, with and without its ids; none if the marked bytes lie outside it.
  private static func bodies(of bytes: [UInt8], around mark: Range<Int>?) -> [Excerpt] {
    guard let body: Range<Int> = JSONStep.find([.member("body")], in: bytes),
      mark.map({ $0.clamped(to: body) == $0 }) ?? true
    else { return [] }
    var ids: [Range<Int>] = []
    var start: Int = body.lowerBound + 1
    for member in JSONChild.all(of: body, in: bytes.bytes) {
      let range: Range<Int> = start..<member.range.upperBound
      let isID: Bool = member.name == "msg_id" || member.name == "in_reply_to"
      if isID, mark?.overlaps(range) != true, ids.count < 2 { ids.append(range) }
      start = range.upperBound
    }
    return [[], ids].map { compact(body, of: bytes, without: $0, around: mark) }
  }

  /// A JSON object without some of its members, and without white space between its tokens.
  private static func compact(
    _ object: Range<Int>, of bytes: [UInt8], without omitted: [Range<Int>],
    around mark: Range<Int>?
  ) -> Excerpt {
    var compacted: [UInt8] = []
    var marked: Range<Int>?
    var isInString: Bool = false
    var isEscaped: Bool = false
    for position in object where !omitted.contains(where: { $0.contains(position) }) {
      let byte: UInt8 = bytes[position]
      if !isInString, byte <= 0x20 || byte == UInt8(ascii: ",") && compacted.count == 1 { continue }
      if byte == UInt8(ascii: "\""), !isEscaped { isInString.toggle() }
      isEscaped = byte == UInt8(ascii: "\\") && !isEscaped
      compacted.append(byte)
      if mark?.contains(position) == true {
        marked = (marked?.lowerBound ?? compacted.count - 1)..<compacted.count
      }
    }
    return Excerpt(compacted, around: marked)
  }
}
