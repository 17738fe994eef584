import FastJSON
import MKLinePipeline

@testable import MKNode

/// The general parser and the fast paths read the same request from a line as a naive parser does.
///
/// The input is a line and the bytes that follow it. It is placed after another line, so that its
/// positions do not start at zero.
enum FuzzRequest: FuzzTarget {
  static func check(_ text: RawSpan) -> String? {
    let before = Array("[]\n".utf8)
    let slack = [UInt8](repeating: 0x31, count: LineFeed.slackByteCount)
    let bytes = before + text.withUnsafeBytes { Array($0) } + [0x0A] + slack
    let end = bytes[before.count...].firstIndex(of: 0x0A) ?? bytes.endIndex
    let line = Array(bytes[before.count..<end])
    let expected = NaiveRequest.read(line)

    let decoded = decodedGenerally(bytes, from: before.count, to: end)
    guard expected.agrees(with: decoded, of: line) else {
      return "general: \(decoded)\nnaive: \(expected)"
    }
    let results = [
      parsedCanonical(bytes, from: before.count), parsedUnordered(bytes, from: before.count),
    ]
    for result in results.compactMap(\.self) {
      guard result.end == end + 1 else {
        return "a fast path ends at \(result.end), not \(end + 1)"
      }
      guard result.request == decoded else {
        return "fast path: \(result.request)\ngeneral: \(decoded)"
      }
    }
    let limited: SeenRequest = decodedWithinLimits(bytes, from: before.count, to: end)
    return NaiveLimits(line: line).allow(limited, unlimited: decoded)
      ? nil : "with limits: \(limited)\nwithout: \(decoded)"
  }
}

/// A request, or the reason why there is none, in a form that can be compared.
enum SeenRequest: Equatable {
  case dropped(LineProblem)
  case request(source: [UInt8], destination: [UInt8], messageID: [UInt8], operation: SeenOperation)

  /// Returns whether a parsed request agrees with that of the naive parser.
  ///
  /// The node need not find the sender of a line that is not JSON. If it does, the reply must be an
  /// error for the sender that the line names before its first invalid byte.
  func agrees(with decoded: SeenRequest, of line: [UInt8]) -> Bool {
    if case .dropped(.invalidJSON(let error)) = self,
      case .request(let source, _, _, let operation) = decoded
    {
      return operation == .refused(.invalidJSON(error))
        && source == NaiveRequest.source(of: line, before: error.offset)
    }
    return self == decoded
  }
}

enum SeenOperation: Equatable {
  case initialize(nodeID: [UInt8])
  case send(key: [UInt8], payload: [UInt8])
  case poll([SeenEntry])
  case commitOffsets([SeenEntry])
  case listCommittedOffsets([SeenEntry])
  case replicate(type: [UInt8])
  case refused(SeenRefusal)
}

struct SeenEntry: Equatable {
  var key: [UInt8]
  var name: [UInt8]
  var offset: Int64
}

enum SeenRefusal: Equatable {
  case invalidJSON(JSONError)
  case missing(Refusal.Field)
  case wrongType(Refusal.Field)
  case unknownType([UInt8])
  case notAMember
  case lineTooLong, tooManyKeys, tooManyNodes
}

// MARK: The node's parsers

private func decodedGenerally(_ bytes: [UInt8], from start: Int, to end: Int) -> SeenRequest {
  var batch = RequestBatch()
  do throws(LineProblem) {
    try withExactCopy(of: bytes[..<end]) { text throws(LineProblem) in
      try GeneralRequestParser.parse(text, from: start, into: &batch)
    }
    return seen(batch, bytes)
  } catch {
    return .dropped(error)
  }
}

private func decodedWithinLimits(_ bytes: [UInt8], from start: Int, to end: Int) -> SeenRequest {
  var parser: RequestParser = RequestParser(lineByteCountMax: NaiveLimits.lineByteCountMax)
  var batch: RequestBatch = RequestBatch(keyCountMax: NaiveLimits.keyCountMax)
  var dropped: LineProblem?
  withExactCopy(of: bytes) { text in
    _ = parser.parse(text, from: start, to: end + 1, atMost: 1, into: &batch) { problem, _ in
      dropped = problem
    }
  }
  if batch.count == 0, let dropped { return .dropped(dropped) }
  return seen(batch, bytes)
}

