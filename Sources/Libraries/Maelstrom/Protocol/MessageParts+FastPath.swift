import FastJSON

// Maelstrom writes every message in one form, without spaces, and only the members of the body differ:
//
//     {"id":8,"src":"c3","dest":"n0","body":{"key":0,"type":"read","msg_id":3}}
//
// The fast path compares whole words instead of parsing name by name, and records the positions of the body's
// members. On any mismatch (an escape, a fraction, a value of another type), the line falls back to the
// scanner.

extension MessageParts {
  /// Parses the line from `start` to the end of `text`, or returns `nil` if it is not in Maelstrom's form.
  @inline(__always)
  init?(matching text: RawSpan, from start: Int) {
    // The body's values are nested in two objects.
    var matcher = JSONMatcher(text, from: start, depth: 2)
    guard matcher.advance(over: "{\"id\":"), matcher.plainInteger() != nil,
      matcher.advance(over: ",\"src\":\""),
      let source = matcher.plainString(before: "\",\"dest\":\""),
      let destination = matcher.plainString(before: "\",\"body\":{\"")
    else { return nil }
    let bodyStart = matcher.position - 2
    self.init(
      source: JSONString(slice: source, hasEscapes: false),
      destination: JSONString(slice: destination, hasEscapes: false),
      body: JSONSlice(start: bodyStart, end: bodyStart))
    var members = BodyMembers()
    repeat {
      guard let (name, word) = matcher.plainStringAndWord(before: "\":") else { return nil }
      let valueStart = matcher.position
      if word == Self.type {
        guard matcher.advance(over: "\""), let type = matcher.plainStringAndWord() else {
          return nil
        }
        self.type = JSONString(slice: type.slice, hasEscapes: false)
        typeWord = type.word
      } else if word == Self.messageID {
        guard matcher.plainInteger() != nil else { return nil }
        messageID = JSONSlice(start: valueStart - bodyStart, end: matcher.position - bodyStart)
      } else if word == Self.inReply, JSONMatcher(text, from: name.start).isNext("in_reply_to\"") {
        guard let number = matcher.plainInteger() else { return nil }
        inReplyTo = Int(number)
      } else {
        guard matcher.advanceOverAnyValue() else { return nil }
        members.append(name, JSONSlice(start: valueStart, end: matcher.position), from: bodyStart)
      }
    } while matcher.advance(over: ",\"")
    body.end = matcher.position + 1
    guard matcher.advance(over: "}}"), matcher.position == text.byteCount else { return nil }
    if members.isComplete { self.members = members }
  }

  /// Member names as little-endian words; for `in_reply_to`, its first eight bytes.
  private static var type: UInt64 { 0x6570_7974 }
  private static var messageID: UInt64 { 0x6469_5f67_736d }
  private static var inReply: UInt64 { 0x796c_7065_725f_6e69 }
}

extension JSONMatcher {
  /// Skips a value, with fast paths for the most frequent kinds: plain strings and integers.
  fileprivate mutating func advanceOverAnyValue() -> Bool {
    let start = position
    if advance(over: "\"") {
      if plainString() != nil { return true }
      move(to: start)
    } else if plainInteger() != nil {
      if isNext(",") || isNext("}") { return true }
      move(to: start)
    }
    return value()?.start == start
  }
}
