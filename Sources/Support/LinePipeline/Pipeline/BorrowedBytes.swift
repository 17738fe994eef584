import MKPlatform

/// Parts of replies that are written directly from their owner's memory, without a copy.
///
///     lines    …"msgs":{"k1":[]}}}⏎…
///     borrowed                ▲ [0,"…"],[1,"…"],…    in the memory of a log
///
/// This saves one copy of large parts. Small parts are cheaper to copy than to track.
@usableFromInline
package struct BorrowedBytes {
  private var pieces: [(bytes: PinnedBytes, position: Int)] = []
  @usableFromInline package private(set) var byteCount = 0

  package init() {}

  package var isEmpty: Bool { pieces.isEmpty }

  /// Inserts bytes at `position` of the text, after all earlier pieces; they must not move or change until
  /// the text has been written or dropped.
  package mutating func append(_ bytes: PinnedBytes, at position: Int) {
    pieces.append((bytes, position))
    byteCount += bytes.byteCount
  }

  /// Removes all pieces and retains the capacity of the list.
  package mutating func removeAll() {
    pieces.removeAll(keepingCapacity: true)
    byteCount = 0
  }

  /// Returns the text with the borrowed bytes inserted, without copying either.
  ///
  /// SAFETY: the caller must not use the result after the text has moved or changed.
  @unsafe
  package func gathered(with text: RawSpan) -> GatheredBytes {
    var gathered = GatheredBytes()
    var position = 0
    for piece in pieces {
      // SAFETY: the caller guarantees that the text outlives the result, here and below.
      unsafe gathered.append(PinnedBytes(text.extracting(position..<piece.position)))
      gathered.append(piece.bytes)
      position = piece.position
    }
    unsafe gathered.append(PinnedBytes(text.extracting(position..<text.byteCount)))
    return gathered
  }

  /// Returns a copy of the text with the borrowed bytes inserted.
  package func joined(with text: RawSpan) -> [UInt8] {
    // SAFETY: the text is borrowed for this call.
    unsafe gathered(with: text).joined
  }
}
