import Platform

/// Parts of replies that are written straight from their owner's memory.
///
///     lines    …"msgs":{"k1":[]}}}⏎…
///     lent                    ▲ [0,"…"],[1,"…"],…    in the memory of a log
///
/// This saves one copy of large parts. Small parts are quicker to copy than to list.
@usableFromInline
package struct LentBytes {
  private var pieces: [(bytes: SettledBytes, position: Int)] = []
  @usableFromInline package private(set) var byteCount = 0

  package init() {}

  package var isEmpty: Bool { pieces.isEmpty }

  /// Inserts bytes at `position` of the text, after all earlier pieces; they must not move or change until
  /// the text has been written or dropped.
  package mutating func append(_ bytes: SettledBytes, at position: Int) {
    pieces.append((bytes, position))
    byteCount += bytes.byteCount
  }

  /// Forgets them, and keeps the memory of the list.
  package mutating func removeAll() {
    pieces.removeAll(keepingCapacity: true)
    byteCount = 0
  }

  /// A text with these bytes in their places, to be written.
  ///
  /// SAFETY: the caller uses it no longer than the text is where it is.
  @unsafe
  package func gathered(with text: RawSpan) -> GatheredBytes {
    var gathered = GatheredBytes()
    var position = 0
    for piece in pieces {
      // SAFETY: the caller's word, here and below.
      unsafe gathered.append(SettledBytes(text.extracting(position..<piece.position)))
      gathered.append(piece.bytes)
      position = piece.position
    }
    unsafe gathered.append(SettledBytes(text.extracting(position..<text.byteCount)))
    return gathered
  }

  /// A copy of a text with these bytes in their places.
  package func joined(with text: RawSpan) -> [UInt8] {
    // SAFETY: the text is borrowed for this call.
    unsafe gathered(with: text).joined
  }
}