private func parsedCanonical(_ bytes: [UInt8], from start: Int) -> (request: SeenRequest, end: Int)?
{
  var parser = CanonicalRequestParser()
  let first = decoded(bytes) {
    parser.parse($0, from: start, lineByteCountMax: bytes.count, into: &$1)
  }
  // The lengths that the parser has learned from the line must not change a second parse.
  let again = decoded(bytes) {
    parser.parse($0, from: start, lineByteCountMax: bytes.count, into: &$1)
  }
  precondition(
    first?.request == again?.request && first?.end == again?.end, "the second parse differs")
  return first
}

private func parsedUnordered(
  _ bytes: [UInt8], from start: Int
) -> (request: SeenRequest, end: Int)? {
  decoded(bytes) {
    UnorderedRequestParser.parse($0, from: start, lineByteCountMax: bytes.count, into: &$1)
  }
}

/// The request that `decode` puts into a batch, and the end of the line that it reports.
private func decoded(
  _ bytes: [UInt8], by decode: (RawSpan, inout RequestBatch) -> Int?
) -> (request: SeenRequest, end: Int)? {
  var batch = RequestBatch()
  let end = withExactCopy(of: bytes) { decode($0, &batch) }
  return end.map { (seen(batch, bytes), $0) }
}

private func seen(_ batch: borrowing RequestBatch, _ bytes: [UInt8]) -> SeenRequest {
  precondition(batch.requests.count == 1, "a line is one request")
  let request = batch.requests[0]
  return .request(
    source: bytes.slice(request.source), destination: bytes.slice(request.destination),
    messageID: bytes.slice(request.messageID), operation: seen(request.operation, batch, bytes))
}

private func seen(
  _ operation: Request.Operation, _ batch: borrowing RequestBatch, _ bytes: [UInt8]
) -> SeenOperation {
  switch operation {
  case .initialize(let nodeID, _): return .initialize(nodeID: bytes.slice(nodeID.slice))
  case .send(let key, let payload):
    return .send(key: seen(key, batch, bytes), payload: bytes.slice(payload.slice))
  case .poll(let range): return .poll(seen(range, batch, bytes))
  case .commitOffsets(let range): return .commitOffsets(seen(range, batch, bytes))
  case .listCommittedOffsets(let range): return .listCommittedOffsets(seen(range, batch, bytes))
  case .replicate(_, let type): return .replicate(type: bytes.slice(type.slice))
  case .refuse(let refusal): return .refused(seen(refusal, bytes))
  }
}

/// The switch has no default, so a new refusal does not compile until it is listed here.
///
/// A refusal of a parser also needs a rule in `NaiveRequest` or `NaiveLimits`, and a seed.
private func seen(_ refusal: Refusal, _ bytes: [UInt8]) -> SeenRefusal {
  switch refusal {
  case .invalidJSON(let error): .invalidJSON(error)
  case .missing(let field): .missing(field)
  case .wrongType(let field): .wrongType(field)
  case .unknownType(let name): .unknownType(bytes.slice(name))
  case .notAMember: .notAMember
  case .lineTooLong: .lineTooLong
  case .tooManyKeys: .tooManyKeys
  case .tooManyNodes: .tooManyNodes
  case .notInitialized, .lineLimitTooLow, .memoryLimit, .allowanceUsedUp, .backlogFull,
    .tooLargeToReplicate,
    .keyTooLongToReplicate, .noOffsetLeft, .recovering, .conflicted:
    preconditionFailure("a parser gave \(refusal), which depends on the state of the node")
  }
}

private func seen(
  _ range: EntryRange, _ batch: borrowing RequestBatch, _ bytes: [UInt8]
) -> [SeenEntry] {
  var entries: [SeenEntry] = []
  for index in range.indices {
    let entry = batch.entries[index]
    entries.append(
      SeenEntry(
        key: seen(entry.key, batch, bytes), name: bytes.slice(entry.name), offset: entry.offset))
  }
  return entries
}

/// Returns the key's bytes, whose start must equal its word.
private func seen(_ key: Key, _ batch: borrowing RequestBatch, _ bytes: [UInt8]) -> [UInt8] {
  let decoded = batch.bytes(of: key, in: bytes.span.bytes).withUnsafeBytes { Array($0) }
  let word = decoded.prefix(8).reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
  precondition(key.word == word, "the word \(key.word) is not that of \(decoded)")
  return decoded
}

extension [UInt8] {
  fileprivate func slice(_ slice: JSONSlice) -> [UInt8] { Array(self[slice.start..<slice.end]) }
}

// MARK: The naive parser

