import FastJSON
import LogStore
import MKPlatform

// Replies are emitted straight into the output buffer, in the only form that Maelstrom accepts: `src`,
// `dest` and `body` at the top level, and no extra members in the body.
//
//     {"src":"n0","dest":"c2","body":{"type":"send_ok","offset":12,"in_reply_to":2}}⏎
//     └──── opening ─────┘
//     └────────────────────── beginReply ──────────────────────┘└──── endReply ────┘
//
// The client's name, the message ID and the keys are copied from `text`, where the parser has validated them.

extension JSONEmitter {
  @inline(never)
  mutating func emitInitOk(
    to request: Request, of text: RawSpan, from opening: borrowing ReplyOpening
  ) {
    beginReply(to: request, of: text, from: opening, "\",\"body\":{\"type\":\"init_ok\"")
    endReply(to: request, of: text)
  }

  @inline(__always)
  mutating func emitSendOk(
    _ appended: Appended, to request: Request, of text: RawSpan,
    from opening: borrowing ReplyOpening
  ) {
    beginReply(
      to: request, of: text, from: opening, "\",\"body\":{\"type\":\"send_ok\",\"offset\":")
    if let digits = appended.digits {
      endReply(to: request, of: text, after: digits.word, count: digits.count)
    } else {
      self.digits(appended.offset.rawValue)
      endReplySlowly(after: 0, count: 0, messageID: text.extracting(request.messageID))
    }
  }

  @inline(__always)
  mutating func emitCommitOk(
    to request: Request, of text: RawSpan, from opening: borrowing ReplyOpening
  ) {
    beginReply(to: request, of: text, from: opening, "\",\"body\":{\"type\":\"commit_offsets_ok\"")
    endReply(to: request, of: text)
  }

  /// Emits an error reply (Maelstrom, `doc/protocol.md`, § Errors).
  @inline(never)
  mutating func emitError(
    _ refusal: Refusal, to request: Request, of text: RawSpan, from opening: borrowing ReplyOpening
  ) {
    beginReply(to: request, of: text, from: opening, "\",\"body\":{\"type\":\"error\",\"code\":")
    digits(refusal.code.rawValue)
    literal(",\"text\":")
    refusal.emitText(into: &self, of: text)
    endReply(to: request, of: text)
  }

  // MARK: Replies with a member for each key

  /// Emits a reply to a poll up to the opening brace of `msgs`.
  @inline(__always)
  mutating func beginPollOk(
    to request: Request, of text: RawSpan, from opening: borrowing ReplyOpening
  ) {
    beginReply(to: request, of: text, from: opening, "\",\"body\":{\"type\":\"poll_ok\",\"msgs\":{")
  }

  /// Emits a reply to a list up to the opening brace of `offsets`.
  @inline(__always)
  mutating func beginListOk(
    to request: Request, of text: RawSpan, from opening: borrowing ReplyOpening
  ) {
    beginReply(
      to: request, of: text, from: opening,
      "\",\"body\":{\"type\":\"list_committed_offsets_ok\",\"offsets\":{")
  }

  /// Emits a member of `msgs`: `,"k1":[[0,1],[1,2]]`.
  @inline(__always)
  mutating func emitRecords(
    _ records: RawSpan, named name: JSONSlice, of text: RawSpan, isFirst: Bool
  ) {
    beginMember(named: name, of: text, isFirst: isFirst, ":[")
    literal(records)
    literal(UInt8(ascii: "]"))
  }

  /// Emits a member of `msgs` up to its first record: `,"k1":[`.
  mutating func beginRecords(named name: JSONSlice, of text: RawSpan, isFirst: Bool) {
    beginMember(named: name, of: text, isFirst: isFirst, ":[")
  }

  /// Emits a member of `offsets`: `,"k1":12`.
  @inline(__always)
  mutating func emitOffset(_ offset: Offset, named name: JSONSlice, of text: RawSpan, isFirst: Bool)
  {
    beginMember(named: name, of: text, isFirst: isFirst, ":")
    digits(offset.rawValue)
  }

