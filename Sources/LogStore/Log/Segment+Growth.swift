extension Segment {
  /// The size of the first allocation; with malloc's 8 bytes of overhead it is one cache line.
  static var smallestByteCount: Int { 56 }

  /// An upper bound for rounding, padding, malloc's overhead and the array that holds one segment.
  static var overheadByteCountMax: Int { 128 }

  /// How much free space a segment gets when it grows.
  enum Growth {
    /// It grows by half, and the segment after a full one has the full size from the start.
    case fast
    /// It gets a fifth more than it needs, so that its size follows from its records.
    ///
    /// Replicated logs rely on this (`ReplicatedLogs+Charge.swift`).
    case tight
  }

  /// The next size that holds `needed` bytes, rounded so that with malloc's 8 bytes it is a
  /// multiple of 32.
  ///
  /// Fast growth gives 56, 88, 152, 248, …: 16 small records, which is what Maelstrom writes to a
  /// key, take 149 bytes.
  static func capacity(growingFrom current: Int, for needed: Int, _ growth: Growth = .fast) -> Int {
    let grown: Int = growth == .fast ? current + current / 2 : needed + needed / 5
    let desired: Int = max(needed, grown, smallestByteCount)
    return min(((desired + 8 + 31) & ~31) - 8, largestByteCount)
  }

  /// Makes room for a record at `offset`, or returns false if the record cannot go into this
  /// segment.
  ///
  /// The segment changes to the sparse layout if `offset` is not the next one. `touchedByteCount`
  /// is the number of bytes that storing the record writes, which may include padding.
  mutating func makeRoom(for touchedByteCount: Int, at offset: Offset, _ growth: Growth = .fast)
    -> Bool
  {
    if count == 0 { base = offset }
    let isNext = isDense && offset == endOffset
    guard isNext || offset.rawValue - base.rawValue <= Int64(UInt16.max) else { return false }
    let slotByteCount = isNext ? Segment.denseSlotByteCount : Segment.sparseSlotByteCount
    let needed = Int(recordByteCount) + touchedByteCount + slotByteCount * (recordCount + 1)
    guard needed <= Segment.largestByteCount else { return false }
    if needed > block.byteCount || slotByteCount != Int(self.slotByteCount) {
      let capacity =
        needed <= block.byteCount
        ? block.byteCount : Segment.capacity(growingFrom: block.byteCount, for: needed, growth)
      rearrange(toCapacity: capacity, slotByteCount: slotByteCount)
    }
    return true
  }

  /// Whether the segment has the full size, and lacks the room for a record in the sparse layout.
  ///
  /// A refusal by `makeRoom` does not show this, because a gap can end a segment that is nearly empty.
  func isTooFull(for touchedByteCount: Int) -> Bool {
    let slots: Int = Segment.sparseSlotByteCount * (recordCount + 1)
    return block.byteCount == Segment.largestByteCount
      && Int(recordByteCount) + touchedByteCount + slots > block.byteCount
  }

  /// Changes the capacity and the layout of the slots.
  ///
  /// The records move only if the capacity grows.
  ///
  /// - Precondition: the capacity does not shrink, and holds all slots in the new layout.
  mutating func rearrange(toCapacity capacity: Int, slotByteCount: Int) {
    if capacity != block.byteCount { move(toCapacity: capacity) }
    if slotByteCount != Int(self.slotByteCount) { makeSparse() }
  }

  /// Moves the records and slots to a larger allocation.
  private mutating func move(toCapacity capacity: Int) {
    var larger = Block(capacity: capacity)
    larger.copy(block.bytes(from: 0, to: Int(recordByteCount)), to: 0)
    let slots = Int(slotByteCount) * recordCount
    larger.copy(
      block.bytes(from: block.byteCount - slots, to: block.byteCount), to: capacity - slots)
    block = larger
  }

  /// Changes to the sparse layout in place.
  ///
  /// A sparse slot overlaps two dense ones. The slots are rewritten from last to first, so that
  /// each dense slot is read before it is overwritten.
  private mutating func makeSparse() {
    for index in (0..<recordCount).reversed() {
      let end = block.load16(at: block.byteCount - slotDistance(index))
      let slot = block.byteCount - Segment.sparseSlotByteCount * (index + 1)
      block.store(end, at: slot)
      // In the dense layout, record i has offset base + i.
      block.store(UInt16(index), at: slot + 2)
    }
    slotByteCount = UInt8(Segment.sparseSlotByteCount)
  }
}
