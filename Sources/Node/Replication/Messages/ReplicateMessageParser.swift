import FastJSON
import LogStore
import MKLinePipeline

/// The fast path for messages of other nodes, in the exact form in which nodes write them.
///
///     {"src":"n1","dest":"n0","body":{"type":"replicate","session":5,"to":6,"floors":9,
///     "acks":[3],"batch":4,"logs":[{"key":"k1","from":0,"records":[[0,17],[2,"x"]],"floor":4,
///     "commit":0}]}}
///
/// The message is one line, and the network may add an `id` before `src`. Each byte is read once and checked,
/// so this accepts no more than `GeneralRequestParser` and `ReplicateMessage.init(body:)`, which read all other
/// forms, and the rare fields `returning` and `conflict`.
enum ReplicateMessageParser {
  /// Parses the message that begins at `start` and its line feed.
  ///
  /// - Returns: the position after the line feed; nil, with the batch unchanged, if the line has another
  ///   form.
  static func parse(
    _ text: RawSpan, from start: Int, lineByteCountMax: Int, into batch: inout RequestBatch
  ) -> Int? {
    var matcher = JSONMatcher(text, from: start)
    guard matcher.advance(over: "{") else { return nil }
    if matcher.advance(over: "\"id\":") {
      guard matcher.plainInteger() != nil, matcher.advance(over: ",") else { return nil }
    }
    guard matcher.advance(over: "\"src\":\""),
      let source = matcher.plainString(before: "\",\"dest\":\""), source.count > 0,
      let destination = matcher.plainString(before: "\",\"body\":")
    else { return nil }
    let body = matcher.position
    guard matcher.advance(over: "{\"type\":\"replicate\",\"session\":"),
      let end = LineFeed.firstPosition(in: text, from: body), end - start <= lineByteCountMax
    else { return nil }
    // Payloads are read by a scanner, to which a line feed is whitespace: it must see only this line.
    var fields = JSONMatcher(
      text.extracting(0..<end), from: matcher.position, depth: ReplicateMessage.depthOfPayloads)
    guard let message = ReplicateMessage(&fields, body: body), fields.advance(over: "}") else {
      return nil
    }
    let bodyEnd = fields.position
    guard fields.advance(over: "}"), fields.position == end else { return nil }
    let type = body + "{\"type\":\"".utf8.count
    batch.replicateMessages.append((batch.requests.count, message))
    batch.requests.append(
      Request(
        source: source, destination: destination, messageID: nil,
        operation: .replicate(
          body: PackedSlice(JSONSlice(start: body, end: bodyEnd)),
          type: PackedSlice(JSONSlice(start: type, end: type + "replicate".utf8.count)))))
    return end + 1
  }
}

extension ReplicateMessage {
  /// How many containers are open around the payload of a record: message, body, logs, log, records,
  /// record.
  static var depthOfPayloads: Int { 6 }

  /// Reads the fields from the value of `session` on, and not the closing brace; nil if they have
  /// another form.
  fileprivate init?(_ matcher: inout JSONMatcher, body: Int) {
    self.init()
    guard let incarnation = matcher.integer() else { return nil }
    self.incarnation = incarnation
    if matcher.advance(over: ",\"to\":") {
      guard let incarnation = matcher.integer() else { return nil }
      receiverIncarnation = incarnation
    }
    if matcher.advance(over: ",\"line_limit\":") {
      guard let limit: Int64 = matcher.integer() else { return nil }
      lineByteCountMax = limit
    }
    if matcher.advance(over: ",\"floors\":") {
      guard let sum: Int64 = matcher.integer() else { return nil }
      floorSum = sum
    }
    isRecovering = matcher.advance(over: ",\"recovering\":true")
    isComplete = matcher.advance(over: ",\"complete\":true")
    if matcher.advance(over: ",\"acks\":[") {
      repeat {
        guard let number = matcher.integer() else { return nil }
        acknowledgements.append(number)
      } while matcher.advance(over: ",")
      guard matcher.advance(over: "]") else { return nil }
    }
    isPrompt = matcher.advance(over: ",\"prompt\":true")
    guard matcher.advance(over: ",\"batch\":") else { return }
    guard let number = matcher.integer(), matcher.advance(over: ",\"logs\":[") else { return nil }
    self.number = number
    if matcher.advance(over: "]") { return }
    repeat {
      guard readPart(&matcher, body: body) else { return nil }
    } while matcher.advance(over: ",")
    guard matcher.advance(over: "]") else { return nil }
  }

  /// Reads the update of one log; returns whether it has the expected form.
  @inline(__always)
  private mutating func readPart(_ matcher: inout JSONMatcher, body: Int) -> Bool {
    guard matcher.advance(over: "{\"key\":\""),
      let key = matcher.plainString(before: "\",\"from\":"), let from = matcher.integer(),
      matcher.advance(over: ",\"records\":[")
    else { return false }
    let first = records.count
    if !matcher.isNext("]") {
      repeat {
        guard let record = matcher.record(body: body) else { return false }
        records.append(record)
      } while matcher.advance(over: ",")
    }
    guard matcher.advance(over: "],\"floor\":"), let floor = matcher.integer() else { return false }
    var commit: Int64?
    if matcher.advance(over: ",\"commit\":") {
      guard let offset = matcher.integer() else { return false }
      commit = offset
    }
    let isAcknowledged: Bool = matcher.advance(over: ",\"acked\":true")
    guard matcher.advance(over: "}") else { return false }
    parts.append(
      Part(
        key: JSONSlice(start: key.start - body, end: key.end - body),
        ReceivedSegment(
          from: Offset(from), floor: Offset(floor), commit: commit.map { Offset($0) }),
        records: first..<records.count, startsAtAcknowledgedFloor: isAcknowledged))
    return true
  }
}

extension JSONMatcher {
  /// Reads an integer of 64 bits; nil if there is none.
  @inline(__always)
  fileprivate mutating func integer() -> Int64? {
    plainInteger() ?? longInteger()
  }

  /// Reads an integer with a sign or with more than fifteen digits; nil if there is none.
  @inline(never)
  private mutating func longInteger() -> Int64? {
    guard let slice = value() else { return nil }
    var scanner = JSONScanner(bytes.extracting(slice))
    return try? scanner.integer()
  }

  /// Reads a record, `[5,"a"]`; nil if there is none, or not in this form.
  @inline(__always)
  fileprivate mutating func record(body: Int) -> ReceivedRecord? {
    let start = position
    guard advance(over: "["), let offset = plainInteger(), advance(over: ",") else { return nil }
    let payload = position
    if plainInteger() == nil || !isNext("]") {
      move(to: payload)
      // A value may have whitespace before it, a stored record has none.
      guard let slice = value(), slice.start == payload else { return nil }
    }
    guard advance(over: "]") else { return nil }
    return ReceivedRecord(offset: Offset(offset), start: start - body, end: position - body)
  }
}
