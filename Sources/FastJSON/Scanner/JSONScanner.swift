/// Walks over one JSON text, byte by byte checked, without building anything.
///
/// The scanner is a cursor: each call reads the next piece of the text, checks it against RFC 8259
/// and moves on. What it hands out are views (`JSONSlice`, `JSONString`) or numbers; the bytes belong
/// to the caller. Nothing is allocated, unless the caller walks more than 32 containers deep.
///
///     var scanner = JSONScanner(line)
///     try scanner.beginObject()
///     while let name = try scanner.nextName() {
///       if scanner.matches(name, "offset") {
///         offset = try scanner.integer()
///       } else if scanner.matches(name, "tags") {
///         try scanner.beginArray()
///         while try scanner.nextElement() { tags.append(scanner.text(of: try scanner.string())) }
///       } else {
///         try scanner.skipValue()
///       }
///     }
///     try scanner.end()
///
/// Where strings may have escapes and no `String` is needed, `string(decodedIn:)` gives their bytes in one pass.
///
/// The caller follows the grammar by calling `nextName` (or `nextElement`) and then reading exactly
/// one value, until there are no more. Any value may be read by the method for its kind, or stepped
/// over by `skipValue`, which checks it just as strictly.
///
/// Between the calls the scanner remembers which containers are open and what may come next, so that
/// it cannot be led past a fault: a call that does not belong where it is made (a name where a value
/// is due, an element of an object, the same value twice, the end before all containers have ended)
/// throws `misplacedCall`, whatever the text. So if calls in any order have led to `end()` and it
/// has not thrown, the text is one valid value.
///
/// After a call has thrown, the position is unspecified, and every further call throws. A scanner
/// can be moved back to a `mark`, also after an error: to look ahead, or to read a value in another
/// way.
///
/// ## Differences and choices
///
/// The grammar is RFC 8259's to the last byte, also in values that are skipped. Where the RFC
/// leaves a choice, the scanner takes the one that keeps data unharmed:
///
/// - A byte-order mark is refused (§8.1 allows either). The error names it, as it does UTF-16 and UTF-32.
/// - `\uD800` … `\uDFFF` outside of a pair are accepted (§8.2): a slice passes them on unchanged,
///   and `decode` gives each its own three bytes, so that two different strings stay different.
/// - Names that occur twice in one object are all reported, in order (§4). The caller decides.
/// - A number may be of any size as a slice (§6); `integer` and `double` refuse what does not fit.
/// - `-0` is an integer and equals 0.
/// - Containers may be nested 1,024 deep (§9), however large the text is. No method recurses.
@frozen
public struct JSONScanner: ~Copyable, ~Escapable {
  /// The text.
  public let bytes: RawSpan

  /// Byte offset of the next byte that has not been read, in `0...bytes.byteCount`.
  @inlinable
  public var position: Int { cursor }

  @usableFromInline var cursor: Int

  /// Which positions a whole word may be loaded from.
  @usableFromInline let bounds: WordBounds

  /// Where the scanner began.
  @usableFromInline let start: Int

  /// How many containers were open where the scanner began.
  @usableFromInline let surroundingDepth: Int

  /// The containers that have begun since and not ended.
  @usableFromInline var open: EnclosingContainers

  /// What may be read next.
  @usableFromInline var due: Due

  @usableFromInline var indentation = Indentation()

  /// How many containers may be open at once.
  ///
  /// RFC 8259 §9 allows a limit; real documents stay far below this one, and what is kept for each
  /// level fits in 128 bytes of stack.
  @inlinable
  public static var maximumDepth: Int { 1024 }

