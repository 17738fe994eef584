import MKLibc

// Messages are not removed in insertion order, so a ring buffer would not work. Each line gets a slot whose
// size is the smallest power of two that holds it, at least 64 bytes. A freed slot goes on the free list of
// its size class, where the next line of that class reuses it. Only if that list is empty is a new slot taken
// from the unused end of the buffer. In the steady state the store therefore allocates nothing.

/// The lines of the messages in flight, in one buffer that grows and never shrinks.
@safe
struct MessageStore: ~Copyable {
  /// The location of a line in the buffer.
  struct Slot: Equatable {
    fileprivate let position: Int
    let byteCount: Int
  }

  private static var slotByteCountMin: Int { 64 }

  private var base: UnsafeMutableRawPointer
  private(set) var capacity: Int
  /// The end of the last slot.
  private var end = 0
  /// The positions of the free slots, indexed by the base-2 logarithm of the slot size.
  private var freeSlots: [[Int]]
  private(set) var count = 0

  init(capacity: Int = 1 << 16) {
    precondition(capacity > 0)
    // SAFETY: malloc returns `capacity` bytes that this store owns exclusively until `deinit`.
    guard let block = unsafe malloc(capacity) else { fatalError("out of memory") }
    unsafe base = block
    self.capacity = capacity
    freeSlots = Array(repeating: [], count: Int.bitWidth)
  }

  deinit {
    // SAFETY: the store is the only owner and is being destroyed; `base` came from malloc or realloc.
    unsafe free(base)
  }

  mutating func insert(_ line: RawSpan) -> Slot {
    let byteCount = line.byteCount
    let position = allocate(sizeClass(byteCount))
    // SAFETY: the slot lies within the buffer, is at least as long as the line, and holds no other line. The
    // source cannot overlap it, because a span into this store would borrow the store.
    unsafe line.withUnsafeBytes { line in
      guard let start = line.baseAddress else { return }
      unsafe memcpy(base + position, start, byteCount)
    }
    count += 1
    return Slot(position: position, byteCount: byteCount)
  }

  /// Frees a line's slot.
  ///
  /// Its bytes remain valid until the next insertion.
  mutating func remove(_ slot: Slot) {
    freeSlots[sizeClass(slot.byteCount)].append(slot.position)
    count -= 1
  }

  /// Returns the line at a location that `insert` returned.
  @_lifetime(borrow self)
  func line(at slot: Slot) -> RawSpan {
    precondition(slot.position >= 0 && slot.byteCount <= end - slot.position)
    // SAFETY: by the precondition the range lies within the slots before `end`, and `insert` has initialized
    // all of it. The span borrows the store, so the buffer is neither moved nor modified.
    let span = unsafe RawSpan(_unsafeStart: base + slot.position, byteCount: slot.byteCount)
    return unsafe _overrideLifetime(span, borrowing: self)
  }

  private func sizeClass(_ byteCount: Int) -> Int {
    let size = max(byteCount, Self.slotByteCountMin)
    return Int.bitWidth - (size - 1).leadingZeroBitCount
  }

  private mutating func allocate(_ sizeClass: Int) -> Int {
    if let position = freeSlots[sizeClass].popLast() { return position }
    let position = end
    let (newEnd, overflows) = position.addingReportingOverflow(1 << sizeClass)
    precondition(!overflows, "the messages in flight exceed the address space")
    if newEnd > capacity {
      let newCapacity = max(newEnd, capacity * 2)
      // SAFETY: `base` came from malloc or realloc, and the old pointer is not used again.
      guard let block = unsafe realloc(base, newCapacity) else { fatalError("out of memory") }
      unsafe base = block
      capacity = newCapacity
    }
    end = newEnd
    return position
  }
}