/// Interprets the tree of a line as a request.
///
/// If a name occurs twice, the last value is used.
private struct NaiveRequest {
  let line: [UInt8]

  static func read(_ line: [UInt8]) -> SeenRequest {
    // The decoder looks for an object before anything else.
    let first = line.first { ![0x20, 0x09, 0x0A, 0x0D].contains($0) }
    do throws(JSONError) {
      let tree = try NaiveJSON.read(line)
      return NaiveRequest(line: line).request(tree)
    } catch {
      return .dropped(first == nil || first == 0x7B ? .invalidJSON(error) : .notAnObject)
    }
  }

  /// Returns the sender that a line names before its error.
  ///
  /// A prefix that ends after a top-level member becomes a valid object if a brace is appended.
  static func source(of line: [UInt8], before errorPosition: Int) -> [UInt8]? {
    for end in (0..<errorPosition).reversed() where line[end] == 0x2C || line[end] == 0x7D {
      let message = Array(line[..<end]) + [0x7D]
      if let tree = try? NaiveJSON.read(message) {
        return tree["src"].map { Array(line[$0.range].dropFirst().dropLast()) }
      }
    }
    return nil
  }

  private func request(_ tree: NaiveJSON) -> SeenRequest {
    guard case .object = tree.content else { return .dropped(.notAnObject) }
    guard let source = tree["src"], source.isString, source.range.count > 2 else {
      return .dropped(.noSource)
    }
    let destination = tree["dest"].flatMap { $0.isString ? $0 : nil }
    let body = tree["body"]
    return .request(
      source: contents(source), destination: destination.map(contents) ?? [],
      messageID: body?["msg_id"].flatMap(integerDigits) ?? [],
      operation: operation(hasDestination: tree["dest"], body: body))
  }

  private func operation(hasDestination destination: NaiveJSON?, body: NaiveJSON?) -> SeenOperation
  {
    if let refusal = refusal(destination, .dest, \.isString) { return .refused(refusal) }
    if let refusal = refusal(body, .body, \.isObject) { return .refused(refusal) }
    guard let body else { return .refused(.missing(.body)) }
    if let refusal = refusal(body["type"], .type, \.isString) { return .refused(refusal) }
    if let messageID = body["msg_id"], integerDigits(messageID) == nil {
      return .refused(.wrongType(.messageID))
    }
    guard let type = body["type"], case .string(let name) = type.content else {
      return .refused(.missing(.type))
    }
    switch String(decoding: name, as: UTF8.self) {
    case "send": return send(body)
    case "poll": return offsets(body, SeenOperation.poll)
    case "commit_offsets": return offsets(body, SeenOperation.commitOffsets)
    case "list_committed_offsets": return keys(body)
    case "init": return initialize(body)
    case "replicate": return .replicate(type: contents(type))
    default: return .refused(.unknownType(contents(type)))
    }
  }

  private func send(_ body: NaiveJSON) -> SeenOperation {
    guard let key = body["key"] else { return .refused(.missing(.key)) }
    guard case .string(let bytes) = key.content else { return .refused(.wrongType(.key)) }
    guard let payload = body["msg"] else { return .refused(.missing(.message)) }
    return .send(key: bytes, payload: Array(line[payload.range]))
  }

  private func offsets(
    _ body: NaiveJSON, _ operation: ([SeenEntry]) -> SeenOperation
  ) -> SeenOperation {
    guard let offsets = body["offsets"] else { return .refused(.missing(.offsets)) }
    guard case .object(let members) = offsets.content else {
      return .refused(.wrongType(.offsets))
    }
    var entries: [SeenEntry] = []
    for (index, member) in members.enumerated()
    where !members[(index + 1)...].contains(where: { $0.name == member.name }) {
      // The value of an overridden duplicate is not checked.
      guard let offset = integer(member.value) else { return .refused(.wrongType(.offsets)) }
      entries.append(
        SeenEntry(key: member.name, name: Array(line[member.nameRange]), offset: offset))
    }
    return operation(entries)
  }

  private func keys(_ body: NaiveJSON) -> SeenOperation {
    guard let keys = body["keys"] else { return .refused(.missing(.keys)) }
    guard case .array(let elements) = keys.content else { return .refused(.wrongType(.keys)) }
    var entries: [SeenEntry] = []
    for element in elements {
      guard case .string(let key) = element.content else { return .refused(.wrongType(.keys)) }
      entries.append(SeenEntry(key: key, name: Array(line[element.range]), offset: 0))
    }
    return .listCommittedOffsets(lastOfEachKey(entries))
  }

