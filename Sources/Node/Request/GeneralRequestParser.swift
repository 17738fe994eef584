import FastJSON
import MKLinePipeline

/// The general parser: it accepts fields in any order, any whitespace, and escapes anywhere.
///
/// The line is read once. Every byte is validated, even in skipped values. An error in a field is deferred
/// until the request's type shows whether the field matters. Of duplicate fields the last counts, which RFC
/// 8259 §4 allows.
enum GeneralRequestParser {
  /// Parses the line of `text` that begins at `start` and ends with the text.
  ///
  /// - Throws: `LineProblem` if the line names no sender. Any other error becomes a request that is
  ///   refused.
  static func parse(
    _ text: RawSpan, from start: Int, into batch: inout RequestBatch
  ) throws(LineProblem) {
    let entryCount = batch.entries.count
    let decodedCount = batch.decodedKeys.count
    var envelope = RequestEnvelope()
    do {
      try envelope.read(text, from: start, into: &batch)
    } catch {
      batch.entries.truncate(to: entryCount)
      batch.decodedKeys.removeSubrange(decodedCount...)
      if error.kind == .expectedObject { throw .notAnObject }
      // Positions in errors are relative to the start of the line.
      var inLine: JSONError = error
      inLine.offset -= start
      var sender = InvalidLineSender(text, from: start)
      guard let request = sender.request(refusedFor: inLine) else { throw .invalidJSON(inLine) }
      batch.requests.append(request)
      return
    }
    guard case .value(let source) = envelope.source, source.count > 0 else { throw .noSource }
    let messageID: JSONSlice? =
      if case .value(let id) = envelope.body.messageID { id.digits } else { nil }
    // Before `init` the destination is the `src` of the reply; it is empty if it is missing.
    let destination =
      if case .value(let name) = envelope.destination { name } else {
        JSONSlice(start: start, end: start)
      }
    batch.requests.append(
      Request(
        source: source, destination: destination, messageID: messageID,
        operation: envelope.operation(text, keyCountMax: batch.keyCountMax)))
  }
}

/// The result of parsing one field of a message.
enum ParsedField<Value> {
  case missing
  case wrongType
  /// The batch has no room for the keys of the field.
  case tooManyKeys(limit: Int)
  case value(Value)

  /// The value; throws a refusal if there is none.
  func required(_ field: Refusal.Field) throws(Refusal) -> Value {
    switch self {
    case .missing: throw .missing(field)
    case .wrongType: throw .wrongType(field)
    case .tooManyKeys(let limit): throw .tooManyKeys(limit: limit)
    case .value(let value): return value
    }
  }
}

/// A message (Maelstrom, `doc/protocol.md`, § Messages): its sender, its receiver and its body.
private struct RequestEnvelope {
  var source: ParsedField<JSONSlice> = .missing
  var destination: ParsedField<JSONSlice> = .missing
  var bodySlice: ParsedField<JSONSlice> = .missing
  var body = RequestBody()

