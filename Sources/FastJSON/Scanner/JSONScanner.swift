/// A validating pull parser for one JSON document.
///
/// The scanner is a cursor: each call reads the next token or value, validates it against RFC 8259 and
/// advances. It returns numbers, or views (`JSONSlice`, `JSONString`) into bytes that the caller owns. It
/// allocates nothing unless the caller enters more than 32 nested containers.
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
/// To decode a string's escapes in one pass without creating a `String`, use `string(decodedIn:)`.
///
/// Call `nextName` (or `nextElement`) and then read exactly one value, until the container ends. Read a value
/// with the method for its kind, or skip it with `skipValue`, which validates it just as strictly.
///
/// The scanner tracks the open containers and what may come next. A call that is out of order throws
/// `misplacedCall`, regardless of the input: for example, reading a name where a value comes next, an element in
/// an object, the same value twice, or the end while a container is open. So if `end()` succeeds, the
/// document is one valid value. The exceptions are `skipValue(endingAt:)` and the deprecated matching
/// methods, which trust the caller.
///
/// After a call has thrown, the position is unspecified, and every further call throws. To look ahead, or to
/// read a value in another way, move back to a `mark`; this also works after an error.
///
/// ## Differences and choices
///
/// The grammar is exactly that of RFC 8259, even in skipped values. Where the RFC leaves a choice, the
/// scanner preserves the data:
///
/// - A byte-order mark is refused (§8.1 allows either). The error names it, as it does UTF-16 and UTF-32.
/// - `\uD800` … `\uDFFF` outside a surrogate pair are accepted (§8.2): a slice passes them on unchanged, and
///   `decode` gives each its own three bytes, so that two different strings stay different.
/// - Duplicate names in an object are all reported, in order (§4). The caller decides.
/// - A number may be of any size as a slice (§6); `integer` and `double` refuse what does not fit.
/// - `-0` is an integer and equals 0.
/// - Containers may be nested 1,024 deep (§9), however large the document is. No method recurses.
@frozen
public struct JSONScanner: ~Copyable, ~Escapable {
  /// The bytes of the document.
  public let bytes: RawSpan

  /// The position of the next unread byte, in `0...bytes.byteCount`.
  @inlinable
  public var position: Int { cursor }

  @usableFromInline var cursor: Int

  /// Which positions a whole word may be loaded from.
  @usableFromInline let bounds: WordBounds

  /// The position at which the scanner started.
  @usableFromInline let start: Int

  /// How many containers were open where the scanner began.
  @usableFromInline let surroundingDepth: Int

  /// The containers that this scanner has entered and not yet left.
  @usableFromInline var open: EnclosingContainers

  /// What may be read next.
  @usableFromInline var state: State

  @usableFromInline var indentation = Indentation()

  /// The maximum number of nested containers.
  ///
  /// RFC 8259 §9 allows a limit. At this depth, skipping a value needs 128 bytes of stack: one bit per level.
  @inlinable
  public static var maximumDepth: Int { 1024 }

  /// Creates a scanner at byte `position` of a document, inside `depth` containers.
  ///
  /// A scanner that starts in the middle of a document reads the one value that begins there. The enclosing
  /// containers count towards its depth limit. It cannot verify that they are closed, so `end()` throws if
  /// `depth` is not zero.
  ///
  /// - Precondition: `position` is in `0...bytes.byteCount`, `depth` in `0...maximumDepth`.
  @inlinable
  @inline(__always)
  @_lifetime(copy bytes)
  public init(_ bytes: RawSpan, from position: Int = 0, depth: Int = 0) {
    precondition(position >= 0 && position <= bytes.byteCount, "the position is out of range")
    precondition(depth >= 0 && depth <= Self.maximumDepth, "the depth is out of range")
    self.bytes = bytes
    cursor = position
    bounds = WordBounds(byteCount: bytes.byteCount)
    start = position
    surroundingDepth = depth
    open = EnclosingContainers(depth: depth)
    state = .value(bytes.byteOrZero(at: position))
  }

  // MARK: Looking ahead

  /// Returns the kind of the next value, judged by its first byte.
  ///
  /// It consumes only whitespace.
  ///
  /// - Throws: `expectedValue` if no value begins, `unexpectedEnd` at the end of the document,
  ///   `misplacedCall` if no value comes next.
  @inlinable
  @inline(__always)
  public mutating func peek() throws(JSONError) -> JSONKind {
    // A `switch` would compile to a jump table, which is predicted less well than these branches.
    let byte = state.byte
    if byte == ASCII.quote { return .string }
    if byte | 0x20 == ASCII.openBrace { return byte == ASCII.openBrace ? .object : .array }
    if Self.beginsNumber(byte) { return .number }
    if byte == ASCII.n { return .null }
    if byte == ASCII.t || byte == ASCII.f { return .boolean }
    return try peekAfterWhitespace()
  }