  private func initialize(_ body: NaiveJSON) -> SeenOperation {
    if let refusal = refusal(body["node_id"], .nodeID, { $0.isString && $0.range.count > 2 }) {
      return .refused(refusal)
    }
    let isArrayOfStrings = { (value: NaiveJSON) in
      guard case .array(let elements) = value.content else { return false }
      return elements.allSatisfy(\.isString)
    }
    if let refusal = refusal(body["node_ids"], .nodeIDs, isArrayOfStrings) {
      return .refused(refusal)
    }
    guard let nodeID = body["node_id"], case .array(let nodeIDs) = body["node_ids"]?.content,
      nodeIDs.contains(where: { $0.string == nodeID.string })
    else { return .refused(.notAMember) }
    return .initialize(nodeID: contents(nodeID))
  }

  /// Returns the refusal for a required field that is missing or has the wrong type.
  private func refusal(
    _ value: NaiveJSON?, _ field: Refusal.Field, _ isRight: (NaiveJSON) -> Bool
  ) -> SeenRefusal? {
    guard let value else { return .missing(field) }
    return isRight(value) ? nil : .wrongType(field)
  }

  private func lastOfEachKey(_ entries: [SeenEntry]) -> [SeenEntry] {
    entries.enumerated().filter { index, entry in
      !entries[(index + 1)...].contains { $0.key == entry.key }
    }.map(\.element)
  }

  private func integer(_ value: NaiveJSON) -> Int64? {
    guard case .number(let text) = value.content else { return nil }
    return try? NaiveJSON.integer(text, as: Int64.self).get()
  }

  /// Returns the digits of a 64-bit integer, without the sign of -0.
  private func integerDigits(_ value: NaiveJSON) -> [UInt8]? {
    integer(value).map { $0 == 0 ? [0x30] : Array(line[value.range]) }
  }

  /// The contents between the quotes of a string.
  private func contents(_ value: NaiveJSON) -> [UInt8] {
    Array(line[value.range].dropFirst().dropLast())
  }
}

/// Limits that are low enough for short inputs to reach, and the refusals that they may cause.
private struct NaiveLimits {
  static let lineByteCountMax: Int = 200
  /// This limit allows only one name in `node_ids`.
  static let keyCountMax: Int = 3

  let line: [UInt8]

  func allow(_ limited: SeenRequest, unlimited: SeenRequest) -> Bool {
    guard line.count <= Self.lineByteCountMax else {
      guard case .request(let source, _, _, let operation) = limited else {
        return limited == .dropped(.tooLong(limit: Self.lineByteCountMax))
      }
      return operation == .refused(.lineTooLong)
        && source == NaiveRequest.source(of: line, before: Self.lineByteCountMax)
    }
    guard case .request(_, _, _, let operation) = limited else { return limited == unlimited }
    switch operation {
    case .refused(.tooManyKeys): return count(in: ["keys", "offsets"]) > Self.keyCountMax
    case .refused(.tooManyNodes): return count(in: ["node_ids"]) > 1
    case .poll(let entries), .commitOffsets(let entries), .listCommittedOffsets(let entries):
      return entries.count <= Self.keyCountMax && limited == unlimited
    default: return limited == unlimited
    }
  }

  /// The number of elements and members in all fields of these names, even in replaced ones.
  private func count(in fields: [String]) -> Int {
    let bodies: [NaiveJSON] = (try? NaiveJSON.read(line))?.all("body") ?? []
    return bodies.flatMap { fields.flatMap($0.all) }.reduce(0) { count, value in
      switch value.content {
      case .array(let elements): count + elements.count
      case .object(let members): count + members.count
      default: count
      }
    }
  }
}

extension NaiveJSON {
  /// The bytes of a string, without escapes; nil for any other value.
  fileprivate var string: [UInt8]? {
    if case .string(let bytes) = content { bytes } else { nil }
  }

  fileprivate var isString: Bool { string != nil }

  fileprivate var isObject: Bool {
    if case .object = content { true } else { false }
  }

  /// Returns the last member with a name, or nil if there is none or the value is not an object.
  fileprivate subscript(name: String) -> NaiveJSON? { all(name).last }

  /// The members of a name, in order.
  fileprivate func all(_ name: String) -> [NaiveJSON] {
    guard case .object(let members) = content else { return [] }
    return members.filter { $0.name == Array(name.utf8) }.map(\.value)
  }
}
