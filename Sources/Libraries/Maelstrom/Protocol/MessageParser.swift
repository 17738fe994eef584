import FastJSON
import MKLinePipeline
import MKPlatform

/// The positions of a message's parts in the input that it was parsed from.
struct MessageParts {
  var source: JSONString
  var destination: JSONString?
  var body: JSONSlice
  var type: JSONString?
  /// The first eight raw bytes of the type, padded with zeros.
  var typeWord: UInt64 = 0
  var messageID: JSONSlice?
  /// The value of `in_reply_to`, if it is an integer and so may match one of the node's calls.
  var inReplyTo: Int?
  /// The positions of the body's members, if they were recorded.
  var members: BodyMembers?
}

/// Messages that wait to be executed.
struct NodeBatch: MessageBatch, ~Copyable {
  var messages: [MessageParts] = []

  var count: Int { messages.count }

  mutating func removeAll() {
    messages.removeAll(keepingCapacity: true)
  }
}

/// Parses lines into messages: any object with a sender and a body, its members in any order.
struct MessageParser: LineParser, ~Copyable {
  let lineByteCountMax: Int

  mutating func parse(
    _ lines: RawSpan, from position: Int, to linesEnd: Int, atMost messageCountMax: Int,
    into batch: inout NodeBatch, drop: (LineProblem, RawSpan) -> Void
  ) -> Int {
    var position = position
    while batch.count < messageCountMax, position < linesEnd {
      guard let end = LineFeed.firstPosition(in: lines, from: position) else { break }
      let line = lines.extracting(position..<end)
      if line.byteCount > lineByteCountMax {
        drop(.tooLong(limit: lineByteCountMax), line)
      } else if let parts = MessageParts(matching: lines.extracting(0..<end), from: position) {
        batch.messages.append(parts)
      } else {
        do {
          batch.messages.append(try Self.parseSlowly(lines.extracting(0..<end), from: position))
        } catch {
          drop(error, line)
        }
      }
      position = end + 1
    }
    return position
  }

  /// The slow path, which parses the line from `start` to the end of `text` with a scanner.
  private static func parseSlowly(_ text: RawSpan, from start: Int) throws(LineProblem)
    -> MessageParts
  {
    let parts: MessageParts?
    do {
      parts = try Self.parts(of: text, from: start)
    } catch var error as JSONError {
      // Positions in errors are relative to the start of the line.
      error.offset -= start
      throw .invalidJSON(error)
    } catch {
      throw error as? LineProblem ?? .unusableMessage(reason: "\(error)")
    }
    guard let parts else { throw .noSource }
    return parts
  }

  /// Returns the parts of a message, or `nil` if it has no sender.
  static func parts(of text: RawSpan, from start: Int) throws -> MessageParts? {
    var source: JSONString?
    var destination: JSONString?
    var parts: MessageParts?
    var scanner = JSONScanner(text, from: start)
    guard try scanner.peek() == .object else {
      try scanner.skipValue()
      try scanner.end()
      throw LineProblem.notAnObject
    }
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "src") {
        source = try stringIfAny(&scanner)
      } else if scanner.matches(name, "dest") {
        destination = try stringIfAny(&scanner)
      } else if scanner.matches(name, "body") {
        parts = try body(&scanner)
      } else {
        try scanner.skipValue()
      }
    }
    try scanner.end()
    guard let source else { return nil }
    guard var parts else { throw LineProblem.unusableMessage(reason: "it has no \"body\"") }
    parts.source = source
    parts.destination = destination
    return parts
  }

  /// Returns the parts of a body, or `nil` if it is not an object.
  private static func body(_ scanner: inout JSONScanner) throws(JSONError) -> MessageParts? {
    guard try scanner.peek() == .object else {
      try scanner.skipValue()
      return nil
    }
    let empty = JSONString(slice: JSONSlice(start: 0, end: 0), hasEscapes: false)
    var parts = MessageParts(source: empty, body: JSONSlice(start: scanner.position, end: 0))
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "type") {
        parts.type = try stringIfAny(&scanner)
        parts.typeWord = parts.type.map { scanner.leadingWord(of: $0.slice) } ?? 0
      } else if scanner.matches(name, "msg_id") {
        let slice = try scanner.value()
        parts.messageID = JSONSlice(
          start: slice.start - parts.body.start, end: slice.end - parts.body.start)
      } else if scanner.matches(name, "in_reply_to") {
        let slice = try scanner.value()
        var number = JSONScanner(scanner.bytes.extracting(slice))
        let value = try? number.integer(as: Int.self)
        parts.inReplyTo = (try? number.end()) == nil ? nil : value
      } else {
        try scanner.skipValue()
      }
    }
    parts.body.end = scanner.position
    return parts
  }

  private static func stringIfAny(
    _ scanner: inout JSONScanner
  ) throws(JSONError) -> JSONString? {
    guard try scanner.peek() == .string else {
      try scanner.skipValue()
      return nil
    }
    return try scanner.string()
  }
}
