import FastJSON
import MKLinePipeline

/// The fast path for requests with fields in any order, with any whitespace between them.
///
///     { "src": "c2", "body": { "msg": 1, "msg_id": 2, "type": "send", "key": "5" }, "dest": "n0" }
///
/// Each field must be plain: names, keys and types without escapes, and numbers without signs. One pass
/// validates every byte and records the position of each field. A line with anything else (an escape, a
/// duplicate or extra field, a wrong type) is left to `GeneralRequestParser`.
enum UnorderedRequestParser {
  /// Reads the request that begins at `start` and its line feed.
  ///
  /// - Returns: the position after the line feed, or nil if the line has another form; entries
  ///   may then have been added to the batch that belong to no request.
  static func parse(
    _ text: RawSpan, from start: Int, lineByteCountMax: Int, into batch: inout RequestBatch
  ) -> Int? {
    var matcher = JSONMatcher(text, from: start)
    var seen = SeenFields<EnvelopeField>()
    var source = JSONSlice(start: start, end: start)
    var destination = source
    var body = PlainBody()
    guard matcher.advance(overSpacesAnd: "{") else { return nil }
    repeat {
      guard matcher.advance(overSpacesAnd: "\""), let field = EnvelopeField(&matcher),
        seen.insert(field), matcher.advance(overSpacesAnd: ":")
      else { return nil }
      matcher.skipSpaces()
      switch field {
      case .source:
        guard let string = matcher.quotedPlainString() else { return nil }
        source = string
      case .destination:
        guard let string = matcher.quotedPlainString() else { return nil }
        destination = string
      case .body:
        guard matcher.advance(over: "{"),
          let end = body.read(text, from: matcher.position, into: &batch)
        else { return nil }
        matcher.move(to: end)
      case .id:
        guard matcher.plainInteger() != nil else { return nil }
      }
    } while matcher.advance(overSpacesAnd: ",")
    guard matcher.advance(overSpacesAnd: "}"), matcher.advance(overSpacesAnd: "\n"),
      matcher.position &- start <= lineByteCountMax,
      seen.isOnly(.source, .destination, .body, or: .id), source.count > 0,
      let operation = body.operation(text)
    else { return nil }
    batch.requests.append(
      Request(
        source: source, destination: destination, messageID: body.messageID, operation: operation))
    return matcher.position
  }
}

/// The fields of a message.
private enum EnvelopeField: UInt8 {
  case source, destination, id, body

  /// Reads the name of a field, whose opening quote has been read, and its closing quote.
  @inline(__always)
  init?(_ matcher: inout JSONMatcher) {
    if matcher.advance(over: "src\"") {
      self = .source
    } else if matcher.advance(over: "dest\"") {
      self = .destination
    } else if matcher.advance(over: "body\"") {
      self = .body
    } else if matcher.advance(over: "id\"") {
      self = .id
    } else {
      return nil
    }
  }
}

/// The fields of the body of a request.
private enum BodyField: UInt8 {
  case type, messageID, key, message, offsets, keys

  /// Reads the name of a field, whose opening quote has been read, and its closing quote.
  @inline(__always)
  init?(_ matcher: inout JSONMatcher) {
    if matcher.advance(over: "type\"") {
      self = .type
    } else if matcher.advance(over: "msg_id\"") {
      self = .messageID
    } else if matcher.advance(over: "key\"") {
      self = .key
    } else if matcher.advance(over: "msg\"") {
      self = .message
    } else if matcher.advance(over: "offsets\"") {
      self = .offsets
    } else if matcher.advance(over: "keys\"") {
      self = .keys
    } else {
      return nil
    }
  }
}

/// A bit set of the fields that have been read.
private struct SeenFields<Field: RawRepresentable<UInt8>> {
  private var bits: UInt32 = 0

  @inline(__always)
  private static func bit(_ field: Field) -> UInt32 { 1 &<< UInt32(field.rawValue) }

