import FastJSON
import LogStore
import LinePipeline

/// Reads messages of other nodes in the exact form in which nodes write them.
///
///     {"src":"n1","dest":"n0","body":{"type":"replicate","session":5,"to":6,"acks":[3],"batch":4,
///     "logs":[{"key":"k1","from":0,"records":[[0,17],[2,"x"]],"floor":4,"commit":0}]}}
///
/// The message is one line, and the network may add an `id` before `src`. Each byte is read once and checked,
/// so this accepts no more than `GeneralRequestParser` and `PeerMail.init(body:)`, which read all other forms.
enum PeerMailGuess {
  /// Decodes the message that begins at `start` and its line feed.
  ///
  /// - Returns: the position after the line feed; nil, with the batch as it was, if the line is
  ///   another.
  static func decode(
    _ text: RawSpan, from start: Int, lineByteCountMax: Int, into batch: inout RequestBatch
  ) -> Int? {
    var guess = JSONGuess(text, from: start)
    guard guess.advance(over: "{") else { return nil }
    if guess.advance(over: "\"id\":") {
      guard guess.plainInteger() != nil, guess.advance(over: ",") else { return nil }
    }
    guard guess.advance(over: "\"src\":\""),
      let source = guess.plainString(before: "\",\"dest\":\""), source.count > 0,
      let destination = guess.plainString(before: "\",\"body\":")
    else { return nil }
    let body = guess.position
    guard guess.advance(over: "{\"type\":\"replicate\",\"session\":"),
      let end = LineFeed.firstPosition(in: text, from: body), end - start <= lineByteCountMax
    else { return nil }
    // Payloads are read by a scanner, to which a line feed is whitespace: it is to see this line only.
    var fields = JSONGuess(
      text.extracting(0..<end), from: guess.position, depth: PeerMail.depthOfPayloads)
    guard let mail = PeerMail(&fields, body: body), fields.advance(over: "}") else { return nil }
    let bodyEnd = fields.position
    guard fields.advance(over: "}"), fields.position == end else { return nil }
    let type = body + "{\"type\":\"".utf8.count
    batch.peerMail.append((batch.requests.count, mail))
    batch.requests.append(
      Request(
        source: source, destination: destination, messageID: nil,
        operation: .replicate(
          body: PackedSlice(JSONSlice(start: body, end: bodyEnd)),
          type: PackedSlice(JSONSlice(start: type, end: type + "replicate".utf8.count)))))
    return end + 1
  }
}

extension PeerMail {
  /// How many containers are open around the payload of a record: message, body, logs, log, records,
  /// record.
  static var depthOfPayloads: Int { 6 }

  /// Reads the fields from the value of `session` on, and not the closing brace; nil if they are
  /// others.
  fileprivate init?(_ guess: inout JSONGuess, body: Int) {
    self.init()
    guard let session = guess.integer() else { return nil }
    self.session = session
    if guess.advance(over: ",\"to\":") {
      guard let session = guess.integer() else { return nil }
      to = session
    }
    if guess.advance(over: ",\"acks\":[") {
      repeat {
        guard let number = guess.integer() else { return nil }
        acknowledgements.append(number)
      } while guess.advance(over: ",")
      guard guess.advance(over: "]") else { return nil }
    }
    isPrompt = guess.advance(over: ",\"prompt\":true")
    guard guess.advance(over: ",\"batch\":") else { return }
    guard let number = guess.integer(), guess.advance(over: ",\"logs\":[") else { return nil }
    self.number = number
    repeat {
      guard readPart(&guess, body: body) else { return nil }
    } while guess.advance(over: ",")
    guard guess.advance(over: "]") else { return nil }
  }

  /// Reads what is said of one log; returns whether it has the usual form.
  @inline(__always)
  private mutating func readPart(_ guess: inout JSONGuess, body: Int) -> Bool {
    guard guess.advance(over: "{\"key\":\""),
      let key = guess.plainString(before: "\",\"from\":"), let from = guess.integer(),
      guess.advance(over: ",\"records\":[")
    else { return false }
    let first = records.count
    if !guess.isNext("]") {
      repeat {
        guard let record = guess.record(body: body) else { return false }
        records.append(record)
      } while guess.advance(over: ",")
    }
    guard guess.advance(over: "],\"floor\":"), let floor = guess.integer() else { return false }
    var commit: Int64?
    if guess.advance(over: ",\"commit\":") {
      guard let offset = guess.integer() else { return false }
      commit = offset
    }
    guard guess.advance(over: "}") else { return false }
    parts.append(
      Part(
        key: JSONSlice(start: key.start - body, end: key.end - body),
        HeardSegment(from: Offset(from), floor: Offset(floor), commit: commit.map { Offset($0) }),
        records: first..<records.count))
    return true
  }
}

extension JSONGuess {
  /// Reads an integer of 64 bits; nil if there is none.
  @inline(__always)
  fileprivate mutating func integer() -> Int64? {
    plainInteger() ?? longInteger()
  }

  /// The same for one with a sign, or of more than fifteen digits.
  @inline(never)
  private mutating func longInteger() -> Int64? {
    guard let slice = value() else { return nil }
    var scanner = JSONScanner(bytes.extracting(slice))
    return try? scanner.integer()
  }

  /// Reads a record, `[5,"a"]`; nil if there is none, or not in this form.
  @inline(__always)
  fileprivate mutating func record(body: Int) -> HeardRecord? {
    let start = position
    guard advance(over: "["), let offset = plainInteger(), advance(over: ",") else { return nil }
    let payload = position
    if plainInteger() == nil || !isNext("]") {
      move(to: payload)
      // A value may have whitespace before it, a stored record has none.
      guard let slice = value(), slice.start == payload else { return nil }
    }
    guard advance(over: "]") else { return nil }
    return HeardRecord(offset: Offset(offset), start: start - body, end: position - body)
  }
}