  /// A scanner that stands at the byte `position` of a text, within `depth` containers.
  ///
  /// A scanner that begins in the middle of a text, after a stretch that the caller has read in some
  /// other way, reads the one value that begins there. The containers that are open around it count
  /// towards its limit; that they end is nothing that it can see, so `end` throws.
  ///
  /// - Precondition: `position` is in `0...bytes.byteCount`, `depth` in `0...maximumDepth`.
  @inlinable
  @inline(__always)
  @_lifetime(copy bytes)
  public init(_ bytes: RawSpan, from position: Int = 0, depth: Int = 0) {
    precondition(position >= 0 && position <= bytes.byteCount, "the position is not in the text")
    precondition(depth >= 0 && depth <= Self.maximumDepth, "deeper than the limit")
    self.bytes = bytes
    cursor = position
    bounds = WordBounds(byteCount: bytes.byteCount)
    start = position
    surroundingDepth = depth
    open = EnclosingContainers(depth: depth)
    due = .value(bytes.byteOrZero(at: position))
  }

  // MARK: What comes next

  /// The kind of the value that comes next, judged by its first byte.
  ///
  /// Steps over whitespace only.
  ///
  /// - Throws: `expectedValue` if no value begins, `unexpectedEnd` at the end of the text,
  ///   `misplacedCall` if no value is due.
  @inlinable
  @inline(__always)
  public mutating func peek() throws(JSONError) -> JSONKind {
    // A `switch` would become a table of jumps, which processors predict worse than these tests.
    let byte = due.byte
    if byte == ASCII.quote { return .string }
    if byte | 0x20 == ASCII.openBrace { return byte == ASCII.openBrace ? .object : .array }
    if Self.beginsNumber(byte) { return .number }
    if byte == ASCII.n { return .null }
    if byte == ASCII.t || byte == ASCII.f { return .boolean }
    return try peekAfterWhitespace()
  }

  /// The same if no value begins at the position.
  @usableFromInline
  @inline(never)
  mutating func peekAfterWhitespace() throws(JSONError) -> JSONKind {
    guard due.isValue else { throw misplacedCall() }
    guard due == .value else { throw failure(.expectedValue) }
    due = .value(skipWhitespace())
    guard due != .value else { throw failure(.expectedValue) }
    return try peek()
  }

  /// Checks that only whitespace is left: the text is one value and nothing else (RFC 8259 §2).
  ///
  /// After this nothing may be read any more.
  ///
  /// - Throws: `trailingBytes`, with the offset of the first of them; `misplacedCall` if the value
  ///   has not been read to its end.
  @inlinable
  @inline(__always)
  public mutating func end() throws(JSONError) {
    guard due == .end, surroundingDepth == 0 else { throw misplacedCall() }
    due = .nothing
    if cursor < bytes.byteCount { _ = skipWhitespace() }
    guard cursor == bytes.byteCount else { throw failure(.trailingBytes) }
  }

  // MARK: Steps that the methods for all kinds of values share

  /// How many containers have begun and not ended, those around the scanner's beginning included.
  @inlinable
  var depth: Int { open.depth }

  /// What may be read after the next value, which the innermost container decides.
  @inlinable
  @inline(__always)
  var dueAfterValue: Due { open.dueAfterValue }

  /// Makes sure that a value is due, and begins to read it.
  ///
  /// Until it has been read, nothing is due: so an error on the way leaves a scanner that refuses
  /// every further call.
  @inlinable
  @inline(__always)
  mutating func takeUpValue() throws(JSONError) {
    guard due.isValue else { throw misplacedCall() }
    due = .nothing
  }

  /// Reads the byte that opens a container.
  @inlinable
  @inline(__always)
  mutating func begin(
    _ byte: UInt8, isObject: Bool, else kind: JSONError.Kind
  ) throws(JSONError) {
    guard _fastPath(due.byte == byte && depth < Self.maximumDepth && !open.isFull)
    else { return try beginAny(byte, isObject: isObject, else: kind) }
    cursor &+= 1
    open.pushInRegister(isObject: isObject)
    due = isObject ? .firstName : .firstElement
  }

  /// The slow path: handles leading whitespace and errors.
  @usableFromInline
  @inline(never)
  mutating func beginAny(
    _ byte: UInt8, isObject: Bool, else kind: JSONError.Kind
  ) throws(JSONError) {
    try takeUpValue()
    guard skipWhitespace() == byte else { throw failure(kind) }
    guard depth < Self.maximumDepth else { throw failure(.tooDeep) }
    cursor &+= 1
    open.push(isObject: isObject)
    due = isObject ? .firstName : .firstElement
  }

