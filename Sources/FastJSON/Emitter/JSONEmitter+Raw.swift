// Raw output, for messages of a fixed form: the caller writes the constant parts as literals and fills in the
// rest. These methods insert no commas and check nothing, so the caller is responsible for the grammar.

extension JSONEmitter {
  /// Emits the bytes of a literal verbatim, without a comma or escaping.
  @inlinable
  @inline(__always)
  public mutating func literal(_ text: StaticString) {
    buffer.append(text)
  }

  /// Emits a byte verbatim, without a comma or escaping.
  @inlinable
  @inline(__always)
  public mutating func literal(_ byte: UInt8) {
    buffer.append(byte)
  }

  /// Emits bytes verbatim, without a comma or escaping.
  @inlinable
  @inline(__always)
  public mutating func literal(_ bytes: RawSpan) {
    buffer.append(bytes)
  }

  /// Emits an integer in decimal, with a minus sign if it is negative and without a comma.
  @inlinable
  @inline(__always)
  public mutating func digits(_ value: Int64) {
    if UInt64(bitPattern: value) < 100_000_000 {
      let (word, count) = Word.digits(UInt64(bitPattern: value))
      buffer.append(word, length: count)
    } else {
      run(atMost: EmitterRun.digitsByteCountMax) { $0.longDigits(value) }
    }
  }

  /// Removes the last byte of the output.
  ///
  /// This is meant for raw output. It does not change whether the emitter puts a comma before the next value
  /// or name, even if it removes a value or a bracket.
  ///
  /// - Precondition: the output is not empty.
  @inlinable
  @inline(__always)
  public mutating func removeLast() {
    precondition(buffer.count > 0, "nothing has been emitted")
    buffer.count &-= 1
  }

  /// Shortens the output to its first `count` bytes.
  ///
  /// Unlike `removeAll()`, this continues the current document. To write a large document in pieces, write out
  /// `bytes` and call `truncate(to: 0)`, between any two calls.
  ///
  /// Do not use it to undo a call. It does not restore whether the emitter puts a comma before the next value
  /// or name, so removing an element can produce `[,2]`, or `[12]` instead of `[1,2]`. If you may have to
  /// discard a value, write it to a second emitter, and pass its bytes to `raw` once it is complete.
  ///
  /// - Precondition: `count` is in `0...self.count`.
  @inlinable
  public mutating func truncate(to count: Int) {
    precondition(count >= 0 && count <= buffer.count, "the count is out of range")
    buffer.count = count
  }
}
