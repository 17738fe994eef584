/// Writes JSON documents into a reusable buffer.
///
///     var emitter = JSONEmitter()
///     emitter.beginObject()
///     emitter.name("type")
///     emitter.string("send_ok")
///     emitter.name("offset")
///     emitter.integer(12)
///     emitter.endObject()
///     emitter.newline()
///     write(emitter.bytes)
///     emitter.removeAll()
///
/// The emitter inserts commas and colons, and the escapes that RFC 8259 §7 requires. The caller must follow
/// the grammar: a name before each value in an object, and an end for each container. The output is then
/// valid for any strings and numbers: invalid UTF-8 becomes U+FFFD, and infinity and NaN become `null`. The
/// order of calls is not checked; calls out of order are emitted as they are made and produce invalid JSON.
///
/// For messages of a fixed form, `literal`, `digits` and `run(atMost:_:)` write raw bytes, and `truncate(to:)`
/// and `removeLast` remove bytes. With these, the caller writes all punctuation and is responsible for the
/// grammar.
@frozen
public struct JSONEmitter: ~Copyable {
  @usableFromInline var buffer: EmitterBuffer

  /// Whether the next value or name follows another in its container.
  @usableFromInline var needsComma: Bool

  /// Creates an emitter with an initial capacity in bytes; the buffer grows as needed.
  ///
  /// - Precondition: `capacity` is not negative.
  @inlinable
  public init(capacity: Int = 4096) {
    buffer = EmitterBuffer(capacity: capacity)
    needsComma = false
  }

  /// The number of bytes emitted.
  @inlinable
  public var count: Int { buffer.count }

  /// The bytes emitted so far.
  @inlinable
  public var bytes: RawSpan {
    @_lifetime(borrow self)
    get { buffer.bytes }
  }

  /// A copy of the output as a string.
  public var text: String { String(copying: bytes) }

  /// Discards the output and retains the buffer's capacity.
  ///
  /// This begins a new document, so no comma precedes the next value. To flush the output within a document,
  /// use `truncate(to: 0)`.
  @inlinable
  public mutating func removeAll() {
    buffer.count = 0
    needsComma = false
  }

  /// Discards the output, and shrinks the buffer to `capacity` bytes if it is larger.
  ///
  /// This begins a new document, so no comma precedes the next value. To flush the output within a document,
  /// use `truncate(to: 0)`.
  @inlinable
  public mutating func removeAll(keepingCapacity capacity: Int) {
    buffer.reset(capacityMax: capacity)
    needsComma = false
  }

  // MARK: Containers, RFC 8259 §4 and §5

  /// Begins an object.
  @inlinable
  public mutating func beginObject() {
    separated(atMost: 1) { $0.literal(ASCII.openBrace) }
    needsComma = false
  }

  /// Ends the innermost object.
  @inlinable
  public mutating func endObject() {
    buffer.append(ASCII.closeBrace)
    needsComma = true
  }

  /// Begins an array.
  @inlinable
  public mutating func beginArray() {
    separated(atMost: 1) { $0.literal(ASCII.openBracket) }
    needsComma = false
  }

  /// Ends the innermost array.
  @inlinable
  public mutating func endArray() {
    buffer.append(ASCII.closeBracket)
    needsComma = true
  }

  /// Emits the name of a member, given as a literal.
  ///
  /// The optimizer checks the literal at compile time, so one that needs no escape is copied in a few stores.
  @inlinable
  @inline(__always)
  public mutating func name(_ text: StaticString) {
    guard _fastPath(text.needsNoEscape) else { return name(escaping: text) }
    separated(atMost: text.utf8CodeUnitCount &+ 3) { run in
      run.literal(ASCII.quote)
      run.literal(text)
      run.literal("\":")
    }
    needsComma = false
  }

  @usableFromInline
  @inline(never)
  mutating func name(escaping text: StaticString) { name(text.description) }

  /// Emits a name that the caller has checked to be UTF-8 that needs no escape.
  @inlinable
  @inline(__always)
  package mutating func name(unchecked text: RawSpan) {
    separated(atMost: text.byteCount &+ 3) { run in
      run.literal(ASCII.quote)
      run.copy(text)
      run.literal("\":")
    }
    needsComma = false
  }

  /// Emits the name of a member.
  ///
  /// This overload is disfavoured so that a literal selects the faster `StaticString` overload.
  @_disfavoredOverload
  public mutating func name(_ text: String) {
    separate()
    quoted(text)
    buffer.append(ASCII.colon)
    needsComma = false
  }

  /// Emits the name of a member, given as UTF-8.
  public mutating func name(utf8: RawSpan) {
    separate()
    quoted(utf8, isUTF8: false, afterComma: false)
    buffer.append(ASCII.colon)
    needsComma = false
  }

  // MARK: Literals and raw values

  /// Emits `true` or `false`.
  @inlinable
  public mutating func boolean(_ value: Bool) {
    separate()
    if value { buffer.append("true") } else { buffer.append("false") }
    needsComma = true
  }

  /// Emits `null`.
  @inlinable
  public mutating func null() {
    separate()
    buffer.append("null")
    needsComma = true
  }

  /// Emits an already validated JSON value verbatim, such as a slice from a scanner.
  @inlinable
  public mutating func raw(_ value: RawSpan) {
    separate()
    buffer.append(value)
    needsComma = true
  }

  /// Emits a line feed, which ends a document in a stream of JSON lines.
  @inlinable
  public mutating func newline() {
    buffer.append(ASCII.lineFeed)
    needsComma = false
  }

  /// Emits the comma before a member that is not the first.
  @inlinable
  mutating func separate() {
    if needsComma { buffer.append(ASCII.comma) }
  }

  /// Emits a comma if one is needed, then calls `fill` to write at most `byteCount` bytes.
  @inlinable
  @inline(__always)
  mutating func separated(atMost byteCount: Int, _ fill: (inout EmitterRun) -> Void) {
    let commaCount = needsComma ? 1 : 0
    run(atMost: byteCount &+ 1) { run in
      run.word(UInt64(ASCII.comma), count: commaCount)
      fill(&run)
    }
  }
}

extension StaticString {
  /// Whether the literal can be written between quotes without escaping.
  ///
  /// The loops are short enough for the optimizer to unroll them and to fold the result into a constant.
  @inlinable
  @inline(__always)
  var needsNoEscape: Bool {
    guard hasPointerRepresentation else { return false }
    let bytes: RawSpan = utf8Span
    var last: UInt64 = Word.repeating(ASCII.space)
    var position: Int = 0
    while position &+ 8 <= bytes.byteCount {
      // SAFETY: 0 ≤ position, and the condition of the loop.
      if Word.escapedInString(unsafe bytes.word(unchecked: position)) != 0 { return false }
      position &+= 8
    }
    while position < bytes.byteCount {
      last = last &<< 8 | UInt64(bytes.byteOrZero(at: position))
      position &+= 1
    }
    return Word.escapedInString(last) == 0
  }
}
