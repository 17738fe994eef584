import Libc

// Messages are not removed in insertion order, so a ring buffer would not work. Each line gets a slot whose
// size is the smallest power of two that holds it, at least 64 bytes. A freed slot goes on the free list of
// its size class, where the next line of that class reuses it. Only if that list is empty is a new slot taken
// from the unused end of the buffer. In the steady state the store therefore allocates nothing.

/// The lines of the messages in flight, in one buffer that grows and never shrinks.
@safe
struct MessageStore: ~Copyable {
  /// The location of a line in the buffer.
  struct Place: Equatable {
    fileprivate let position: Int
    let byteCount: Int
  }

  private static var leastRoomByteCount: Int { 64 }

  private var base: UnsafeMutableRawPointer
  private(set) var capacity: Int
  /// The end of the last slot.
  private var end = 0
  /// The positions of the free slots, indexed by the base-2 logarithm of the slot size.
  private var freeRooms: [[Int]]
  private(set) var count = 0

  init(capacity: Int = 1 << 16) {
    precondition(capacity > 0)
    // SAFETY: malloc returns `capacity` bytes that this store owns exclusively until `deinit`.
    guard let block = unsafe malloc(capacity) else { fatalError("out of memory") }
    unsafe base = block
    self.capacity = capacity
    freeRooms = Array(repeating: [], count: Int.bitWidth)
  }

  deinit {
    // SAFETY: the store is the only owner and is being destroyed; `base` came from malloc or realloc.
    unsafe free(base)
  }

  mutating func insert(_ line: RawSpan) -> Place {
    let byteCount = line.byteCount
    let position = takeRoom(sizeClass(byteCount))
    // SAFETY: the slot lies within the buffer, is at least as long as the line, and holds no other line. The
    // source cannot overlap it, because a span into this store would borrow the store.
    unsafe line.withUnsafeBytes { line in
      guard let start = line.baseAddress else { return }
      unsafe memcpy(base + position, start, byteCount)
    }
    count += 1
    return Place(position: position, byteCount: byteCount)
  }

  /// Frees a line's slot.
  ///
  /// Its bytes remain valid until the next insertion.
  mutating func remove(_ place: Place) {
    freeRooms[sizeClass(place.byteCount)].append(place.position)
    count -= 1
  }

  /// Returns the line at a location that `insert` returned.
  @_lifetime(borrow self)
  func line(at place: Place) -> RawSpan {
    precondition(place.position >= 0 && place.byteCount <= end - place.position)
    // SAFETY: by the precondition the range lies within the slots before `end`, and `insert` has initialized
    // all of it. The span borrows the store, so the buffer is neither moved nor modified.
    let span = unsafe RawSpan(_unsafeStart: base + place.position, byteCount: place.byteCount)
    return unsafe _overrideLifetime(span, borrowing: self)
  }

  private func sizeClass(_ byteCount: Int) -> Int {
    let room = max(byteCount, Self.leastRoomByteCount)
    return Int.bitWidth - (room - 1).leadingZeroBitCount
  }

  private mutating func takeRoom(_ sizeClass: Int) -> Int {
    if let position = freeRooms[sizeClass].popLast() { return position }
    let position = end
    let (newEnd, overflows) = position.addingReportingOverflow(1 << sizeClass)
    precondition(!overflows, "more bytes are under way than can be counted")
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
