// A log consists of one open segment and the sealed segments before it:
//
//     sealed ─▶ segment 0, segment 1, …        (none for a short log: the pointer is nil)
//     open      the segment that appends go to
//
// A sealed segment never changes and never moves. Only the array of sealed segments is reallocated
// as the log grows, at 32 bytes per 64 KiB of records.

/// One log: its records, its committed offset, and its key.
///
/// It fills one cache line, so an append touches only this line, the record's and the slot's.
@usableFromInline
struct Log: ~Copyable {
  /// The segment that appends go to.
  @usableFromInline var open: Segment
  /// Whether an offset was committed.
  @usableFromInline var isCommitted = false
  @usableFromInline let keyByteCount: UInt32
  /// The older segments, in order.
  @usableFromInline var sealed = OwnedArray<Segment>()
  /// A packed key of up to 8 bytes, or the location of a longer key in the arena.
  @usableFromInline let keyWord: UInt64
  /// The end of the log, cached because finding it in the segment takes longer.
  ///
  /// If the open segment is dense, this holds the digits of `endOffset`, or zero if there are more
  /// than eight. If it is sparse, this is `endOffset` itself.
  @usableFromInline var endWord: UInt64 = 0x30
  /// The committed offset if `isCommitted`; otherwise the lowest possible value.
  @usableFromInline var committed = Offset(.min)

  init(keyWord: UInt64, keyByteCount: Int) {
    open = Segment(base: .first)
    self.keyByteCount = UInt32(keyByteCount)
    self.keyWord = keyWord
  }

  /// The offset of the next appended record.
  @inlinable
  var endOffset: Offset {
    open.isDense ? open.endOffset : Offset(Int64(bitPattern: endWord))
  }

  /// The fast path of an append: the open segment is dense and has room, and the offset has at most
  /// eight digits.
  ///
  /// - Returns: the size and the offset of the record, or `nil`, with nothing changed, if the fast
  ///   path does not apply.
  @inlinable
  @inline(__always)
  mutating func appendNext(_ payload: RawSpan) -> (byteCount: Int, appended: Appended)? {
    guard endWord != 0 else { return nil }
    // In a sparse segment `endWord` does not hold digits, but `appendNext` then returns nil.
    let digits = OffsetDigits(word: endWord)
    let offset = endOffset
    guard let byteCount = open.appendNext(payload, digits: digits) else { return nil }
    if let next = digits.incremented { endWord = next.word } else { updateEndWord() }
    return (byteCount, Appended(offset: offset, digits: digits))
  }

  /// Recomputes `endWord` from the open segment.
  @usableFromInline
  mutating func updateEndWord() {
    endWord =
      open.isDense
      ? OffsetDigits(of: open.endOffset)?.word ?? 0 : UInt64(bitPattern: open.endOffset.rawValue)
  }

  /// Moves the committed offset forward, never back.
  @inlinable
  mutating func commit(_ offset: Offset) {
    // No branch: the processor cannot predict which of the two is greater.
    committed = max(committed, offset)
    isCommitted = true
  }

  /// Appends any record; grows the segment, starts a new one, or makes it sparse as needed.
  ///
  /// - Precondition: `offset` is at or after `endOffset`.
  /// - Returns: the size of the record, and the number of newly allocated bytes.
  mutating func append(
    _ payload: RawSpan, at offset: Offset
  ) -> (recordByteCount: Int, allocatedByteCount: Int) {
    let opening = RecordForm.opening(of: offset)
    let byteCount = opening.byteCount + payload.byteCount + RecordForm.closingByteCount
    let touchedByteCount = max(byteCount, opening.storedByteCount)
    let allocated = makingRoom(for: byteCount, touching: touchedByteCount, at: offset, .fast) {
      $0.append(opening, payload, at: offset)
    }
    return (byteCount, allocated)
  }

  /// Appends a replicated record, which is already in wire form: `[5,"a"]`.
  ///
  /// - Precondition: `offset` is the record's, and at or after `endOffset`.
  /// - Returns: the number of newly allocated bytes.
  mutating func append(form: RawSpan, at offset: Offset) -> Int {
    let byteCount = form.byteCount + 1
    return makingRoom(for: byteCount, touching: byteCount, at: offset, .tight) {
      $0.append(form: form, at: offset)
    }
  }

  /// Appends consecutive records of a segment with one copy, if they all fit into the open segment.
  ///
  /// - Precondition: `records` is not empty, and its first record lies at or after `endOffset`.
  /// - Returns: their size and the number of newly allocated bytes, or `nil`, with nothing changed,
  ///   if they must be appended one by one.
  mutating func append(
    _ records: Range<Int>, of segment: borrowing Segment
  ) -> (recordByteCount: Int, allocatedByteCount: Int)? {
    let before = open.block.footprint
    guard let byteCount = open.append(records, of: segment) else { return nil }
    updateEndWord()
    return (byteCount, open.block.footprint - before)
  }

  /// Makes room for a record in the open segment or a new one, and calls `store` with that segment.
  ///
  /// - Returns: the number of newly allocated bytes.
  @inline(__always)
  private mutating func makingRoom(
    for byteCount: Int, touching touchedByteCount: Int, at offset: Offset, _ growth: Segment.Growth,
    store: (inout Segment) -> Void
  ) -> Int {
    let sealedCount = sealed.count
    let before = open.block.footprint + sealed.byteCount

    if byteCount > Segment.largestSharedByteCount {
      if open.recordCount > 0 { seal(nextCapacity: 0, at: offset) }
      open = Segment(base: offset, capacity: byteCount + Segment.denseSlotByteCount)
      store(&open)
      seal(nextCapacity: 0, at: Offset(offset.rawValue + 1))
    } else {
      if !open.makeRoom(for: touchedByteCount, at: offset, growth) {
        let isFull = open.isTooFull(for: touchedByteCount)
        seal(nextCapacity: isFull && growth == .fast ? Segment.largestByteCount : 0, at: offset)
        let hasRoom = open.makeRoom(for: touchedByteCount, at: offset, growth)
        precondition(hasRoom, "a small record always fits into an empty segment")
      }
      store(&open)
    }

    updateEndWord()
    return allocatedByteCount(sealedFrom: sealedCount) - before
  }

  /// Returns the bytes allocated for the open segment, the sealed ones from index `first` on, and
  /// their array.
  private func allocatedByteCount(sealedFrom first: Int) -> Int {
    var byteCount = open.block.footprint + sealed.byteCount
    for index in first..<sealed.count {
      byteCount += sealed[index].block.footprint
    }
    return byteCount
  }

  /// Appends an entire segment without copying its records.
  ///
  /// - Precondition: it is not empty, and begins at or after `endOffset`.
  /// - Returns: the number of newly allocated bytes.
  mutating func adopt(_ segment: consuming Segment) -> Int {
    let sealedCount = sealed.count
    let before = open.block.footprint + sealed.byteCount
    let end = segment.endOffset
    if open.recordCount > 0 { seal(nextCapacity: 0, at: end) }
    sealed.append(segment)
    open = Segment(base: end)
    updateEndWord()
    return allocatedByteCount(sealedFrom: sealedCount) - before
  }

  /// Seals the open segment and opens an empty one.
  private mutating func seal(nextCapacity: Int, at offset: Offset) {
    var next = Segment(base: offset, capacity: nextCapacity)
    swap(&open, &next)
    sealed.append(next)
  }
}

extension Log {
  /// Number of records.
  ///
  /// - Complexity: O(segments).
  var recordCount: Int {
    var count = open.recordCount
    for index in 0..<sealed.count {
      count += sealed[index].recordCount
    }
    return count
  }
}
