import FastJSON

/// The naive twin of the scanner's state machine, which determines the calls that may come next.
///
/// It keeps a list of the open containers and reads with `NaiveReader`, so it shares no code with
/// the scanner.
struct NaiveWalk {
  private(set) var reader: NaiveReader
  /// The open containers, the innermost last; whether each is an object.
  private(set) var containers: [Bool] = []
  private(set) var state = State.value

  enum State { case value, firstMember, afterValue, nothing }

  /// The result of a call and the position after it, or the reason for its rejection.
  enum Outcome: Equatable {
    case gave(String, at: Int)
    /// The document is invalid.
    case refused
    /// The call is out of order, regardless of the document.
    case misplaced
  }

  init(_ text: [UInt8]) { reader = NaiveReader(text: text) }

  /// The outcome of a call of the scanner.
  mutating func call(_ call: ScannerCall) -> Outcome {
    guard isInOrder(call) else {
      state = .nothing
      return .misplaced
    }
    do throws(JSONError) {
      let given = try obey(call)
      return .gave(given, at: reader.offset)
    } catch {
      if call != .peek { state = .nothing }
      return .refused
    }
  }

  private func isInOrder(_ call: ScannerCall) -> Bool {
    let isBetween = state == .firstMember || state == .afterValue
    return switch call {
    case .nextName: isBetween && containers.last == true
    case .nextElement: isBetween && containers.last == false
    case .end: state == .afterValue && containers.isEmpty
    default: state == .value
    }
  }

  private mutating func obey(_ call: ScannerCall) throws(JSONError) -> String {
    reader.skipWhitespace()
    let start = reader.offset
    switch call {
    case .peek: return "\(try kind())"
    case .beginObject: return try enter("{", isObject: true)
    case .beginArray: return try enter("[", isObject: false)
    case .nextName: return try nextName()
    case .nextElement: return try nextElement()
    case .string:
      guard reader.next == 0x22 else { throw reader.failure(.expectedString) }
      _ = try reader.string()
      state = .afterValue
      return "\(start + 1)..<\(reader.offset - 1)"
    case .integer, .double:
      guard try kind() == .number else { throw reader.failure(.expectedNumber) }
      let digits = String(decoding: try reader.number(), as: UTF8.self)
      state = .afterValue
      if call == .integer, let integer = Int64(digits) { return "\(integer)" }
      if call == .double, let double = Double(digits), double.isFinite { return "\(double)" }
      throw reader.failure(.numberOutOfRange)
    case .boolean:
      guard try kind() == .boolean else { throw reader.failure(.expectedBoolean) }
      let isTrue = reader.next == UInt8(ascii: "t")
      try reader.literal(isTrue ? "true" : "false")
      state = .afterValue
      return "\(isTrue)"
    case .null:
      try reader.literal("null")
      state = .afterValue
      return ""
    case .value, .skipValue, .skipMatchedValue:
      reader.depth = containers.count
      _ = try reader.value()
      state = .afterValue
      return call == .value ? "\(start)..<\(reader.offset)" : ""
    case .end:
      guard reader.next == nil else { throw reader.failure(.trailingBytes) }
      state = .nothing
      return ""
    }
  }

  private func kind() throws(JSONError) -> JSONKind {
    switch reader.next.map(Unicode.Scalar.init) {
    case "{": return .object
    case "[": return .array
    case "\"": return .string
    case "-", "0", "1", "2", "3", "4", "5", "6", "7", "8", "9": return .number
    case "t", "f": return .boolean
    case "n": return .null
    default: throw reader.failure(.expectedValue)
    }
  }

  private mutating func enter(
    _ bracket: Unicode.Scalar, isObject: Bool
  ) throws(JSONError) -> String {
    guard containers.count < NaiveReader.depthMax, reader.take(bracket) else {
      throw reader.failure(.tooDeep)
    }
    containers.append(isObject)
    state = .firstMember
    return ""
  }

  /// Consumes the closing bracket or the required comma, and returns whether the container has
  /// ended.
  private mutating func hasEnded(_ bracket: Unicode.Scalar) throws(JSONError) -> Bool {
    if reader.take(bracket) {
      containers.removeLast()
      state = .afterValue
      return true
    }
    if state == .afterValue {
      guard reader.take(",") else { throw reader.failure(.expectedCommaOrBrace) }
      reader.skipWhitespace()
    }
    state = .value
    return false
  }

  private mutating func nextName() throws(JSONError) -> String {
    if try hasEnded("}") { return "no name" }
    guard reader.next == 0x22 else { throw reader.failure(.expectedName) }
    let start = reader.offset + 1
    _ = try reader.string()
    let end = reader.offset - 1
    reader.skipWhitespace()
    guard reader.take(":") else { throw reader.failure(.expectedColon) }
    reader.skipWhitespace()
    return "\(start)..<\(end)"
  }

  private mutating func nextElement() throws(JSONError) -> String {
    if try hasEnded("]") { return "false" }
    guard reader.next != UInt8(ascii: "]") else { throw reader.failure(.expectedValue) }
    return "true"
  }

  /// Returns one of the calls that are valid here, selected by `choice`.
  func sensibleCall(_ choice: UInt8) -> ScannerCall {
    guard state == .value else {
      return containers.last.map { $0 ? .nextName : .nextElement } ?? .end
    }
    var ahead = self
    ahead.reader.skipWhitespace()
    let calls: [ScannerCall]
    switch try? ahead.kind() {
    case .object: calls = [.beginObject, .beginObject, .beginObject]
    case .array: calls = [.beginArray, .beginArray, .beginArray]
    case .string: calls = [.string]
    case .number: calls = [.double, .integer]
    case .boolean: calls = [.boolean]
    case .null: calls = [.null]
    case nil: calls = []
    }
    let all = calls + [.value, .skipValue, .skipMatchedValue, .peek]
    return all[Int(choice) % all.count]
  }

  /// Where the next value ends, if it is valid.
  var valueEnd: Int? {
    var ahead = reader
    ahead.depth = containers.count
    guard state == .value, (try? ahead.value()) != nil else { return nil }
    return ahead.offset
  }
}
