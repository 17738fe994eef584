import MKPlatform

// A segment holds consecutive records of one log in one allocation, as a slotted page:
//
//     0                     recordByteCount            capacity - count × slot        capacity
//     │[0,17],[1,"x"],[2,null],│          free           │ slot 2 │ slot 1 │ slot 0 │
//
// Records grow from the front in wire form, and slots grow from the back. When they meet, the
// segment moves to a larger allocation of at most 64 KiB; after that it is sealed and a new segment
// begins. Positions therefore fit into two bytes, a short log is one small allocation, and a long
// log never copies more than 64 KiB at once.
//
// Slot i holds the end position of record i. There are two layouts:
//
//     dense    2 bytes: end.               Record i has offset base + i: found by subtraction.
//     sparse   4 bytes: end, delta.        Record i has offset base + delta: found by search.
//
// A segment is dense until an offset is skipped. Gaps come from nodes that each assign every n-th
// offset, so they are nearly always evenly spaced, and an interpolation search usually hits at
// once. A gap of 64 Ki offsets starts a new segment. A record larger than `largestSharedByteCount`
// that does not fit gets a segment of its own; its slot is never read, since the last record ends
// at `recordByteCount`.

/// Consecutive records of a log in one allocation.
@usableFromInline
struct Segment: ~Copyable {
  /// Records from the front, slots from the back.
  @usableFromInline var block: Block
  /// The size of all records in wire form.
  @usableFromInline var recordByteCount: UInt32
  /// The offset of the first record, or of the next record if the segment is empty.
  @usableFromInline var base: Offset
  /// Number of records.
  @usableFromInline var count: UInt16
  /// The size of a slot: 2 if dense, 4 if sparse.
  @usableFromInline var slotByteCount: UInt8

  /// Size limit of a segment with more than one record, so that an end fits two bytes.
  static var largestByteCount: Int { (1 << 16) - 8 }

  /// A larger record that does not fit gets a segment of its own, so that a full segment wastes at
  /// most a quarter.
  static var largestSharedByteCount: Int { 1 << 14 }

  @inlinable
  static var denseSlotByteCount: Int { 2 }

  static var sparseSlotByteCount: Int { 4 }

  /// Creates an empty dense segment whose first record will have offset `base`.
  init(base: Offset, capacity: Int = 0) {
    block = Block(capacity: capacity)
    recordByteCount = 0
    self.base = base
    count = 0
    slotByteCount = UInt8(Segment.denseSlotByteCount)
  }

  // MARK: Reading

  @inlinable
  var isDense: Bool { slotByteCount == UInt8(truncatingIfNeeded: Segment.denseSlotByteCount) }

  @inlinable
  var recordCount: Int { Int(count) }

  /// Distance of the slot of record `index` from the end of the block.
  @inlinable
  func slotDistance(_ index: Int) -> Int {
    Int(slotByteCount) &* (index &+ 1)
  }

  /// Returns the position of record `index`, which is the end of the previous record.
  @inlinable
  @inline(__always)
  func start(of index: Int) -> Int {
    index == 0 ? 0 : Int(block.load16(at: block.byteCount &- slotDistance(index &- 1)))
  }

  /// Returns the position after record `index`, including its comma.
  @inlinable
  @inline(__always)
  func end(of index: Int) -> Int {
    index &+ 1 == recordCount ? Int(recordByteCount) : start(of: index &+ 1)
  }

  /// The distance of a record's offset from `base`, in a sparse segment.
  func delta(of index: Int) -> Int64 {
    Int64(block.load16(at: block.byteCount &- slotDistance(index) &+ 2))
  }

  func offset(of index: Int) -> Offset {
    Offset(base.rawValue + (isDense ? Int64(index) : delta(of: index)))
  }

  /// The offset after the last record's; in an empty segment, `base`.
  @inlinable
  @inline(__always)
  var endOffset: Offset {
    isDense ? Offset(base.rawValue &+ Int64(count)) : sparseEndOffset
  }

