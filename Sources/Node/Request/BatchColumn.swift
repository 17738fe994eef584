/// A column of plain values that is reused for each batch.
///
/// Unlike an array it cannot be copied, so an append does not check whether its memory is shared.
///
/// Invariant: `0 ≤ count ≤ capacity`, and the first `count` values at `base` are initialised.
@safe
struct BatchColumn<Value: BitwiseCopyable>: ~Copyable {
  private var base: UnsafeMutablePointer<Value>
  private var capacity: Int
  private(set) var count = 0

  /// Creates an empty column with an initial capacity.
  init(capacity: Int) {
    precondition(capacity > 0, "the capacity must be positive")
    self.capacity = capacity
    // SAFETY: nothing is read before it is written, since `count` is 0.
    unsafe base = .allocate(capacity: capacity)
  }

  deinit {
    // SAFETY: this is the only owner, and its lifetime ends here. Plain values need no deinitialisation.
    unsafe base.deallocate()
  }

  /// The value at `index`.
  ///
  /// - Precondition: `index` is in `0..<count`.
  subscript(index: Int) -> Value {
    @inline(__always)
    get {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: count), "index out of range")
      // SAFETY: the precondition, in one unsigned comparison; the value is initialised.
      return unsafe base[index]
    }
    @inline(__always)
    set {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: count), "index out of range")
      // SAFETY: the precondition, in one unsigned comparison.
      unsafe base[index] = newValue
    }
  }

  /// All values.
  var span: Span<Value> {
    @inline(__always)
    @_lifetime(borrow self)
    get {
      // SAFETY: the first `count` values are initialised, and the span borrows self, so they do not move.
      let span: Span<Value> = unsafe Span(_unsafeStart: base, count: count)
      return unsafe _overrideLifetime(span, borrowing: self)
    }
  }

  @inline(__always)
  mutating func append(_ value: Value) {
    if count == capacity { grow() }
    store(value)
  }

  /// Appends a value, unless the capacity would have to grow beyond `capacityMax`.
  ///
  /// - Returns: whether the value was appended.
  @inline(__always)
  mutating func append(_ value: Value, capacityMax: @autoclosure () -> Int) -> Bool {
    if count == capacity {
      guard capacity < capacityMax() else { return false }
      grow(atMostTo: capacityMax())
    }
    store(value)
    return true
  }

  /// Calls `fill` to append values up to the current capacity.
  ///
  /// Unlike a series of `append(_:)`, this keeps the count in a register.
  @inline(__always)
  mutating func append<Result>(with fill: (inout OutputSpan<Value>) -> Result) -> Result {
    // SAFETY: by the invariant, the buffer is this column's memory and its first `count` values are initialised.
    let buffer: UnsafeMutableBufferPointer<Value> = unsafe .init(start: base, count: capacity)
    var values: OutputSpan<Value> = unsafe OutputSpan(buffer: buffer, initializedCount: count)
    let result: Result = fill(&values)
    count = unsafe values.finalize(for: buffer)
    return result
  }

  /// Removes the values from `count` on.
  ///
  /// - Precondition: `count` is in `0...self.count`.
  mutating func truncate(to count: Int) {
    precondition(count >= 0 && count <= self.count, "the count is out of range")
    self.count = count
  }

  /// Removes all values, and retains memory for at most `capacityMax` of them.
  @inline(__always)
  mutating func removeAll(capacityMax: Int) {
    if capacity > capacityMax { self = BatchColumn(capacity: capacityMax) }
    count = 0
  }

  @inline(__always)
  private mutating func store(_ value: Value) {
    // SAFETY: both callers have ensured count < capacity; plain memory needs no initialisation.
    unsafe base[count] = value
    count &+= 1
  }

  /// Doubles the capacity, up to a maximum that must exceed it.
  @inline(never)
  private mutating func grow(atMostTo capacityMax: Int = .max) {
    capacity = min(2 * capacity, capacityMax)
    let larger = UnsafeMutablePointer<Value>.allocate(capacity: capacity)
    // SAFETY: `count` values are initialised, and the new memory has room for more.
    unsafe larger.update(from: base, count: count)
    unsafe base.deallocate()
    unsafe base = larger
  }
}