  mutating func read(
    _ text: RawSpan, from start: Int, into batch: inout RequestBatch
  ) throws(JSONError) {
    var scanner = JSONScanner(text, from: start)
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "src") {
        source = try scanner.stringField()
      } else if scanner.matches(name, "dest") {
        destination = try scanner.stringField()
      } else if scanner.matches(name, "body") {
        body = RequestBody()
        if try scanner.peek() == .object {
          let start = scanner.position
          try body.read(&scanner, into: &batch)
          bodySlice = .value(JSONSlice(start: start, end: scanner.position))
        } else {
          bodySlice = try scanner.skipWrongType()
        }
      } else {
        try scanner.skipValue()
      }
    }
    try scanner.end()
  }

  /// Returns the operation that the message requests.
  func operation(_ text: RawSpan, keyCountMax: Int) -> Request.Operation {
    do throws(Refusal) {
      _ = try destination.required(.dest)
      let bodySlice = try bodySlice.required(.body)
      let type = try body.type.required(.type)
      if case .wrongType = body.messageID { throw .wrongType(.messageID) }
      let scanner = JSONScanner(text)
      // The most frequent types come first.
      if scanner.matches(type, "send") {
        let key = try body.key.required(.key)
        return .send(key: key, payload: PackedSlice(try body.message.required(.message)))
      }
      if scanner.matches(type, "poll") {
        return .poll(try body.offsets.required(.offsets))
      }
      if scanner.matches(type, "commit_offsets") {
        return .commitOffsets(try body.offsets.required(.offsets))
      }
      if scanner.matches(type, "list_committed_offsets") {
        return .listCommittedOffsets(try body.keys.required(.keys))
      }
      if scanner.matches(type, "init") {
        let nodeID = try body.nodeID.required(.nodeID)
        guard nodeID.count > 0 else { throw .wrongType(.nodeID) }
        let (nodeIDs, nodeCount): (JSONSlice, Int) = try body.nodeIDs.required(.nodeIDs)
        let nodeCountMax: Int = MemoryBudget.nodeCountMax(
          keyCountMax: keyCountMax, ownNameByteCount: nodeID.count)
        guard nodeCount <= nodeCountMax else { throw .tooManyNodes(limit: nodeCountMax) }
        guard NodeMembers(nodeIDs, in: text).names.contains(text.unescaped(nodeID)) else {
          throw .notAMember
        }
        return .initialize(nodeID: PackedSlice(nodeID), nodeIDs: PackedSlice(nodeIDs))
      }
      if scanner.matches(type, "replicate") {
        return .replicate(body: PackedSlice(bodySlice), type: PackedSlice(type.slice))
      }
      return .refuse(.unknownType(type.slice))
    } catch {
      return .refuse(error)
    }
  }
}

/// The body of a message: the fields of all requests, since they may come before the type.
private struct RequestBody {
  var type: ParsedField<JSONString> = .missing
  var messageID: ParsedField<(digits: JSONSlice, number: Int64)> = .missing
  var key: ParsedField<Key> = .missing
  var message: ParsedField<JSONSlice> = .missing
  var offsets: ParsedField<EntryRange> = .missing
  var keys: ParsedField<EntryRange> = .missing
  var nodeID: ParsedField<JSONSlice> = .missing
  var nodeIDs: ParsedField<(array: JSONSlice, count: Int)> = .missing

  mutating func read(
    _ scanner: inout JSONScanner, into batch: inout RequestBatch
  ) throws(JSONError) {
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "type") {
        type =
          try scanner.peek() == .string ? .value(try scanner.string()) : try scanner.skipWrongType()
      } else if scanner.matches(name, "msg_id") {
        messageID = try scanner.integerField()
      } else if scanner.matches(name, "msg") {
        message = .value(try scanner.value())
      } else if scanner.matches(name, "key") {
        key =
          try scanner.peek() == .string
          ? .value(batch.key(try scanner.string(), in: scanner)) : try scanner.skipWrongType()
      } else if scanner.matches(name, "offsets") {
        offsets = try batch.readOffsets(&scanner)
      } else if scanner.matches(name, "keys") {
        keys = try batch.readKeys(&scanner)
      } else if scanner.matches(name, "node_id") {
        nodeID = try scanner.stringField()
      } else if scanner.matches(name, "node_ids") {
        nodeIDs = try scanner.stringArrayField()
      } else {
        try scanner.skipValue()
      }
    }
  }
}

extension JSONScanner {
  /// Skips a value of the wrong type.
  fileprivate mutating func skipWrongType<Value>() throws(JSONError) -> ParsedField<Value> {
    try skipValue()
    return .wrongType
  }

  /// Reads a field that must be a string.
  fileprivate mutating func stringField() throws(JSONError) -> ParsedField<JSONSlice> {
    guard try peek() == .string else { return try skipWrongType() }
    return .value(try string().slice)
  }

  /// Reads a field that must be a 64-bit integer, and returns its digits and its value.
  fileprivate mutating func integerField() throws(JSONError) -> ParsedField<
    (digits: JSONSlice, number: Int64)
  > {
    guard try peek() == .number else { return try skipWrongType() }
    let start = position
    var matcher = JSONMatcher(bytes, from: start)
    if let number = matcher.plainInteger(), matcher.isNext(",") || matcher.isNext("}") {
      try skipValue(endingAt: matcher.position)
      return .value((JSONSlice(start: start, end: matcher.position), number))
    }
    return integer(in: try value()).map { .value($0) } ?? .wrongType
  }

