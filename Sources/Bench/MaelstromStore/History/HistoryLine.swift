import MKPlatform

/// The kind of an operation in a history: Jepsen's `:f`.
package struct OperationName: Equatable, Sendable {
  package let rawValue: String

  package static let poll: OperationName = OperationName(rawValue: "poll")
  package static let assign: OperationName = OperationName(rawValue: "assign")
  package static let crash: OperationName = OperationName(rawValue: "crash")
  package static let startPartition: OperationName = OperationName(rawValue: "start-partition")
  package static let stopPartition: OperationName = OperationName(rawValue: "stop-partition")
  package static let kill: OperationName = OperationName(rawValue: "kill")
  package static let start: OperationName = OperationName(rawValue: "start")
  package static let pause: OperationName = OperationName(rawValue: "pause")
  package static let resume: OperationName = OperationName(rawValue: "resume")
  /// The operations of the nemesis that begin or end a known fault.
  private static let ofFaults: [OperationName] = [
    .startPartition, .stopPartition, .kill, .start, .pause, .resume,
  ]
  /// An operation that no checker looks at, or one of the nemesis that is not about a known fault.
  static let ignored: OperationName = OperationName(rawValue: "debug-topic-partitions")
}

extension OperationName {
  /// Reads a keyword without its colon; `nil` if a client's is not a short lowercase name.
  init?(_ keyword: String, isNemesis: Bool) {
    self.init(rawValue: keyword)
    if isNemesis, !Self.ofFaults.contains(self) { self = .ignored }
    guard 1...40 ~= rawValue.utf8.count,
      rawValue.utf8.allSatisfy({ 0x61...0x7A ~= $0 || $0 == 0x2D || $0 == 0x5F })
    else { return nil }
  }
}

/// The `:type` of a line that completes an operation.
package enum StoredOutcome: String {
  case ok, fail, info
}

/// One line of a history: the invocation or the completion of an operation.
package struct HistoryLine {
  /// The outcome; `nil` for an invocation.
  package let outcome: StoredOutcome?
  /// The process; `nil` for the nemesis.
  package let process: Int32?
  package let name: OperationName
  /// Nanoseconds from the start of the run.
  package var time: Int64
  /// The byte range of the line's EDN value.
  package let value: Range<Int>
  let error: Range<Int>?
  /// Whether this is one of the final reads, on which the verdict depends.
  package var isFinal = false
  /// Whether an assign rewinds every key to its start, which sends no request to the node.
  var seeksToBeginning = false
  /// The line's `:index`, which counts the lines of a complete history from 0.
  var index: Int?
}

extension HistoryLine {
  /// A hash of the operation on this line, which tells whether a second pass has read the same.
  func fingerprint(_ bytes: RawSpan) -> Int {
    var hasher: Hasher = Hasher()
    hasher.combine(outcome)
    hasher.combine(process)
    hasher.combine(name.rawValue)
    hasher.combine(time)
    // SAFETY: the buffer is the span's, and is used only within the closure.
    unsafe bytes.extracting(value).withUnsafeBytes { unsafe hasher.combine(bytes: $0) }
    return hasher.finalize()
  }

  /// Parses a line of `history.edn`.
  ///
  /// Members may appear in any order, and unknown members are ignored.
  init(_ line: RawSpan) throws(DataError) {
    var type: String?
    var keyword: String = ""
    var process: String?
    var time: Int64?
    var value: Range<Int>?
    var error: Range<Int>?
    var isFinal = false
    var seeksToBeginning = false
    var index: Int?
    guard Self.endsWithBrace(line) else { throw .ended }
    var scanner = EDNScanner(line)
    try scanner.beginMap()
    // An exception may contain names that are not valid EDN; the members before it are still used.
    while let member = try? scanner.nextName() {
      guard let found = try? scanner.skipValue() else { break }
      switch line.extracting(member) {
      case "type": type = Self.keyword(found, line)
      case "f": keyword = Self.keyword(found, line)
      case "index": index = Int(Self.text(found, line))
      case "process": process = Self.text(found, line)
      case "time": time = Int64(Self.text(found, line))
      case "value": value = found
      case "error": error = found
      case "final?": isFinal = Self.text(found, line) == "true"
      case "seek-to-beginning?": seeksToBeginning = Self.text(found, line) == "true"
      default: break
      }
    }
    let name: OperationName? = OperationName(keyword, isNemesis: process == ":nemesis")
    guard let type, let name, let process, let time, (0...DataLimits.timeMax).contains(time),
      let value
    else { throw .malformed }
    self.init(
      outcome: try Self.outcome(type), process: try Self.process(process), name: name, time: time,
      value: value, error: error, isFinal: isFinal, seeksToBeginning: seeksToBeginning, index: index
    )
  }

  /// Whether the last byte other than a space closes a map; a truncated line seldom does.
  private static func endsWithBrace(_ line: RawSpan) -> Bool {
    var end: Int = line.byteCount
    while end > 0, line.byte(at: end - 1) <= 0x20 { end -= 1 }
    return end > 0 && line.byte(at: end - 1) == UInt8(ascii: "}")
  }

  /// The outcome that a line's `:type` names; `nil` for an invocation.
  static func outcome(_ type: String) throws(DataError) -> StoredOutcome? {
    if type == "invoke" { return nil }
    guard let outcome: StoredOutcome = StoredOutcome(rawValue: type) else { throw .malformed }
    return outcome
  }

  /// The number of a process; `nil` for the nemesis.
  static func process(_ text: String) throws(DataError) -> Int32? {
    if text == ":nemesis" { return nil }
    guard let process = Int32(text), process >= 0 else { throw .malformed }
    return process
  }

  private static func text(_ range: Range<Int>, _ line: RawSpan) -> String {
    String(decoding: line.extracting(range).copy, as: UTF8.self)
  }

  private static func keyword(_ range: Range<Int>, _ line: RawSpan) -> String {
    text(range.dropFirst(), line)
  }
}

/// Lets a switch compare bytes with literals.
private func ~= (text: StaticString, bytes: RawSpan) -> Bool {
  guard bytes.byteCount == text.utf8CodeUnitCount else { return false }
  // SAFETY: a literal is never freed, and the guard shows that it has `bytes.byteCount` bytes.
  let literal = unsafe UnsafeRawBufferPointer(start: text.utf8Start, count: bytes.byteCount)
  return unsafe bytes.isEqual(to: literal.bytes)
}