  @usableFromInline
  var sparseEndOffset: Offset {
    count == 0 ? base : Offset(base.rawValue + delta(of: recordCount - 1) + 1)
  }

  /// Index of the first record at or after `offset`; `recordCount` if there is none.
  ///
  /// - Complexity: O(1) if dense or evenly sparse, else O(log n).
  @inlinable
  @inline(__always)
  func lowerBound(of offset: Offset) -> Int {
    guard offset > base else { return 0 }
    // Both are at least 0 here, so the difference does not overflow.
    let delta = offset.rawValue &- base.rawValue
    guard isDense else { return sparseLowerBound(of: delta) }
    return Int(min(delta, Int64(count)))
  }

  @usableFromInline
  func sparseLowerBound(of delta: Int64) -> Int {
    let last = self.delta(of: recordCount - 1)
    guard delta <= last else { return recordCount }
    // Interpolate, gallop from there until the record is enclosed, then use binary search. If the
    // estimate is exact, there is nothing left to search. Both factors are below 2¹⁶, so nothing
    // overflows.
    var low = Int(delta * Int64(recordCount - 1) / last)
    var high = low
    var step = 1
    if self.delta(of: low) < delta {
      repeat {
        low = high + 1
        high = min(high + step, recordCount - 1)
        step *= 2
      } while self.delta(of: high) < delta
    } else {
      while low > 0, self.delta(of: low - 1) >= delta {
        high = low - 1
        low = max(low - step, 0)
        step *= 2
      }
    }
    return MKPlatform.lowerBound(in: low..<high) { self.delta(of: $0) < delta }
  }

  // MARK: Writing

  /// The fast path of an append: adds a record at the next offset, given its digits, if the segment
  /// is dense and has room.
  ///
  /// - Returns: the size of the record, or `nil`, with nothing changed, if the fast path does not
  ///   apply.
  @inlinable
  @inline(__always)
  mutating func appendNext(_ payload: RawSpan, digits: OffsetDigits) -> Int? {
    guard isDense else { return nil }
    let distance = Segment.denseSlotByteCount &* (recordCount &+ 1)
    guard
      let end = block.storeRecord(
        digits: digits.word, digitCount: digits.count, payload, at: recordByteCount,
        slotDistance: distance)
    else { return nil }
    let byteCount = end &- Int(recordByteCount)
    recordByteCount = UInt32(truncatingIfNeeded: end)
    count &+= 1
    return byteCount
  }

  /// Appends a record at `offset`, after `makeRoom` has succeeded.
  mutating func append(_ opening: RecordForm.Opening, _ payload: RawSpan, at offset: Offset) {
    var position = Int(recordByteCount)
    for index in 0..<opening.storedByteCount / 8 {
      block.store(opening.words[index], at: position + 8 * index)
    }
    position += opening.byteCount
    block.copy(payload, to: position)
    position += payload.byteCount
    block.store(RecordForm.closing, at: position)
    endRecord(at: position + RecordForm.closingByteCount, offset)
  }

  /// Appends a record that is already in wire form, `[5,"a"]`, after `makeRoom` has succeeded.
  mutating func append(form: RawSpan, at offset: Offset) {
    let position = Int(recordByteCount)
    block.copy(form, to: position)
    block.store(RecordForm.comma, at: position + form.byteCount)
    endRecord(at: position + form.byteCount + 1, offset)
  }

  /// Writes the slot of the record whose bytes were just stored.
  private mutating func endRecord(at position: Int, _ offset: Offset) {
    let slot = block.byteCount - slotDistance(recordCount)
    // A record that has the segment to itself may end after 64 KiB: its slot is not read.
    block.store(UInt16(truncatingIfNeeded: position), at: slot)
    if !isDense {
      block.store(UInt16(offset.rawValue - base.rawValue), at: slot + 2)
    }
    recordByteCount = UInt32(position)
    count += 1
  }
}
