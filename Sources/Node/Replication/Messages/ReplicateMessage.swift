import FastJSON
import LogStore
import MKPlatform

/// A parsed message of another node (`docs/formats.md`).
///
/// Its positions refer to the body of the message.
struct ReplicateMessage {
  /// The sender's incarnation; `session` on the wire.
  var incarnation: Int64 = 0
  /// The receiver's incarnation, if the sender knows one; `to` on the wire.
  var receiverIncarnation: Int64?
  /// The longest line that the sender reads.
  var lineByteCountMax: Int64 = Int64(ReplicationOptions.defaultLineByteCountMax)
  /// The sum of the floors that the receiver has sent to the sender or acknowledged to it.
  ///
  /// It is `floors` on the wire, which releases before 1.1.0 omit.
  var floorSum: Int64?
  /// Whether the sender is joining or recovering, and waits for the receiver's `complete`.
  var isRecovering: Bool = false
  /// Whether the receiver has acknowledged all records that the sender had when it was asked.
  var isComplete: Bool = false
  /// Whether the sender is returning the receiver's records; the parts then describe those.
  var isReturning: Bool = false
  /// The incarnation, of the sender or of the receiver, whose records conflict with earlier ones.
  var conflict: Int64?
  /// The number to acknowledge; nil if the message needs no acknowledgement.
  var number: Int64?
  /// Whether the sender asks for an immediate answer.
  var isPrompt: Bool = false
  /// The numbers of the receiver's messages that the sender has applied.
  var acknowledgements: [Int64] = []
  var parts: [Part] = []
  var records: [ReceivedRecord] = []
  /// The keys that contained escapes, without them.
  private(set) var decodedKeys: [UInt8] = []

  /// The update of one log.
  struct Part {
    var segment: ReceivedSegment = ReceivedSegment(from: .first, floor: .first, commit: nil)
    /// The indices of this log's records in the message's `records`.
    var records: Range<Int> = 0..<0
    /// Whether the receiver has acknowledged everything below `from`; `acked` on the wire.
    var startsAtAcknowledgedFloor: Bool = false
    fileprivate var key: JSONSlice = JSONSlice(start: 0, end: 0)
    fileprivate var isKeyDecoded: Bool = false

    fileprivate init() {}

    /// Creates a part whose key has no escapes.
    init(
      key: JSONSlice, _ segment: ReceivedSegment, records: Range<Int>,
      startsAtAcknowledgedFloor: Bool
    ) {
      self.startsAtAcknowledgedFloor = startsAtAcknowledgedFloor
      self.key = key
      self.segment = segment
      self.records = records
    }
  }

  @_lifetime(borrow self, copy text)
  func key(of part: Part, in text: RawSpan) -> RawSpan {
    part.isKeyDecoded
      ? decodedKeys.bytes.extracting(part.key) : text.extracting(part.key)
  }
}

extension ReplicateMessage {
  /// Parses the body of a message.
  ///
  /// Fields may come in any order and with any whitespace. Unknown fields are skipped, and of two with the
  /// same name the last counts, as in requests. Only records must have the exact form in which they are
  /// stored, because they are stored as they arrive.
  init(body text: RawSpan) throws(ReplicateError) {
    var hasIncarnation: Bool = false
    var problem: ReplicateError?
    do throws(JSONError) {
      var scanner = JSONScanner(text)
      try scanner.beginObject()
      while problem == nil, let name = try scanner.nextName() {
        if scanner.matches(name, "session") {
          incarnation = try scanner.integer()
          hasIncarnation = true
        } else if scanner.matches(name, "to") {
          receiverIncarnation = try scanner.integer() as Int64
        } else if scanner.matches(name, "line_limit") {
          lineByteCountMax = try scanner.integer()
        } else if scanner.matches(name, "floors") {
          floorSum = try scanner.integer() as Int64
        } else if scanner.matches(name, "recovering") {
          isRecovering = try scanner.boolean()
        } else if scanner.matches(name, "complete") {
          isComplete = try scanner.boolean()
        } else if scanner.matches(name, "returning") {
          isReturning = try scanner.boolean()
        } else if scanner.matches(name, "conflict") {
          conflict = try scanner.integer() as Int64
        } else if scanner.matches(name, "batch") {
          number = try scanner.integer() as Int64
        } else if scanner.matches(name, "prompt") {
          isPrompt = try scanner.boolean()
        } else if scanner.matches(name, "acks") {
          acknowledgements.removeAll()
          try scanner.beginArray()
          while try scanner.nextElement() { acknowledgements.append(try scanner.integer()) }
        } else if scanner.matches(name, "logs") {
          parts.removeAll()
          records.removeAll()
          try scanner.beginArray()
          while problem == nil, try scanner.nextElement() { problem = try readPart(&scanner) }
        } else {
          try scanner.skipValue()
        }
      }
      if problem == nil { try scanner.end() }
    } catch {
      throw .malformed(error)
    }
    if let problem { throw problem }
    guard hasIncarnation else { throw .missing("session") }
    guard !isReturning || receiverIncarnation != nil else { throw .missing("to") }
    guard parts.isEmpty || number != nil else { throw .missing("batch") }
  }

