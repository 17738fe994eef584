import FastJSON
import MKPlatform

// A misdirected error reply is worse than none: Maelstrom stops reading a node that replies to a client without
// a pending request, and a client would attribute the error to another request. So the line is parsed as a
// sequence of members, by these rules:
//
// - A member counts only if it is well-formed: `{` or `,`, a valid name, a colon, a valid value, and then `,`
//   or `}`. So `"src":"c1" "c9",` names no sender.
// - `src` counts only before the first error, because the nesting is uncertain after it.
// - A malformed member is skipped up to the next `,` or `}`, by matching quotes and brackets. A backslash outside
//   of quotes shows that the quotes are unbalanced, and the line is then dropped.
// - Of duplicate names the last counts, as in a valid line, even if it is malformed or has the wrong type.
// - `msg_id` must be a member of `body`. Names may contain escapes. A truncated line gets no reply.
//
// Of a line that exceeds the limit, only the beginning is known. It is read up to the first member
// that is malformed or incomplete. `src` alone suffices, because a client that waits for a `msg_id`
// skips a reply without one.
//
// Each byte is read at most three times: in the body, in the message, and when it is skipped. Invalid lines
// are rare, so this code is not optimised.

/// Finds the sender of a line that is too long or not valid JSON, and the `msg_id` of the request.
///
/// A payload with a bad escape or invalid UTF-8 makes the whole line invalid. Without an error reply, its
/// sender would wait five seconds.
struct InvalidLineSender: ~Escapable {
  private let text: RawSpan
  private var position: Int
  /// Whether a malformed member has been skipped.
  private var isAfterError = false
  /// Whether the text is only the beginning of a line.
  private var isBeginning: Bool = false

  private var source: JSONSlice?
  private var destination: JSONSlice?
  private var messageID: JSONSlice?

  /// Creates a parser for the line from `start` to the end of `text`.
  @_lifetime(copy text)
  init(_ text: RawSpan, from start: Int) {
    self.text = text
    position = start
  }

  /// The members that matter.
  private enum Field {
    case source, destination, body, messageID, other
  }

  /// Reads the line, and returns a request that refuses it; nil if the sender is not certain.
  mutating func request(refusedFor error: JSONError) -> Request? {
    guard advance(over: "{"), readMembers(depth: 1) else { return nil }
    skipWhitespace()
    guard position == text.byteCount, let source, source.count > 0, let destination, let messageID
    else { return nil }
    return Request(
      source: source, destination: destination, messageID: messageID,
      operation: .refuse(.invalidJSON(error)))
  }

  /// Reads the text as the beginning of a line that exceeds `limit`.
  ///
  /// - Returns: a request that refuses the line; nil if the sender is not certain.
  mutating func request(exceeding limit: Int) -> Request? {
    isBeginning = true
    guard advance(over: "{") else { return nil }
    _ = readMembers(depth: 1)
    guard let source, source.count > 0 else { return nil }
    return Request(
      source: source, destination: destination ?? JSONSlice(start: 0, end: 0), messageID: messageID,
      operation: .refuse(.lineTooLong(limit: limit)))
  }

  /// Reads an object from after its opening brace to after its closing one.
  ///
  /// - Parameter depth: 1 for the message, 2 for its body.
  /// - Returns: whether it has the shape of an object.
  private mutating func readMembers(depth: Int) -> Bool {
    if advance(over: "}") { return true }
    repeat {
      let start = position
      let field = readName(depth: depth)
      forget(field)
      if let field, readValue(of: field, depth: depth), isNext(",") || isNext("}") { continue }
      // The beginning of a body may hold a complete `msg_id`.
      if !isBeginning || field != .body { forget(field) }
      isAfterError = true
      guard !isBeginning, let end = endOfMember(from: start) else { return false }
      position = end
    } while advance(over: ",")
    return advance(over: "}")
  }

  /// Reads the name of a member; nil if there is none that is valid.
  private mutating func readName(depth: Int) -> Field? {
    skipWhitespace()
    var scanner = JSONScanner(text, from: position)
    guard let name = try? scanner.string() else { return nil }
    position = scanner.position
    if depth == 2 { return scanner.matches(name, "msg_id") ? .messageID : .other }
    if scanner.matches(name, "src") { return .source }
    if scanner.matches(name, "dest") { return .destination }
    return scanner.matches(name, "body") ? .body : .other
  }

  /// Reads the colon and the value of a member.
  ///
  /// - Returns: whether both are valid.
  private mutating func readValue(of field: Field, depth: Int) -> Bool {
    guard advance(over: ":") else { return false }
    skipWhitespace()
    if field == .body, advance(over: "{") { return readMembers(depth: 2) }
    var scanner = JSONScanner(text, from: position, depth: depth)
    guard let value = try? scanner.value() else { return false }
    position = value.end
    switch field {
    case .source: if !isAfterError { source = contents(of: value) }
    case .destination: destination = contents(of: value)
    case .messageID: messageID = scanner.integer(in: value)?.digits
    case .body, .other: break
    }
    return true
  }

  /// Discards the value of a field.
  private mutating func forget(_ field: Field?) {
    switch field {
    case .source: source = nil
    case .destination: destination = nil
    case .body, .messageID: messageID = nil
    case .other, nil: break
    }
  }

  /// Returns the contents of a valid value between its quotes; nil if it is not a string.
  private func contents(of value: JSONSlice) -> JSONSlice? {
    guard text.byte(at: value.start) == UInt8(ascii: "\"") else { return nil }
    return JSONSlice(start: value.start + 1, end: value.end - 1)
  }

  /// Returns the position of the comma or closing brace after the possibly malformed member at `start`.
  private func endOfMember(from start: Int) -> Int? {
    var next = start
    // The expected closing brackets, the innermost last.
    var closing: [UInt8] = []
    while next < text.byteCount {
      let byte = text.byte(at: next)
      switch byte {
      case UInt8(ascii: "\""):
        guard let end = endOfString(from: next) else { return nil }
        next = end
        continue
      case UInt8(ascii: "\\"): return nil
      case UInt8(ascii: "{"): closing.append(UInt8(ascii: "}"))
      case UInt8(ascii: "["): closing.append(UInt8(ascii: "]"))
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        guard let expected = closing.popLast() else {
          return byte == UInt8(ascii: "}") ? next : nil
        }
        guard byte == expected else { return nil }
      case UInt8(ascii: ","): if closing.isEmpty { return next }
      default: break
      }
      next += 1
    }
    return nil
  }

  /// Returns the position after the closing quote of the possibly invalid string at `start`.
  private func endOfString(from start: Int) -> Int? {
    var next = start + 1
    while next < text.byteCount {
      switch text.byte(at: next) {
      case UInt8(ascii: "\\"): next += 2
      case UInt8(ascii: "\""): return next + 1
      default: next += 1
      }
    }
    return nil
  }

  /// Skips whitespace, and then the byte if it comes next.
  private mutating func advance(over byte: Unicode.Scalar) -> Bool {
    guard isNext(byte) else { return false }
    position += 1
    return true
  }

  /// Skips whitespace, and returns whether the byte comes next.
  private mutating func isNext(_ byte: Unicode.Scalar) -> Bool {
    skipWhitespace()
    return position < text.byteCount && text.byte(at: position) == UInt8(ascii: byte)
  }

  private mutating func skipWhitespace() {
    while position < text.byteCount {
      switch text.byte(at: position) {
      case 0x20, 0x09, 0x0D, 0x0A: position += 1
      default: return
      }
    }
  }
}
