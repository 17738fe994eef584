extension Segment {
  /// Appends consecutive records of another segment: their bytes with one copy, and a slot for
  /// each.
  ///
  /// - Precondition: `records` is not empty, and its first record lies at or after `endOffset`.
  /// - Returns: their size, or `nil`, with nothing changed, if they do not all fit.
  mutating func append(_ records: Range<Int>, of other: borrowing Segment) -> Int? {
    let first = other.offset(of: records.lowerBound)
    let last = other.offset(of: records.upperBound - 1)
    let start = other.start(of: records.lowerBound)
    let byteCount = other.end(of: records.upperBound - 1) - start
    let position = Int(recordByteCount)

    let base = count == 0 ? first : self.base
    let staysDense =
      isDense && (count == 0 || first == endOffset)
      && last.rawValue - first.rawValue == Int64(records.count - 1)
    guard staysDense || last.rawValue - base.rawValue <= Int64(UInt16.max) else { return nil }
    let slotByteCount = staysDense ? Segment.denseSlotByteCount : Segment.sparseSlotByteCount
    let needed = position + byteCount + slotByteCount * (recordCount + records.count)
    let isShared: Bool = records.count > 1 || byteCount <= Segment.largestSharedByteCount
    guard isShared, needed <= Segment.largestByteCount else { return nil }
    self.base = base
    if needed > block.byteCount || slotByteCount != Int(self.slotByteCount) {
      let capacity =
        needed <= block.byteCount
        ? block.byteCount : Segment.capacity(growingFrom: block.byteCount, for: needed, .tight)
      rearrange(toCapacity: capacity, slotByteCount: slotByteCount)
    }

    block.copy(other.block.bytes(from: start, to: start + byteCount), to: position)
    var slot = block.byteCount - slotDistance(recordCount)
    for record in records {
      block.store(UInt16(truncatingIfNeeded: other.end(of: record) - start + position), at: slot)
      if !staysDense {
        let delta = other.offset(of: record).rawValue - base.rawValue
        block.store(UInt16(truncatingIfNeeded: delta), at: slot + 2)
      }
      slot -= slotByteCount
    }
    recordByteCount = UInt32(position + byteCount)
    count += UInt16(records.count)
    return byteCount
  }
}