  /// Adds a field; returns false if it was already present.
  @inline(__always)
  mutating func insert(_ field: Field) -> Bool {
    let isNew = bits & Self.bit(field) == 0
    bits |= Self.bit(field)
    return isNew
  }

  /// Whether the fields are these two or three, with or without another.
  @inline(__always)
  func isOnly(_ first: Field, _ second: Field, _ third: Field? = nil, or other: Field) -> Bool {
    let wanted = Self.bit(first) | Self.bit(second) | (third.map { Self.bit($0) } ?? 0)
    return bits & ~Self.bit(other) == wanted
  }
}

/// The body of a request of plain fields.
private struct PlainBody {
  private var seen = SeenFields<BodyField>()
  private var type = JSONSlice(start: 0, end: 0)
  private(set) var messageID = JSONSlice(start: 0, end: 0)
  private var key = Key(word: 0, slice: JSONSlice(start: 0, end: 0), isDecoded: false)
  private var message = JSONSlice(start: 0, end: 0)
  private var entries = EntryRange(0..<0)

  /// Reads the fields and the closing brace.
  ///
  /// - Parameter start: the position after the opening brace.
  /// - Returns: the position after the closing brace; nil if the body is not plain.
  @inline(__always)
  mutating func read(
    _ text: RawSpan, from start: Int,
    into batch: inout RequestBatch
  ) -> Int? {
    var matcher = JSONMatcher(text, from: start)
    repeat {
      guard matcher.advance(overSpacesAnd: "\""), let field = BodyField(&matcher),
        seen.insert(field), matcher.advance(overSpacesAnd: ":")
      else { return nil }
      matcher.skipSpaces()
      switch field {
      case .type:
        guard let string = matcher.quotedPlainString() else { return nil }
        type = string
      case .messageID:
        let start = matcher.position
        guard matcher.plainInteger() != nil else { return nil }
        messageID = JSONSlice(start: start, end: matcher.position)
      case .key:
        guard matcher.advance(over: "\""), let (slice, word) = matcher.plainStringAndWord() else {
          return nil
        }
        key = Key(word: word, slice: slice, isDecoded: false)
      case .message:
        guard let slice = PayloadParser.parse(&matcher) else { return nil }
        message = slice
      case .offsets:
        guard matcher.advance(over: "{"),
          let (range, end) = PlainLists.offsets(text, from: matcher.position, into: &batch)
        else { return nil }
        entries = range
        matcher.move(to: end)
      case .keys:
        guard matcher.advance(over: "["),
          let (range, end) = PlainLists.keys(text, from: matcher.position, into: &batch)
        else { return nil }
        entries = range
        matcher.move(to: end)
      }
    } while matcher.advance(overSpacesAnd: ",")
    return matcher.advance(overSpacesAnd: "}") ? matcher.position : nil
  }

  /// Returns the requested operation; nil if the fields do not form a request.
  @inline(__always)
  func operation(_ text: RawSpan) -> Request.Operation? {
    let type = JSONMatcher(text, from: type.start)
    if type.isNext("send\"") {
      guard seen.isOnly(.type, .key, .message, or: .messageID) else { return nil }
      return .send(key: key, payload: PackedSlice(message))
    }
    if type.isNext("poll\"") {
      return seen.isOnly(.type, .offsets, or: .messageID) ? .poll(entries) : nil
    }
    if type.isNext("commit_offsets\"") {
      return seen.isOnly(.type, .offsets, or: .messageID) ? .commitOffsets(entries) : nil
    }
    if type.isNext("list_committed_offsets\"") {
      return seen.isOnly(.type, .keys, or: .messageID) ? .listCommittedOffsets(entries) : nil
    }
    return nil
  }
}

extension JSONMatcher {
  /// Reads a plain string, including its opening quote.
  @inline(__always)
  fileprivate mutating func quotedPlainString() -> JSONSlice? {
    advance(over: "\"") ? plainString() : nil
  }
}
