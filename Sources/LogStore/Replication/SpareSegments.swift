/// Segments that have been emptied, for other records to wait in.
///
/// Under load, the records of a few logs wait for a millisecond again and again. A reused segment has
/// grown already, so they are not copied.
struct SpareSegments: ~Copyable {
  private var segments = OwnedArray<Segment>()
  /// How many of `segments` are there to be taken, from the front; the others are empty.
  private(set) var count = 0
  private var blockFootprint: Int = 0

  /// That is 256 KiB at most.
  static var countMax: Int { 64 }
  private static var largestByteCount: Int { 4096 }

  /// Bytes allocated.
  var footprint: Int { segments.byteCount + blockFootprint }

  /// An empty segment: a spare one if there is any, else a new one.
  mutating func take(at base: Offset) -> Segment {
    var segment = Segment(base: base)
    if count > 0 {
      count -= 1
      swap(&segment, &segments[count])
      blockFootprint -= segment.block.footprint
      segment.recordByteCount = 0
      segment.count = 0
      segment.base = base
    }
    // A node's own records never have neighbouring offsets.
    segment.slotByteCount = UInt8(Segment.sparseSlotByteCount)
    return segment
  }

  /// Takes a segment whose records are not needed any more, and leaves an empty one.
  mutating func give(_ segment: inout Segment) {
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