  /// Reads the update of one log, and stores it unless it is invalid.
  ///
  /// - Returns: why it is invalid; nil if it is not.
  private mutating func readPart(_ scanner: inout JSONScanner) throws(JSONError) -> ReplicateError?
  {
    var part = Part()
    var (hasKey, hasFloor): (Bool, Bool) = (false, false)
    part.records = records.count..<records.count
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "key") {
        let key = try scanner.string()
        hasKey = true
        part.isKeyDecoded = key.hasEscapes
        part.key = key.slice
        if key.hasEscapes {
          let start = decodedKeys.count
          scanner.decode(key, into: &decodedKeys)
          part.key = JSONSlice(start: start, end: decodedKeys.count)
        }
      } else if scanner.matches(name, "from") {
        part.segment.from = Offset(try scanner.integer())
      } else if scanner.matches(name, "floor") {
        part.segment.floor = Offset(try scanner.integer())
        hasFloor = true
      } else if scanner.matches(name, "commit") {
        part.segment.commit = Offset(try scanner.integer())
      } else if scanner.matches(name, "acked") {
        part.startsAtAcknowledgedFloor = try scanner.boolean()
      } else if scanner.matches(name, "records") {
        let first = records.count
        try scanner.beginArray()
        while try scanner.nextElement() {
          guard try readRecord(&scanner) else { return .inexactRecord }
        }
        part.records = first..<records.count
      } else {
        try scanner.skipValue()
      }
    }
    guard hasKey else { return .missing("key") }
    guard hasFloor else { return .missing("floor") }
    parts.append(part)
    return nil
  }

  /// Reads a record, `[5,"a"]`.
  ///
  /// - Returns: whether it has the form in which records are stored, byte for byte: no whitespace except
  ///   within the payload, and no sign or exponent in the offset.
  private mutating func readRecord(_ scanner: inout JSONScanner) throws(JSONError) -> Bool {
    _ = try scanner.peek()
    let start = scanner.position
    try scanner.beginArray()
    guard try scanner.nextElement() else { return false }
    _ = try scanner.peek()
    let digits = scanner.position
    let offset = try scanner.integer() as Int64
    let comma = scanner.position
    guard try scanner.nextElement() else { return false }
    let payload = try scanner.value()
    let bracket = scanner.position
    var isExact = digits == start + 1 && payload.start == comma + 1
    while try scanner.nextElement() {
      try scanner.skipValue()
      isExact = false
    }
    let end = scanner.position
    records.append(ReceivedRecord(offset: Offset(offset), start: start, end: end))
    return isExact && offset >= 0 && end == bracket + 1
      && comma - digits == ReceivedRecord.digitCount(of: offset)
  }
}

extension ReplicateMessage {
  /// Returns a valid JSON document without the whitespace between its tokens.
  static func withoutWhitespace(_ text: RawSpan) -> [UInt8] {
    var compact: [UInt8] = []
    compact.reserveCapacity(text.byteCount)
    var isInString = false
    var isEscaped = false
    for index in 0..<text.byteCount {
      let byte = text.byte(at: index)
      if isEscaped {
        isEscaped = false
      } else if byte == UInt8(ascii: "\"") {
        isInString.toggle()
      } else if isInString {
        isEscaped = byte == UInt8(ascii: "\\")
      } else if byte <= 0x20 {
        continue
      }
      compact.append(byte)
    }
    return compact
  }
}

extension ReceivedRecord {
  /// The payload of a record that has the form in which it is stored: `"a"` of `[5,"a"]`.
  @_lifetime(copy text)
  func payload(in text: RawSpan) -> RawSpan {
    text.extracting(start + 2 + Self.digitCount(of: offset.rawValue)..<end - 1)
  }

  /// Returns the number of digits of a non-negative number.
  fileprivate static func digitCount(of value: Int64) -> Int {
    var count = 1
    var rest = value / 10
    while rest > 0 {
      rest /= 10
      count += 1
    }
    return count
  }
}

/// Why a message of another node is dropped.
enum ReplicateError: Error, CustomStringConvertible {
  /// A field has a value of the wrong type.
  case malformed(JSONError)
  case missing(StaticString)
  /// A record is not in the form in which it would be stored.
  case inexactRecord
  case unknownSender
  /// The offsets do not rise, lie outside the stated range, or belong to another node.
  case invalidOffsets
  /// The line exceeds `--max-line-bytes`.
  case tooLong(limit: Int)
  /// The peer has answered a message with an error, as it does before its `init`.
  case errorReply
  /// A client would get an error reply for it.
  case invalidRequest(Refusal)

  var description: String {
    switch self {
    case .malformed(let error): "its body is malformed: \(error)"
    case .missing(let field): "the field \"\(field)\" is missing"
    case .inexactRecord: "a record is not of the form [offset,payload]"
    case .unknownSender: "its sender is not in \"node_ids\""
    case .invalidOffsets:
      "invalid offsets for this sender; give all nodes the same \"node_ids\" in the same order"
    case .tooLong(let limit): "it is longer than the \(limit) bytes of --max-line-bytes"
    case .errorReply: "it is an error reply"
    case .invalidRequest(let refusal): refusal.message
    }
  }
}
