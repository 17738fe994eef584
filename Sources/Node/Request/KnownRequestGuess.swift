import FastJSON
import LinePipeline

/// Reads requests that are written like others before them: the same fields in the same order, with the same
/// whitespace.
///
///     { "src": "c2", "dest": "n0", "body": { "type": "send", "msg_id": 2, "key": "5", "msg": 17 } }
///     { "src": "c9", "dest": "n0", "body": { "type": "send", "msg_id": 8, "key": "7", "msg": 20 } }
///
/// Each client has a form of its own and keeps to it. So what stands between the values of a line is
/// remembered, the type of the request included, and the next line is compared with it piece by piece
/// (`KnownPieces`).
///
/// Only lines are learnt that `UnorderedRequestGuess` has read, and the values are read as it reads them. So
/// this accepts no line that it does not.
struct KnownRequestGuess {
  /// A value that stands between two pieces; the type is none, but part of a piece.
  private enum Field: UInt8 {
    case id, source, destination, messageID, key, message, offsets, keys
  }

  /// What comes after a piece.
  private enum Follower: Equatable {
    case value(Field)
    /// The next line; the pieces of this one are those of a request of this type.
    case nextLine(RequestType)
  }

  private enum RequestType: UInt8 {
    case send, poll, commitOffsets, listCommittedOffsets
  }

  private var pieces = KnownPieces<Follower>()
  private var payloads = PayloadReader()

  // MARK: Reading

  /// Reads the request that begins at `lineStart` and its line feed.
  ///
  /// - Returns: the position after the line feed, or nil if no line like this one is known; entries
  ///   may then have been added to the batch that belong to no request.
  @inline(__always)
  mutating func decode(
    _ text: RawSpan, from lineStart: Int, lineByteCountMax: Int, into batch: inout RequestBatch
  ) -> Int? {
    guard pieces.areWorthTrying else { return nil }
    return compare(text, from: lineStart, lineByteCountMax: lineByteCountMax, into: &batch)
  }

  /// Reads the request, if it is worth the time to compare the line.
  @inline(never)
  private mutating func compare(
    _ text: RawSpan, from lineStart: Int, lineByteCountMax: Int, into batch: inout RequestBatch
  ) -> Int? {
    var guess = JSONGuess(text, from: lineStart)
    var place = pieces.start
    var values = Values()
    while let follower = guess.advance(over: pieces, at: &place) {
      let start = guess.position
      switch follower {
      case .value(let field):
        switch field {
        case .id, .messageID:
          guard guess.plainInteger() != nil else { return nil }
          values[field] = JSONSlice(start: start, end: guess.position)
        case .source, .destination, .key:
          guard let (string, word) = guess.plainStringAndWord() else { return nil }
          values[field] = string
          if field == .key { values.keyWord = word }
        case .message:
          guard let value = payloads.value(&guess) else { return nil }
          values[field] = value
        case .offsets, .keys:
          guard
            let list = field == .offsets
              ? PlainLists.offsets(text, from: start, into: &batch)
              : PlainLists.keys(text, from: start, into: &batch)
          else { return nil }
          values.entries = list.entries
          guess.move(to: list.end)
        }
      case .nextLine(let type):
        guard values[.source].count > 0, guess.position &- lineStart <= lineByteCountMax else {
          return nil
        }
        batch.requests.append(values.request(type))
        pieces.haveHelped()
        return guess.position
      }
    }
    return nil
  }

  /// The values of a line; of a field that it does not have, an empty slice.
  private struct Values {
    private var slices = InlineArray<8, JSONSlice>(repeating: JSONSlice(start: 0, end: 0))
    /// The first bytes of the key.
    var keyWord: UInt64 = 0
    /// What `offsets` or `keys` hold.
    var entries = EntryRange(0..<0)

    subscript(field: Field) -> JSONSlice {
      @inline(__always)
      get { slices[Int(field.rawValue)] }
      @inline(__always)
      set { slices[Int(field.rawValue)] = newValue }
    }

    @inline(__always)
    func request(_ type: RequestType) -> Request {
      let operation: Request.Operation =
        switch type {
        case .send:
          .send(
            key: Key(word: keyWord, slice: self[.key], isDecoded: false),
            payload: PackedSlice(self[.message]))
        case .poll: .poll(entries)
        case .commitOffsets: .commitOffsets(entries)
        case .listCommittedOffsets: .listCommittedOffsets(entries)
        }
      return Request(
        source: self[.source], destination: self[.destination], messageID: self[.messageID],
        operation: operation)
    }
  }

  // MARK: Learning

  /// Remembers how a line is written that `UnorderedRequestGuess` has accepted.
  mutating func learn(_ line: RawSpan) {
    guard pieces.areWorthLearning, let parts = try? Self.parts(of: line) else { return }
    pieces.learn(line, parts)
  }

  private static let fields: [String: Field] = [
    "id": .id, "src": .source, "dest": .destination, "msg_id": .messageID, "key": .key,
    "msg": .message, "offsets": .offsets, "keys": .keys,
  ]

  private static let types: [String: RequestType] = [
    "send": .send, "poll": .poll, "commit_offsets": .commitOffsets,
    "list_committed_offsets": .listCommittedOffsets,
  ]

  /// Takes a line apart: what stands between its values, and which value comes behind.
  ///
  /// - Returns: nil if it has other fields than a request.
  private static func parts(
    of line: RawSpan
  ) throws(JSONError) -> [(piece: JSONSlice, follower: Follower)]? {
    var parts: [(piece: JSONSlice, follower: Follower)] = []
    var type: RequestType?
    var start = 0
    var isInBody = false
    var scanner = JSONScanner(line)
    try scanner.beginObject()
    while true {
      guard let name = try scanner.nextName() else {
        guard isInBody else { break }
        isInBody = false
        continue
      }
      switch scanner.text(of: name) {
      case "body":
        try scanner.beginObject()
        isInBody = true
      case "type":
        type = types[scanner.text(of: try scanner.string())]
      case let name:
        guard let field = fields[name] else { return nil }
        let value = try scanner.value()
        // The quote, brace or bracket that opens a value belongs to the piece before it, unless the value
        // is a payload.
        let isOpened = field != .message && field != .id && field != .messageID
        let end = isOpened ? value.start + 1 : value.start
        parts.append((JSONSlice(start: start, end: end), .value(field)))
        start = value.end
      }
    }
    guard let type else { return nil }
    parts.append((JSONSlice(start: start, end: line.byteCount), .nextLine(type)))
    return parts
  }
}