  /// Reads the byte that closes the innermost container, at `place`.
  @inline(__always)
  mutating func endContainer(at place: Int) {
    cursor = place &+ 1
    open.pop()
    due = dueAfterValue
  }

  /// The same if that needs no call.
  ///
  /// - Returns: whether it was read.
  @inlinable
  @inline(__always)
  mutating func endUsualContainer(at place: Int) -> Bool {
    guard open.popInRegister() else { return false }
    cursor = place &+ 1
    due = dueAfterValue
    return true
  }

  /// The next token, if usual whitespace or none stands before it.
  @inline(__always)
  mutating func usualToken(_ level: Indentation.Level, from start: Int) -> Token? {
    indentation.usualToken(level, from: start, in: bytes, within: bounds)
  }

  /// Moves to the next member or element of a container, after any whitespace, or reads the container's end.
  ///
  /// - Returns: the first byte of the member or element; nil if the container has ended.
  @inline(__always)
  mutating func anyNextItem(
    isFirst: Bool, before closing: UInt8, else kind: JSONError.Kind
  ) throws(JSONError) -> UInt8? {
    var token = bytes.firstToken(from: cursor, within: bounds)
    if token.byte == closing {
      endContainer(at: token.place)
      return nil
    }
    if !isFirst {
      guard token.byte == ASCII.comma else { throw failure(kind, movingTo: token.place) }
      token = bytes.firstToken(from: token.place &+ 1, within: bounds)
    }
    cursor = token.place
    due = .nothing
    return token.byte
  }

  /// The error for a misplaced call; all later calls are refused.
  @usableFromInline
  @inline(never)
  mutating func misplacedCall() -> JSONError {
    due = .nothing
    return JSONError(.misplacedCall, at: cursor)
  }

  /// The same for an error in the text at `place`.
  @inline(never)
  mutating func failure(_ kind: JSONError.Kind, movingTo place: Int) -> JSONError {
    cursor = place
    due = .nothing
    return failure(kind)
  }

  /// An error at the position, or `unexpectedEnd` if no byte is left to blame.
  @usableFromInline
  @inline(never)
  mutating func failure(_ kind: JSONError.Kind) -> JSONError {
    var error: JSONError = JSONError(cursor < bytes.byteCount ? kind : .unexpectedEnd, at: cursor)
    error.cause = bytes.cause(of: error, inTextAt: start)
    return error
  }
}

extension RawSpan {
  /// Returns the cause of an error of a scanner that began at `start`, with what was found if that explains it.
  fileprivate func cause(of error: JSONError, inTextAt start: Int) -> JSONError.Cause {
    // A text in another encoding fails at its first or second byte.
    if error.offset - start <= 1,
      let detected = TextEncoding.detect(in: extracting(droppingFirst: start))
    {
      return .otherEncoding(error.kind, detected.encoding)
    }
    switch error.kind {
    case .expectedObject, .expectedArray, .expectedString, .expectedNumber, .expectedBoolean,
      .expectedNull:
      // After a letter, the error is within a misspelt literal.
      let isInLiteral: Bool = error.offset > start && byteOrZero(at: error.offset - 1) &- 0x61 < 26
      guard !isInLiteral, let found = kind(at: error.offset) else { return error.cause }
      return .otherValue(error.kind, found)
    default:
      return error.cause
    }
  }

  /// Returns the kind of the value that begins at a position, if one does.
  private func kind(at position: Int) -> JSONKind? {
    switch byteOrZero(at: position) {
    case ASCII.openBrace: .object
    case ASCII.openBracket: .array
    case ASCII.quote: .string
    case ASCII.minus, ASCII.zero...ASCII.nine: .number
    case _ where matches("true", at: position) || matches("false", at: position): .boolean
    case _ where matches("null", at: position): .null
    default: nil
    }
  }
}