  /// Closes `msgs` or `offsets`, and emits the rest of the reply.
  @inline(__always)
  mutating func endObjectAndReply(to request: Request, of text: RawSpan) {
    endReply(to: request, of: text, after: UInt64(UInt8(ascii: "}")), count: 1)
  }

  // MARK: Parts
  //
  // Each part has a fast path for names and numbers of up to sixteen bytes, which copies them as one vector.

  /// Emits the opening, the client's name, and a literal of up to 64 bytes.
  @inline(__always)
  private mutating func beginReply(
    to request: Request, of text: RawSpan, from opening: borrowing ReplyOpening,
    _ rest: StaticString
  ) {
    guard let (first, second) = opening.pieces,
      let source = FixedRun.Piece(request.source, of: text)
    else { return emitSlowly(opening.bytes, text.extracting(request.source), rest) }
    fixedRun(atMost: 3 * 16 + 64) { run in
      run.copy(first)
      run.copy(second)
      run.copy(source)
      run.literal(rest)
    }
  }

  /// Emits a comma unless the member is the first, a quoted name, and a literal of up to 8 bytes.
  ///
  /// The comma needs no branch: a processor cannot predict which key is the first with records.
  @inline(__always)
  private mutating func beginMember(
    named name: JSONSlice, of text: RawSpan, isFirst: Bool, _ rest: StaticString
  ) {
    guard let piece = FixedRun.Piece(name, of: text) else {
      if !isFirst { literal(UInt8(ascii: ",")) }
      return emitSlowly(RawSpan(), text.extracting(name), rest)
    }
    fixedRun(atMost: 8 + 16 + 8) { run in
      run.word(UInt64(UInt8(ascii: ",")), count: isFirst ? 0 : 1)
      run.copy(piece)
      run.literal(rest)
    }
  }

  /// Emits the lowest `count` bytes of a word, `in_reply_to` if the request has a `msg_id`, and the line's end.
  @inline(__always)
  private mutating func endReply(
    to request: Request, of text: RawSpan, after word: UInt64 = 0, count: Int = 0
  ) {
    guard request.messageID.count > 0, let messageID = FixedRun.Piece(request.messageID, of: text)
    else {
      return endReplySlowly(
        after: word, count: count, messageID: text.extracting(request.messageID))
    }
    fixedRun(atMost: 64) { run in
      run.word(word, count: count)
      run.literal(",\"in_reply_to\":")
      run.copy(messageID)
      run.literal("}}\n")
    }
  }

  @inline(never)
  private mutating func endReplySlowly(after word: UInt64, count: Int, messageID: RawSpan) {
    fixedRun(atMost: 8) { run in run.word(word, count: count) }
    if !messageID.isEmpty {
      literal(",\"in_reply_to\":")
      literal(messageID)
    }
    literal("}}\n")
  }

  @inline(never)
  private mutating func emitSlowly(_ first: RawSpan, _ second: RawSpan, _ rest: StaticString) {
    literal(first)
    literal(second)
    literal(rest)
  }
}

/// The beginning of every reply, made once: `{"src":"n0","dest":"`.
struct ReplyOpening: ~Copyable {
  private var emitter: JSONEmitter = JSONEmitter(capacity: 64)
  /// The opening as two vectors; nil if it has more than 32 bytes.
  private(set) var pieces: (FixedRun.Piece, FixedRun.Piece)?
  private let passByAddress: PassByAddress = PassByAddress()

  /// Creates the empty opening of a node that has no name yet.
  init() {}

  /// Creates the opening for a node's name, given as the contents of a JSON string.
  init(nodeID: RawSpan) {
    emitter.literal("{\"src\":\"")
    emitter.literal(nodeID)
    emitter.literal("\",\"dest\":\"")
    let padded: [UInt8] = emitter.bytes.copy + [UInt8](repeating: 0, count: 16)
    if let first = FixedRun.Piece(JSONSlice(start: 0, end: 16), of: padded.bytes),
      let second = FixedRun.Piece(JSONSlice(start: 16, end: emitter.count), of: padded.bytes)
    {
      pieces = (first, second)
    }
  }

  fileprivate var bytes: RawSpan {
    @_lifetime(borrow self)
    get { emitter.bytes }
  }
}
