// The standard library's `Array` cannot hold noncopyable elements. This array can, and it is one
// pointer wide, so a log without sealed segments pays only 8 bytes for it.
//
//     storage ─▶ count │ capacity │ … │ element 0 │ element 1 │ … unused
//                └──── header, `headerByteCount` ─┘
//
// Invariant: elements below `count` are initialised, and the memory from `count` to `capacity` is
// not. Only `append` adds elements and only `deinit` removes them. The array is noncopyable, so the
// storage has one owner, and elements are borrowed but never moved out.

/// A uniquely owned, append-only array of noncopyable elements.
@usableFromInline
@safe
struct OwnedArray<Element: ~Copyable>: ~Copyable {
  /// The header and the elements; `nil` while the capacity is 0.
  @usableFromInline var storage: UnsafeMutableRawPointer?

  @usableFromInline
  struct Header: BitwiseCopyable {
    @usableFromInline var count: Int
    @usableFromInline var capacity: Int
  }

  /// The number of bytes before the first element.
  ///
  /// If an element is one cache line wide, the header is padded so that no element straddles two
  /// lines.
  @inlinable
  static var headerByteCount: Int { MemoryLayout<Element>.stride == 64 ? 64 : 16 }

  /// Creates an empty array with the given capacity.
  init(capacity: Int = 0) {
    // SAFETY: only this array owns the allocation until `deinit`.
    unsafe storage = capacity == 0 ? nil : Self.allocate(capacity: capacity)
  }

  @inlinable
  deinit {
    // SAFETY: `count` elements are initialised, and this is the only owner.
    guard let storage = unsafe storage else { return }
    unsafe elements(of: storage).deinitialize(count: count)
    unsafe storage.deallocate()
  }

  @inlinable
  var count: Int {
    // SAFETY: storage begins with a header, by `allocate`.
    guard let storage = unsafe storage else { return 0 }
    return unsafe storage.load(as: Header.self).count
  }

  /// The number of elements that fit without reallocating.
  @inlinable
  var capacity: Int {
    // SAFETY: as in `count`.
    guard let storage = unsafe storage else { return 0 }
    return unsafe storage.load(as: Header.self).capacity
  }

  /// Size of the allocation in bytes.
  var byteCount: Int {
    capacity == 0 ? 0 : Self.headerByteCount + capacity * MemoryLayout<Element>.stride
  }

  /// Returns an upper bound for how much `byteCount` grows if this many elements are appended.
  func growthByteCountMax(appending added: Int) -> Int {
    count + added <= capacity
      ? 0 : Self.headerByteCount + max(4, 2 * (count + added)) * MemoryLayout<Element>.stride
  }

  /// Accesses the element at `index` without copying it.
  ///
  /// - Precondition: `index` is in `0..<count`.
  @inlinable
  subscript(index: Int) -> Element {
    @inline(__always)
    unsafeAddress {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: count), "index out of range")
      // SAFETY: the precondition has checked the index.
      return unsafe UnsafePointer(address(unchecked: index))
    }
    @inline(__always)
    unsafeMutableAddress {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: count), "index out of range")
      // SAFETY: the precondition has checked the index.
      return unsafe address(unchecked: index)
    }
  }

  /// SAFETY: the caller guarantees that `index` is in `0..<count`.
  @inlinable
  @inline(__always)
  @unsafe
  func address(unchecked index: Int) -> UnsafeMutablePointer<Element> {
    // SAFETY: an index below `count` implies that there is storage.
    unsafe elements(of: storage.unsafelyUnwrapped) + index
  }

  /// SAFETY: the caller guarantees that `storage` came from `allocate`, so the memory after the
  /// header is aligned for elements and holds nothing else.
  @inlinable
  @inline(__always)
  @unsafe
  func elements(of storage: UnsafeMutableRawPointer) -> UnsafeMutablePointer<Element> {
    unsafe (storage + Self.headerByteCount).assumingMemoryBound(to: Element.self)
  }

  /// Adds an element at the end.
  ///
  /// - Complexity: amortised O(1); a full array doubles its capacity.
  mutating func append(_ element: consuming Element) {
    let count = count
    if count == capacity {
      // SAFETY: the allocations are distinct, the larger one has space for `count` elements, and
      // the smaller one is freed only after its elements have been moved.
      let larger = unsafe Self.allocate(capacity: max(4, 2 * count))
      if let storage = unsafe storage {
        unsafe elements(of: larger).moveInitialize(from: elements(of: storage), count: count)
        unsafe storage.deallocate()
      }
      unsafe storage = larger
    }
    // SAFETY: `count < capacity` after the growth above, and the memory at `count` is
    // uninitialised.
    let storage = unsafe storage.unsafelyUnwrapped
    unsafe (elements(of: storage) + count).initialize(to: element)
    let header = unsafe Header(count: count + 1, capacity: storage.load(as: Header.self).capacity)
    unsafe storage.storeBytes(of: header, as: Header.self)
  }

  /// Allocates storage for `capacity` elements, with a count of 0.
  ///
  /// SAFETY: the caller must free it exactly once, after moving or destroying the elements.
  @unsafe
  private static func allocate(capacity: Int) -> UnsafeMutableRawPointer {
    let storage = UnsafeMutableRawPointer.allocate(
      byteCount: headerByteCount + capacity * MemoryLayout<Element>.stride,
      alignment: headerByteCount)
    // SAFETY: the allocation is at least as long as a header.
    unsafe storage.storeBytes(of: Header(count: 0, capacity: capacity), as: Header.self)
    return unsafe storage
  }
}
