import MKPlatform

// The queue consists of the same segments as a log, and is drained from the front:
//
//     segments ─▶ empty, empty, …, segment `head`, …, the segment that is appended to
//
// A segment whose records all become visible at once moves into the log without copying. After a
// long partition, the backlog therefore costs one pointer move per 64 KiB.

/// One node's records that are not yet below the high watermark, in offset order.
struct WaitingRecords: ~Copyable {
  /// The segments before `head` are empty.
  private var segments = OwnedArray<Segment>()
  /// The segment with the first record.
  private var head: UInt32 = 0
  /// The index of the first record in that segment; it is 0 except between `move` and `compact`.
  private var first: UInt32 = 0
  /// Bytes allocated for the blocks of all segments.
  private var blockFootprint: Int = 0

  init() {}

  var firstOffset: Offset? {
    guard Int(head) < segments.count else { return nil }
    return segments[Int(head)].offset(of: Int(first))
  }

  var lastOffset: Offset? {
    guard Int(head) < segments.count else { return nil }
    let last = segments.count - 1
    return segments[last].offset(of: segments[last].recordCount - 1)
  }

  /// Bytes allocated; 0 if and only if the queue is empty.
  var footprint: Int { segments.byteCount + blockFootprint }

  /// The size of the records in wire form.
  ///
  /// - Complexity: O(segments).
  var recordByteCount: Int {
    var byteCount: Int = 0
    for index in Int(head)..<segments.count { byteCount += Int(segments[index].recordByteCount) }
    return byteCount
  }

  /// Appends a record, and returns its size in wire form.
  mutating func append(_ payload: RawSpan, at offset: Offset) -> Int {
    let opening = RecordForm.opening(of: offset)
    let byteCount = opening.byteCount + payload.byteCount + RecordForm.closingByteCount
    makeRoom(for: max(byteCount, opening.storedByteCount), at: offset)
    segments[segments.count - 1].append(opening, payload, at: offset)
    return byteCount
  }

  /// Appends a record that is already in wire form, `[5,"a"]`, and returns its size with the comma.
  mutating func append(form: RawSpan, at offset: Offset) -> Int {
    makeRoom(for: form.byteCount + 1, at: offset)
    segments[segments.count - 1].append(form: form, at: offset)
    return form.byteCount + 1
  }

  /// Makes room for a record in the last segment, or appends a new segment.
  private mutating func makeRoom(for byteCount: Int, at offset: Offset) {
    let last = segments.count - 1
    // Only the last segment grows, and at most one is added.
    let changed: Int = max(last, 0)
    blockFootprint -= footprintOfBlocks(from: changed)
    defer { blockFootprint += footprintOfBlocks(from: changed) }
    if segments.capacity == 0 { segments = OwnedArray(capacity: 1) }
    guard byteCount <= Segment.largestSharedByteCount else {
      return segments.append(
        Segment(base: offset, capacity: byteCount + Segment.denseSlotByteCount))
    }
    if last >= 0, segments[last].makeRoom(for: byteCount, at: offset, .tight) {
      return
    }
    var segment: Segment = Segment(base: offset)
    // One node's records never have consecutive offsets.
    segment.slotByteCount = UInt8(Segment.sparseSlotByteCount)
    let hasRoom: Bool = segment.makeRoom(for: byteCount, at: offset, .tight)
    precondition(hasRoom, "a small record always fits into an empty segment")
    segments.append(segment)
  }

  private func footprintOfBlocks(from start: Int) -> Int {
    var byteCount: Int = 0
    for index in start..<segments.count { byteCount += segments[index].block.footprint }
    return byteCount
  }

  /// Moves all records below `limit` to the end of a log.
  ///
  /// - Returns: the size of the moved records.
  /// - Complexity: O(1) for a segment that moves entirely and is at least half full; otherwise O(n)
  ///   in the bytes.
  mutating func move(below limit: Offset, to log: LogIndex, of table: inout LogTable) -> Int {
    var movedByteCount = 0
    while let offset = firstOffset, offset < limit {
      let index = Int(head)
      let recordCount = segments[index].recordCount
      let isEntire = first == 0 && segments[index].endOffset <= limit
      if isEntire, Int(segments[index].recordByteCount) >= Segment.largestByteCount / 2 {
        var segment = Segment(base: 0)
        swap(&segment, &segments[index])
        blockFootprint -= segment.block.footprint
        movedByteCount += Int(segment.recordByteCount)
        table.adopt(segment, into: log)
        first = UInt32(recordCount)
      } else {
        let end = segments[index].lowerBound(of: limit)
        var record = Int(first)
        while record < end {
          if let byteCount = table.append(record..<end, of: segments[index], to: log) {
            movedByteCount += byteCount
            break
          }
          let form = segments[index].form(of: record)
          let offset = segments[index].offset(of: record)
          movedByteCount += form.byteCount + 1
          table.append(form: form, to: log, at: offset)
          record += 1
        }
        first = UInt32(end)
      }
      if Int(first) == recordCount { dropHead() }
    }
    return movedByteCount
  }

  /// Frees the space of the records that have moved out of the first segment.
  ///
  /// - Complexity: O(n) in the remaining bytes of that segment, at most 64 KiB.
  mutating func compact() {
    guard first > 0 else { return }
    let index: Int = Int(head)
    let records: Range<Int> = Int(first)..<segments[index].recordCount
    var rest: Segment = Segment(base: .first)
    let isCopied: Bool = rest.append(records, of: segments[index]) != nil
    precondition(isCopied, "a part of a segment always fits into an empty one")
    blockFootprint += rest.block.footprint - segments[index].block.footprint
    segments[index] = rest
    first = 0
  }

  /// Frees the first segment, all of whose records have been moved.
  private mutating func dropHead() {
    blockFootprint -= segments[Int(head)].block.footprint
    segments[Int(head)] = Segment(base: .first)
    head += 1
    first = 0
    guard Int(head) * 2 >= segments.count else { return }
    // At least as many segments were dropped as are moved here, so the amortised cost is O(1).
    var rest = OwnedArray<Segment>(capacity: segments.count - Int(head))
    for index in Int(head)..<segments.count {
      var segment = Segment(base: 0)
      swap(&segment, &segments[index])
      rest.append(segment)
    }
    segments = rest
    head = 0
  }

  /// Passes the records from `offset` on to `body` until the byte limit is reached; each range ends
  /// with a comma.
  func forEachRange(
    from offset: Offset, reading: inout ReadProgress, _ body: (RawSpan) -> Void
  ) {
    // The last segment that begins at or before `offset`, or the first one.
    let live = Int(head)..<segments.count
    let upperBound = lowerBound(in: live) { segments[$0].base <= offset }
    var index = max(upperBound - 1, live.lowerBound)
    while index < segments.count, !reading.isTruncated {
      let start = segments[index].lowerBound(of: offset)
      let range = segments[index].range(
        from: start, byteLimit: reading.byteLimit - reading.byteCount,
        atLeast: reading.recordCount == 0 ? 1 : 0)
      reading.isTruncated = start + range.recordCount < segments[index].recordCount
      if range.recordCount > 0 {
        body(segments[index].block.bytes(from: range.start, to: range.end))
        let last = segments[index].offset(of: start + range.recordCount - 1)
        reading.advance(
          byteCount: range.end - range.start, recordCount: range.recordCount, through: last)
      }
      index += 1
    }
  }
}

extension Segment {
  /// Returns the wire form of the record at `index`, without the trailing comma.
  @_lifetime(borrow self)
  func form(of index: Int) -> RawSpan {
    block.bytes(from: start(of: index), to: end(of: index) - 1)
  }
}