  /// The slow path of `peek`: handles leading whitespace and errors.
  @usableFromInline
  @inline(never)
  mutating func peekAfterWhitespace() throws(JSONError) -> JSONKind {
    guard state.isValue else { throw misplacedCall() }
    guard state == .value else { throw failure(.expectedValue) }
    state = .value(skipWhitespace())
    guard state != .value else { throw failure(.expectedValue) }
    return try peek()
  }

  /// Checks that only whitespace is left: the document is one value and nothing else (RFC 8259 §2).
  ///
  /// Nothing can be read afterwards.
  ///
  /// - Throws: `trailingBytes`, with the offset of the first of them; `misplacedCall` if the value
  ///   has not been read to its end.
  @inlinable
  @inline(__always)
  public mutating func end() throws(JSONError) {
    guard state == .end, surroundingDepth == 0 else { throw misplacedCall() }
    state = .invalid
    if cursor < bytes.byteCount { _ = skipWhitespace() }
    guard cursor == bytes.byteCount else { throw failure(.trailingBytes) }
  }

  // MARK: Shared steps

  /// The number of open containers, including those around the scanner's start.
  @inlinable
  var depth: Int { open.depth }

  /// What may be read after the next value, which the innermost container decides.
  @inlinable
  @inline(__always)
  var stateAfterValue: State { open.stateAfterValue }

  /// Checks that a value comes next, and starts reading it.
  ///
  /// The state is `invalid` until the value has been read, so after an error the scanner refuses every further call.
  @inlinable
  @inline(__always)
  mutating func beginValue() throws(JSONError) {
    guard state.isValue else { throw misplacedCall() }
    state = .invalid
  }

  /// Reads the byte that opens a container.
  @inlinable
  @inline(__always)
  mutating func begin(
    _ byte: UInt8, isObject: Bool, else kind: JSONError.Kind
  ) throws(JSONError) {
    guard _fastPath(state.byte == byte && depth < Self.maximumDepth && !open.isFull)
    else { return try slowBegin(byte, isObject: isObject, else: kind) }
    cursor &+= 1
    open.pushInRegister(isObject: isObject)
    state = isObject ? .firstName : .firstElement
  }

  /// The slow path: handles leading whitespace and errors.
  @usableFromInline
  @inline(never)
  mutating func slowBegin(
    _ byte: UInt8, isObject: Bool, else kind: JSONError.Kind
  ) throws(JSONError) {
    try beginValue()
    guard skipWhitespace() == byte else { throw failure(kind) }
    guard depth < Self.maximumDepth else { throw failure(.tooDeep) }
    cursor &+= 1
    open.push(isObject: isObject)
    state = isObject ? .firstName : .firstElement
  }

  /// Reads the byte that closes the innermost container, at `position`.
  @inline(__always)
  mutating func endContainer(at position: Int) {
    cursor = position &+ 1
    open.pop()
    state = stateAfterValue
  }

  /// Reads the closing byte at `position`, unless the container stack may need a refill.
  ///
  /// - Returns: whether it was read.
  @inlinable
  @inline(__always)
  mutating func fastEndContainer(at position: Int) -> Bool {
    guard open.popInRegister() else { return false }
    cursor = position &+ 1
    state = stateAfterValue
    return true
  }

  /// Returns the next token if it follows regular indentation or no whitespace.
  @inline(__always)
  mutating func fastToken(_ level: Indentation.Level, from start: Int) -> Token? {
    indentation.fastToken(level, from: start, in: bytes, within: bounds)
  }

  /// Moves to the next member or element of a container, after any whitespace, or reads the container's end.
  ///
  /// - Returns: the first byte of the member or element; nil if the container has ended.
  @inline(__always)
  mutating func slowNextItem(
    isFirst: Bool, before closing: UInt8, else kind: JSONError.Kind
  ) throws(JSONError) -> UInt8? {
    var token = bytes.firstToken(from: cursor, within: bounds)
    if token.byte == closing {
      endContainer(at: token.position)
      return nil
    }
    if !isFirst {
      guard token.byte == ASCII.comma else { throw failure(kind, movingTo: token.position) }
      token = bytes.firstToken(from: token.position &+ 1, within: bounds)
    }
    cursor = token.position
    state = .invalid
    return token.byte
  }

  /// The error for a misplaced call; all later calls are refused.
  @usableFromInline
  @inline(never)
  mutating func misplacedCall() -> JSONError {
    state = .invalid
    return JSONError(.misplacedCall, at: cursor)
  }

  /// Moves to `position` and returns an error there; all later calls are refused.
  @inline(never)
  mutating func failure(_ kind: JSONError.Kind, movingTo position: Int) -> JSONError {
    cursor = position
    state = .invalid
    return failure(kind)
  }

  /// Returns an error at the cursor, or `unexpectedEnd` at the end of the input.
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
    // A document in another encoding fails at its first or second byte.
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
