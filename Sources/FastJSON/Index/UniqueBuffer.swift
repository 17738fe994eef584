/// A growable array with one owner.
///
/// An `Array` that is a property of a class calls the runtime before each change, to check whether it is
/// shared. This type cannot be copied, so it needs no such check. Every index is checked.
///
/// Invariant: `0 ≤ count ≤ capacity`, `base` has room for `capacity` elements, and the first `count` are
/// initialised.
@safe
@usableFromInline
package struct UniqueBuffer<Element: ~Copyable>: ~Copyable {
  @usableFromInline var base: UnsafeMutablePointer<Element>
  @usableFromInline var capacity: Int
  @usableFromInline var storedCount: Int = 0

  /// Creates an empty buffer, and allocates nothing if `capacity` is 0.
  @inlinable
  package init(capacity: Int = 0) {
    precondition(capacity >= 0, "the capacity must not be negative")
    self.capacity = capacity
    // SAFETY: without capacity, the pointer is aligned and not null, but never read, written or freed.
    unsafe base =
      capacity > 0
      ? .allocate(capacity: capacity)
      : UnsafeMutablePointer(bitPattern: MemoryLayout<Element>.alignment).unsafelyUnwrapped
  }

  @inlinable
  deinit {
    guard capacity > 0 else { return }
    // SAFETY: this is the only owner, and the invariant says which elements are initialised.
    unsafe base.deinitialize(count: storedCount)
    unsafe base.deallocate()
  }

  @inlinable
  package var count: Int { storedCount }

  /// All elements.
  @inlinable
  package var span: Span<Element> {
    @inline(__always)
    @_lifetime(borrow self)
    get {
      // SAFETY: the first `count` elements are initialised, and do not move while the span borrows
      // them.
      let span: Span<Element> = unsafe Span(_unsafeStart: base, count: storedCount)
      return unsafe _overrideLifetime(span, borrowing: self)
    }
  }

  /// The element at an index in `0..<count`.
  @inlinable
  @safe
  package subscript(index: Int) -> Element {
    // SAFETY, of both accessors: the index is checked, and the address is used only during the access.
    @inline(__always)
    unsafeAddress {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: storedCount), "index out of range")
      return unsafe UnsafePointer(base + index)
    }
    @inline(__always)
    unsafeMutableAddress {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: storedCount), "index out of range")
      return unsafe base + index
    }
  }

  /// Adds an element at the end.
  ///
  /// - Complexity: O(1), amortized.
  @inlinable
  @inline(__always)
  package mutating func append(_ element: consuming Element) {
    if _slowPath(storedCount == capacity) { grow(by: 1) }
    // SAFETY: count < capacity.
    unsafe (base + storedCount).initialize(to: element)
    storedCount &+= 1
  }

  /// Adds an element at the end, unless the capacity would have to grow beyond `capacityMax`.
  ///
  /// - Returns: whether the element was added.
  @inlinable
  @inline(__always)
  package mutating func append(_ element: consuming Element, capacityMax: @autoclosure () -> Int)
    -> Bool
  {
    if _slowPath(storedCount == capacity) {
      guard capacity < capacityMax() else { return false }
      grow(by: 1, capacityMax: capacityMax())
    }
    // SAFETY: count < capacity.
    unsafe (base + storedCount).initialize(to: element)
    storedCount &+= 1
    return true
  }

  /// Calls `fill` to append elements up to the current capacity.
  ///
  /// Unlike a series of `append(_:)`, this keeps the count in a register.
  @inlinable
  @inline(__always)
  package mutating func append<Result>(with fill: (inout OutputSpan<Element>) -> Result) -> Result {
    // SAFETY: by the invariant, this is the buffer's memory, whose first `count` elements are
    // initialised.
    let memory: UnsafeMutableBufferPointer<Element> = unsafe .init(start: base, count: capacity)
    var elements: OutputSpan<Element> = unsafe OutputSpan(
      buffer: memory, initializedCount: storedCount)
    let result: Result = fill(&elements)
    storedCount = unsafe elements.finalize(for: memory)
    return result
  }

  /// Removes all elements, and retains memory for at most `capacityMax` of them.
  @inlinable
  @inline(__always)
  package mutating func removeAll(capacityMax: Int) {
    if capacity > capacityMax { self = UniqueBuffer(capacity: capacityMax) }
    truncate(to: 0)
  }

  /// Keeps only the first `count` elements, or all if there are fewer.
  @inlinable
  @inline(__always)
  package mutating func truncate(to count: Int) {
    precondition(count >= 0, "the count must not be negative")
    guard count < storedCount else { return }
    // SAFETY: the elements from `count` on are initialised, and no longer counted afterwards.
    unsafe (base + count).deinitialize(count: storedCount &- count)
    storedCount = count
  }

  /// Makes room for at least `additional` more elements, and doubles the capacity if it may.
  @inlinable
  @inline(__always)
  mutating func grow(by additional: Int, capacityMax: Int = .max) {
    let smallest: Int = 256 / MemoryLayout<Element>.stride
    let larger: Int = max(min(max(2 * capacity, smallest), capacityMax), storedCount + additional)
    // SAFETY: the arguments describe this buffer, and `base` is replaced at once.
    unsafe base = Self.move(base, count: storedCount, isAllocated: capacity > 0, toCapacity: larger)
    capacity = larger
  }

  /// Moves elements to a larger allocation, and frees the old one.
  ///
  /// It is static so that the caller can keep the buffer's properties in registers.
  @inlinable
  @inline(never)
  @unsafe
  static func move(
    _ base: UnsafeMutablePointer<Element>, count: Int, isAllocated: Bool, toCapacity capacity: Int
  ) -> UnsafeMutablePointer<Element> {
    let larger: UnsafeMutablePointer<Element> = .allocate(capacity: capacity)
    if isAllocated {
      unsafe larger.moveInitialize(from: base, count: count)
      unsafe base.deallocate()
    }
    return unsafe larger
  }
}

extension UniqueBuffer {
  /// Adds `count` copies of an element at the end.
  @inlinable
  package mutating func append(repeating element: Element, count: Int) {
    precondition(count >= 0, "the count must not be negative")
    if count > capacity &- storedCount { grow(by: count) }
    // SAFETY: there is room for `count` more elements.
    unsafe (base + storedCount).initialize(repeating: element, count: count)
    storedCount &+= count
  }
}

// The buffer owns its elements, and only its mutating members change them.
extension UniqueBuffer: @unchecked Sendable where Element: Sendable & ~Copyable {}

extension UniqueBuffer<UInt8> {
  /// Calls `body` with the bytes.
  @inlinable
  @inline(__always)
  package func withBytes<Result>(_ body: (RawSpan) -> Result) -> Result {
    // SAFETY: the first `count` bytes are initialised, and the buffer is borrowed during the call.
    unsafe body(RawSpan(_unsafeStart: UnsafeRawPointer(base), byteCount: storedCount))
  }
}
