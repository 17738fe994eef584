import FastJSON
import LogStore

// Replies are emitted straight into the output buffer, in the only form that Maelstrom accepts: `src`,
// `dest` and `body` at the top level, and no extra members in the body.
//
//     {"src":"n0","dest":"c2","body":{"type":"send_ok","offset":12,"in_reply_to":2}}⏎
//     └──── opening ─────┘
//
// The client's name, the message ID and the keys are copied from `text`, where the parser has validated them.

extension JSONEmitter {
  /// An upper bound for the literals and numbers of a reply: the longest type, two numbers of 20 digits, and
  /// their punctuation.
  private static var fixedByteCountMax: Int { 128 }

  @inline(never)
  mutating func emitInitOk(to request: Request, of text: RawSpan, from opening: RawSpan) {
    emitReply(to: request, of: text, from: opening) { run in
      run.literal("\",\"body\":{\"type\":\"init_ok\"")
    }
  }

  @inline(__always)
  mutating func emitSendOk(
    _ appended: Appended, to request: Request, of text: RawSpan, from opening: RawSpan
  ) {
    emitReply(to: request, of: text, from: opening) { run in
      run.literal("\",\"body\":{\"type\":\"send_ok\",\"offset\":")
      if let digits = appended.digits {
        run.word(digits.word, count: digits.count)
      } else {
        run.digits(appended.offset.rawValue)
      }
    }
  }

  @inline(__always)
  mutating func emitCommitOk(to request: Request, of text: RawSpan, from opening: RawSpan) {
    emitReply(to: request, of: text, from: opening) { run in
      run.literal("\",\"body\":{\"type\":\"commit_offsets_ok\"")
    }
  }

  /// Emits an error reply (Maelstrom, `doc/protocol.md`, § Errors).
  @inline(never)
  mutating func emitError(
    _ refusal: Refusal, to request: Request, of text: RawSpan, from opening: RawSpan
  ) {
    beginReply(to: request, of: text, from: opening, "\",\"body\":{\"type\":\"error\",\"code\":")
    digits(refusal.code)
    literal(",\"text\":")
    refusal.emitText(into: &self, of: text)
    run(atMost: Self.fixedByteCountMax) { run in run.endReply(to: request, of: text) }
  }

  // MARK: Replies with a member for each key

  /// Emits a reply to a poll up to the opening brace of `msgs`.
  @inline(__always)
  mutating func beginPollOk(to request: Request, of text: RawSpan, from opening: RawSpan) {
    beginReply(to: request, of: text, from: opening, "\",\"body\":{\"type\":\"poll_ok\",\"msgs\":{")
  }

  /// Emits a reply to a list up to the opening brace of `offsets`.
  @inline(__always)
  mutating func beginListOk(to request: Request, of text: RawSpan, from opening: RawSpan) {
    beginReply(
      to: request, of: text, from: opening,
      "\",\"body\":{\"type\":\"list_committed_offsets_ok\",\"offsets\":{")
  }

  /// Emits a member of `msgs`: `,"k1":[[0,1],[1,2]]`.
  @inline(__always)
  mutating func emitRecords(
    _ records: RawSpan, named name: JSONSlice, of text: RawSpan, isFirst: Bool
  ) {
    run(atMost: name.count &+ records.byteCount &+ 4) { run in
      run.name(name, of: text, isFirst: isFirst)
      run.literal(":[")
      run.copy(records)
      run.literal(UInt8(ascii: "]"))
    }
  }

  /// Emits a member of `msgs` up to its first record: `,"k1":[`.
  mutating func beginRecords(named name: JSONSlice, of text: RawSpan, isFirst: Bool) {
    run(atMost: name.count &+ 3) { run in
      run.name(name, of: text, isFirst: isFirst)
      run.literal(":[")
    }
  }

  /// Emits a member of `offsets`: `,"k1":12`.
  @inline(__always)
  mutating func emitOffset(_ offset: Offset, named name: JSONSlice, of text: RawSpan, isFirst: Bool)
  {
    run(atMost: name.count &+ 22) { run in
      run.name(name, of: text, isFirst: isFirst)
      run.literal(UInt8(ascii: ":"))
      run.digits(offset.rawValue)
    }
  }

  /// Closes `msgs` or `offsets`, and emits the rest of the reply.
  @inline(__always)
  mutating func endObjectAndReply(to request: Request, of text: RawSpan) {
    run(atMost: Self.fixedByteCountMax) { run in
      run.literal(UInt8(ascii: "}"))
      run.endReply(to: request, of: text)
    }
  }

  // MARK: Parts

  /// Emits a reply of bounded size; `fill` emits the text from the end of `dest` to the last member.
  @inline(__always)
  private mutating func emitReply(
    to request: Request, of text: RawSpan, from opening: RawSpan,
    _ fill: (inout EmitterRun) -> Void
  ) {
    run(atMost: opening.byteCount &+ request.source.count &+ Self.fixedByteCountMax) { run in
      run.copy(opening)
      run.copy(request.source, of: text)
      fill(&run)
      run.endReply(to: request, of: text)
    }
  }

  /// Emits the opening, the client's name, and a literal.
  @inline(__always)
  private mutating func beginReply(
    to request: Request, of text: RawSpan, from opening: RawSpan, _ literal: StaticString
  ) {
    run(atMost: opening.byteCount &+ request.source.count &+ Self.fixedByteCountMax) { run in
      run.copy(opening)
      run.copy(request.source, of: text)
      run.literal(literal)
    }
  }
}

extension EmitterRun {
  /// Emits a quoted name, after a comma unless it is the first.
  ///
  /// There is no branch, because a processor cannot predict which key is the first with records.
  @inline(__always)
  fileprivate mutating func name(_ name: JSONSlice, of text: RawSpan, isFirst: Bool) {
    word(UInt64(UInt8(ascii: ",")), count: isFirst ? 0 : 1)
    copy(name, of: text)
  }

  /// Emits `in_reply_to` if the request has a `msg_id`, and the end of the line.
  @inline(__always)
  fileprivate mutating func endReply(to request: Request, of text: RawSpan) {
    if request.messageID.count > 0 {
      literal(",\"in_reply_to\":")
      copy(request.messageID, of: text)
    }
    literal("}}\n")
  }
}

/// The beginning of every reply, made once: `{"src":"n0","dest":"`.
struct ReplyOpening: ~Copyable {
  private var emitter = JSONEmitter(capacity: 64)

  /// Creates the empty opening of a node that has no name yet.
  init() {}

  /// Creates the opening for a node's name, given as it stands between its quotes.
  init(nodeID: RawSpan) {
    emitter.literal("{\"src\":\"")
    emitter.literal(nodeID)
    emitter.literal("\",\"dest\":\"")
  }

  var bytes: RawSpan {
    @_lifetime(borrow self)
    get { emitter.bytes }
  }
}