  /// Reads a value as an integer of 64 bits, with the digits to send back; nil if it is not one.
  func integer(in value: JSONSlice) -> (digits: JSONSlice, number: Int64)? {
    var scanner = JSONScanner(bytes.extracting(value))
    guard let number = try? scanner.integer(as: Int64.self) else { return nil }
    // Minus zero is zero, and that is how it is sent back.
    return (number == 0 ? JSONSlice(start: value.end - 1, end: value.end) : value, number)
  }

  /// Checks that a value is an array of strings, and counts them.
  fileprivate mutating func stringArrayField() throws(JSONError) -> ParsedField<
    (array: JSONSlice, count: Int)
  > {
    guard try peek() == .array else { return try skipWrongType() }
    let start = position
    var areStrings = true
    var count: Int = 0
    try beginArray()
    while try nextElement() {
      count += 1
      if try peek() != .string { areStrings = false }
      try skipValue()
    }
    return areStrings ? .value((JSONSlice(start: start, end: position), count)) : .wrongType
  }
}

extension JSONString {
  /// The string with its quotes.
  fileprivate var quoted: JSONSlice {
    JSONSlice(start: slice.start - 1, end: slice.end + 1)
  }
}

extension RequestBatch {
  /// Returns the key of a string, which is decoded into the batch's memory if it has escapes.
  fileprivate mutating func key(_ string: JSONString, in scanner: borrowing JSONScanner) -> Key {
    guard string.hasEscapes else {
      return Key(
        word: scanner.leadingWord(of: string.slice), slice: string.slice, isDecoded: false)
    }
    let start = decodedKeys.count
    scanner.decode(string, into: &decodedKeys)
    var word: UInt64 = 0
    for (index, byte) in decodedKeys[start...].prefix(8).enumerated() {
      word |= UInt64(byte) << UInt64(index * 8)
    }
    return Key(
      word: word, slice: JSONSlice(start: start, end: decodedKeys.count), isDecoded: true)
  }

  /// Appends an entry, and returns whether there was room for it.
  private mutating func appendEntry(
    named name: JSONString, offset: Int64, in scanner: borrowing JSONScanner
  ) -> Bool {
    let entry: KeyAndOffset = KeyAndOffset(
      key: key(name, in: scanner), name: name.quoted, offset: offset)
    return entries.append(entry, capacityMax: keyCountMax)
  }

  /// Discards the entries of a field that has too many.
  private mutating func discardEntries(from first: Int) -> ParsedField<EntryRange> {
    entries.truncate(to: first)
    return .tooManyKeys(limit: keyCountMax)
  }

  /// Reads an object whose members are integers of 64 bits.
  fileprivate mutating func readOffsets(
    _ scanner: inout JSONScanner
  ) throws(JSONError) -> ParsedField<EntryRange> {
    guard try scanner.peek() == .object else { return try scanner.skipWrongType() }
    let first = entries.count
    // Of duplicate names only the last counts, so only its value must be an integer.
    var nonIntegerNames: Set<Int> = []
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      var offset: Int64 = 0
      if case .value(let integer) = try scanner.integerField() {
        offset = integer.number
      } else {
        nonIntegerNames.insert(name.quoted.start)
      }
      guard appendEntry(named: name, offset: offset, in: scanner) else {
        while try scanner.nextName() != nil { try scanner.skipValue() }
        return discardEntries(from: first)
      }
    }
    removeDuplicateKeys(from: first, in: scanner.bytes)
    let range = first..<entries.count
    let areIntegers = !range.contains { nonIntegerNames.contains(entries[$0].name.start) }
    return areIntegers ? .value(EntryRange(range)) : .wrongType
  }

  /// Reads an array of strings.
  fileprivate mutating func readKeys(
    _ scanner: inout JSONScanner
  ) throws(JSONError) -> ParsedField<EntryRange> {
    guard try scanner.peek() == .array else { return try scanner.skipWrongType() }
    let first = entries.count
    var areStrings = true
    try scanner.beginArray()
    while try scanner.nextElement() {
      if try scanner.peek() == .string {
        guard appendEntry(named: try scanner.string(), offset: 0, in: scanner) else {
          while try scanner.nextElement() { try scanner.skipValue() }
          return discardEntries(from: first)
        }
      } else {
        areStrings = false
        try scanner.skipValue()
      }
    }
    removeDuplicateKeys(from: first, in: scanner.bytes)
    return areStrings ? .value(EntryRange(first..<entries.count)) : .wrongType
  }
}
