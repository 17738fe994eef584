import Explaining
import Checking
import Cluster
import FastJSON
import NodeServices
import Platform

/// Parses a node's lines as strictly as Maelstrom does, and reports what Maelstrom would reject.
///
/// Maelstrom checks a line twice. `maelstrom.process/parse-msg` and `net/check-message` check the envelope; a
/// failure ends the thread that reads the node, which is muted from then on. The waiting client checks the
/// body against the schema of the reply to its request (`ReadReply.hasForm`).
///
/// A fast path handles the common layout of a body. On a miss, the line is parsed again from its start on the
/// slow path. After repeated misses, the fast path is disabled.
///
/// Names and strings may contain escapes anywhere.
///
/// Maelstrom's parsing differs from RFC 8259 as follows:
/// 1. It parses the first JSON value of a line and ignores the rest. The bench reports trailing bytes as a
///    violation that does not affect Maelstrom's verdict.
/// 2. If an object repeats a name, the last occurrence counts, whatever the others contain.
/// 3. `null` is accepted as an empty list of records (the schema accepts nil as a sequence) and as an empty
///    body, but not as `msgs` itself. A message without a body has an empty one.
/// 4. Invalid UTF-8 is read as U+FFFD, and strings may contain unescaped control characters, so neither stops
///    the parser. `read` reports them; its caller repairs the line (`RepairedLine`) and parses it again.
/// 5. Values may be nested 1,000 levels deep, and numbers may have 1,000 digits (Jackson's
///    `StreamReadConstraints`).
struct ReplyReader {
  /// Reads a workload-specific member of a body; see `ReplyBody.read`.
  typealias MemberReading = (JSONString, inout JSONScanner, ReplyReader) throws(JSONError) -> (
    field: ReplyFields, isRight: Bool
  )?

  /// The reason why a line is not a valid message.
  struct Defect: Equatable {
    let kind: ProtocolViolationKind
    let detail: String
  }

  /// Parses a node's line into `reply`, whose fields are valid if the result is `nil` or only trailing bytes.
  static func read(
    _ line: RawSpan, from nodes: NodeNames, into reply: inout ReadReply, _ readMember: MemberReading
  ) -> Defect? {
    if reply.missedGuessCount < missedGuessCountMax {
      do {
        return try ReplyReader(nodes: nodes, guesses: true).read(line, &reply, readMember)
      } catch {
        let defect = readWithoutGuess(line, from: nodes, into: &reply, readMember)
        // Messages between nodes have arbitrary bodies, so they do not count as misses.
        if case .client = reply.destination { reply.missedGuessCount += 1 }
        return defect
      }
    }
    return readWithoutGuess(line, from: nodes, into: &reply, readMember)
  }

  private static func readWithoutGuess(
    _ line: RawSpan, from nodes: NodeNames, into reply: inout ReadReply, _ readMember: MemberReading
  ) -> Defect? {
    do {
      return try ReplyReader(nodes: nodes, guesses: false).read(line, &reply, readMember)
    } catch {
      if firstByte(of: line, from: 0) == nil { return Defect(kind: .blankLine, detail: "") }
      let kind: ProtocolViolationKind =
        switch error.kind {
        case .invalidUTF8: .notUTF8
        // A carriage return ends a line for Java, and with it the message.
        case .controlCharacter where line.byte(at: error.offset) != 0x0D: .controlCharacter
        default: .notJSON
        }
      let hint = kind == .notJSON ? LineHint.text(for: line) : nil
      return Defect(kind: kind, detail: hint ?? error.description)
    }
  }

  /// How many more levels of nesting the scanner supports than Maelstrom does.
  private static let excessDepth = JSONScanner.maximumDepth - 1_000

  /// The number of misses after which the fast path costs more than it saves.
  private static let missedGuessCountMax = 100

  private let nodes: NodeNames
  /// Whether the body is parsed on the fast path.
  let guesses: Bool

