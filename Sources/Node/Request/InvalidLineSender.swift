import FastJSON
import Platform

// Who sent a line that is not valid JSON? A wrong answer is worse than none: Maelstrom listens no more
// to a node that answers a client that has not asked, and a client that is told of another request's
// failure believes it. So the line is read as a sequence of members, and what is believed is this:
//
// - A member counts if it is whole: after `{` or `,` a name, a colon and a value, each valid by itself,
//   and then `,` or `}`. So `"src":"c1" "c9",` names no sender.
// - `src` counts only before the first fault: up to there the line is valid, and where it stands is
//   certain. After a fault the brackets may be other ones than the sender meant.
// - What is not whole is stepped over as one member, from the `{` or `,` before it to the `,` or `}`
//   after it, as quotes and brackets show, which have to match in kind. A backslash outside of quotes
//   shows that the quotes are out of step, and then nothing is believed.
// - Of a name that occurs twice the last counts, as in a line that is valid; even if that one is not
//   whole or of a wrong kind, and then there is none.
// - `msg_id` is a member of `body`, which is a member of the message; names may be written with escapes,
//   as everywhere. The message ends with the line. A line that was cut off is not answered.
//
// Each byte is looked at three times at most: as a member of the body, as one of the message, and when
// it is stepped over. Hardly any line is read in this way, so nothing here is done for speed.

/// Finds the sender of a line that is not valid JSON, and the number of the request.
///
/// A payload with a bad escape or invalid UTF-8 makes the whole line invalid. Without an error reply, its
/// sender would wait five seconds.
struct InvalidLineSender: ~Escapable {
  private let text: RawSpan
  private var position: Int
  /// Whether something has been stepped over.
  private var isAfterFault = false

  private var source: JSONSlice?
  private var destination: JSONSlice?
  private var messageID: JSONSlice?

  /// The line begins at `start` and ends with the text.
  @_lifetime(copy text)
  init(_ text: RawSpan, from start: Int) {
    self.text = text
    position = start
  }

  /// The members that are looked for.
  private enum Field {
    case source, destination, body, messageID, other
  }

  /// Reads the line, and returns a request that refuses it; nil if the sender is not certain.
  mutating func request(refusedFor error: JSONError) -> Request? {
    guard advance(over: "{"), readMembers(depth: 1) else { return nil }
    skipBlanks()
    guard position == text.byteCount, let source, source.count > 0, let destination, let messageID
    else { return nil }
    return Request(
      source: source, destination: destination, messageID: messageID,
      operation: .refuse(.invalidJSON(error)))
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
      forget(field)
      isAfterFault = true
      guard let end = endOfMember(from: start) else { return false }
      position = end
    } while advance(over: ",")
    return advance(over: "}")
  }

  /// Reads the name of a member; nil if there is none that is valid.
  private mutating func readName(depth: Int) -> Field? {
    skipBlanks()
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
    skipBlanks()
    if field == .body, advance(over: "{") { return readMembers(depth: 2) }
    var scanner = JSONScanner(text, from: position, depth: depth)
    guard let value = try? scanner.value() else { return false }
    position = value.end
    switch field {
    case .source: if !isAfterFault { source = contents(of: value) }
    case .destination: destination = contents(of: value)
    case .messageID: messageID = scanner.integer(in: value)?.digits
    case .body, .other: break
    }
    return true
  }

  /// Takes back what a member has said.
  private mutating func forget(_ field: Field?) {
    switch field {
    case .source: source = nil
    case .destination: destination = nil
    case .body, .messageID: messageID = nil
    case .other, nil: break
    }
  }

  /// What stands between the quotes of a valid value; nil if it is no string.
  private func contents(of value: JSONSlice) -> JSONSlice? {
    guard text.byte(at: value.start) == UInt8(ascii: "\"") else { return nil }
    return JSONSlice(start: value.start + 1, end: value.end - 1)
  }

  /// Where a member ends that begins at `start`, whatever it holds: at the comma after it, or at the
  /// brace that closes what it is a member of.
  private func endOfMember(from start: Int) -> Int? {
    var next = start
    // The brackets that close what is open, the innermost last.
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

  /// The position after the closing quote of what begins with a quote at `start`.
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

  /// Steps over whitespace and, if it comes next, a byte.
  private mutating func advance(over byte: Unicode.Scalar) -> Bool {
    guard isNext(byte) else { return false }
    position += 1
    return true
  }

  /// Steps over whitespace and tells whether a byte comes next.
  private mutating func isNext(_ byte: Unicode.Scalar) -> Bool {
    skipBlanks()
    return position < text.byteCount && text.byte(at: position) == UInt8(ascii: byte)
  }

  private mutating func skipBlanks() {
    while position < text.byteCount {
      switch text.byte(at: position) {
      case 0x20, 0x09, 0x0D, 0x0A: position += 1
      default: return
      }
    }
  }
}
