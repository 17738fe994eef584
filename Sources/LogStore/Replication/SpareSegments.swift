/// A free list of emptied segments, which the queues of waiting records reuse.
///
/// Under load, the queues of a few logs fill and drain every millisecond. A reused segment has
/// already grown, so its records are not copied by reallocation.
struct SpareSegments: ~Copyable {
  private var segments = OwnedArray<Segment>()
  /// The first `count` elements of `segments` are available; the others have no allocation.
  private(set) var count = 0
  private var blockFootprint: Int = 0

  /// Limits the free list to 256 KiB.
  static var countMax: Int { 64 }
  private static var largestByteCount: Int { 4096 }

  /// Bytes allocated.
  var footprint: Int { segments.byteCount + blockFootprint }

  /// Returns an empty segment, reusing a spare one if possible.
  mutating func makeSegment(at base: Offset) -> Segment {
    var segment = Segment(base: base)
    if count > 0 {
      count -= 1
      swap(&segment, &segments[count])
      blockFootprint -= segment.block.footprint
      segment.recordByteCount = 0
      segment.count = 0
      segment.base = base
    }
    // One node's records never have consecutive offsets.
    segment.slotByteCount = UInt8(Segment.sparseSlotByteCount)
    return segment
  }

  /// Recycles a segment whose records are no longer needed, and replaces it with an empty one.
  mutating func recycle(_ segment: inout Segment) {
    var used = Segment(base: 0)
    swap(&used, &segment)
    guard used.block.byteCount > 0, used.block.byteCount <= Self.largestByteCount,
      count < Self.countMax
    else { return }
    blockFootprint += used.block.footprint
    if count == segments.count {
      segments.append(used)
    } else {
      swap(&used, &segments[count])
    }
    count += 1
  }
}