  private func read(
    _ line: RawSpan, _ reply: inout ReadReply, _ readMember: MemberReading
  ) throws(JSONError) -> Defect? {
    reply.reset()
    if LongNumber.isIn(line) {
      return Defect(
        kind: .notJSON, detail: "a number has more than \(LongNumber.digitCountMax) digits")
    }
    var scanner = JSONScanner(line, depth: Self.excessDepth)
    return try readMessage(&scanner, &reply, readMember)
  }

  // MARK: The envelope

  private func readMessage(
    _ scanner: inout JSONScanner, _ reply: inout ReadReply, _ readMember: MemberReading
  ) throws(JSONError) -> Defect? {
    guard try scanner.peek() == .object else {
      try scanner.skipValue()
      return Defect(
        kind: .notAMessage, detail: LineHint.text(for: scanner.bytes) ?? "it is no object")
    }
    var envelope = EnvelopeMembers()
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "src") {
        let party = try readParty(&scanner)
        envelope.source = party == nil ? .wrong : .right
        reply.source = party ?? .stranger
      } else if scanner.matches(name, "dest") {
        let party = try readParty(&scanner)
        envelope.destination = party == nil ? .wrong : .right
        reply.destination = party ?? .stranger
      } else if scanner.matches(name, "body") {
        if envelope.body != .missing { reply.resetBody() }
        envelope.body = try readBody(&scanner, &reply, readMember) ? .right : .wrong
      } else if scanner.matches(name, "id") {
        envelope.id = try readInteger(&scanner) == nil ? .wrong : .right
        reply.hasUsualEnvelope = false
      } else {
        envelope.extraKey = scanner.text(of: name)
        try scanner.skipValue()
      }
    }
    if let detail = envelope.defect { return Defect(kind: .notAMessage, detail: detail) }
    if envelope.body == .missing { reply.hasUsualEnvelope = false }
    guard let end = Self.firstByte(of: scanner.bytes, from: scanner.position) else { return nil }
    return Defect(kind: .trailingBytes, detail: JSONError(.trailingBytes, at: end).description)
  }

  /// The position of the first byte that is not whitespace, at or after `position`.
  private static func firstByte(of line: RawSpan, from position: Int) -> Int? {
    (position..<line.byteCount).first { ![0x20, 0x09, 0x0D].contains(line.byte(at: $0)) }
  }

  /// Reads the value of `src` or `dest`; returns `nil` if it is not a string.
  @inline(__always)
  private func readParty(
    _ scanner: inout JSONScanner
  ) throws(JSONError) -> Party? {
    guard try scanner.peek() == .string else {
      try scanner.skipValue()
      return nil
    }
    let name = try scanner.string()
    let party = withText(of: name, scanner) { text -> Party in
      if text.byteCount > 0, text.byte(at: 0) == UInt8(ascii: "c") {
        let number = Self.canonicalNumber(text.extracting(droppingFirst: 1))
        return number.map { .client($0) } ?? .stranger
      }
      return nodes.node(named: text).map { .node($0) } ?? .stranger
    }
    if party != .stranger { return party }
    return withText(of: name, scanner) { text -> Party in
      Services.Name(text).map { .service($0) } ?? .stranger
    }
  }

  /// Calls `body` with a string's decoded bytes, which are copied only if it has escapes.
  func withText<Result>(
    of string: JSONString, _ scanner: borrowing JSONScanner,
    _ body: (RawSpan) -> Result
  ) -> Result {
    guard string.hasEscapes else { return body(scanner.bytes.extracting(string.slice)) }
    var decoded: [UInt8] = []
    scanner.decode(string, into: &decoded)
    return body(decoded.bytes)
  }

  // MARK: The body

  /// - Returns: whether Maelstrom can turn the body into a map.
  private func readBody(
    _ scanner: inout JSONScanner, _ reply: inout ReadReply, _ readMember: MemberReading
  ) throws(JSONError) -> Bool {
    switch try scanner.peek() {
    case .object: break
    case .null:
      try scanner.null()
      reply.hasUsualEnvelope = false
      return true
    default:
      try scanner.skipValue()
      return false
    }
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "type") {
        reply.note(.type, isRight: true)
        reply.kind = try readKind(&scanner, &reply)
      } else if scanner.matches(name, "in_reply_to") {
        let number = try readInteger(&scanner)
        reply.note(.inReplyTo, isRight: number != nil)
        reply.inReplyTo = number ?? 0
      } else if scanner.matches(name, "msg_id") {
        reply.note(.messageID, isRight: try readInteger(&scanner) != nil)
      } else if let own = try readMember(name, &scanner, self) {
        reply.note(own.field, isRight: own.isRight)
      } else if scanner.matches(name, "code") {
        reply.note(.code, isRight: true)
        reply.code = try readInteger(&scanner)
      } else if scanner.matches(name, "text") {
        reply.note(.text, isRight: true)
        reply.text = try scanner.value()
      } else {
        reply.note(.other, isRight: true)
        try scanner.skipValue()
      }
    }
    return true
  }

  private func readKind(
    _ scanner: inout JSONScanner, _ reply: inout ReadReply
  ) throws(JSONError) -> ReplyKind {
    guard try scanner.peek() == .string else {
      try scanner.skipValue()
      return .other
    }
    let name = try scanner.string()
    reply.type = name.slice
    return reply.format.kinds.first { scanner.matches(name, $0.wireName) } ?? .other
  }

  // MARK: Numbers

  /// Reads an integer; returns `nil` for any other value, including a fraction, an exponent or a 64-bit
  /// overflow.
  func readInteger(_ scanner: inout JSONScanner) throws(JSONError) -> Int64? {
    guard try scanner.peek() == .number else {
      try scanner.skipValue()
      return nil
    }
    let slice = try scanner.value()
    let digits = scanner.bytes.extracting(slice)
    // Up to 18 digits without a sign cannot overflow, which covers nearly every number.
    if let number = Self.canonicalNumber(digits) { return Int64(number) }
    return parsedInteger(digits.copy).map { Int64($0) }
  }

  /// Parses a canonical decimal number: only digits, without leading zeros.
  static func canonicalNumber(_ digits: RawSpan) -> Int? {
    let count = digits.byteCount
    guard 1...18 ~= count else { return nil }
    if digits.byte(at: 0) == UInt8(ascii: "0") && count > 1 { return nil }
    var number = 0
    for position in 0..<count {
      let digit = digits.byte(at: position)
      guard digit >= UInt8(ascii: "0"), digit <= UInt8(ascii: "9") else { return nil }
      number = number * 10 + Int(digit - UInt8(ascii: "0"))
    }
    return number
  }
}

/// The state of each member of an envelope; if a name is repeated, the last occurrence counts.
private struct EnvelopeMembers {
  enum Member {
    case missing, right, wrong
  }

  var source = Member.missing
  var destination = Member.missing
  var body = Member.missing
  var id = Member.missing
  var extraKey: String?

  /// The reason why the envelope is invalid; `nil` if it is valid.
  var defect: String? {
    if source == .right && destination == .right && body != .wrong && id != .wrong
      && extraKey == nil
    {
      return nil
    }
    if source == .wrong { return "src is no string" }
    if destination == .wrong { return "dest is no string" }
    if body == .wrong {
      return
        "body is no object (nor is a string with JSON in it: write the whole message as JSON once)"
    }
    if id == .wrong { return "id is no integer" }
    if let extraKey {
      return "the key \"\(PrintableText.of(extraKey, byteCountMax: 40))\" is one too many"
        + (LineHint.text(forExtraKey: extraKey).map { ": \($0)" } ?? "")
    }
    if source == .missing, destination == .missing, body == .missing {
      return
        "it has no members (Go's encoding/json leaves out fields whose names begin with a small letter)"
    }
    return "it lacks \(source == .missing ? "src" : "dest")"
  }
}
