/// A fixed-capacity array with one value per node, for noncopyable values, which `Array` does not support.
///
///     elements ─▶ value of n0 │ value of n1 │ … │ raw memory
///                 └──────── count ────────┘
///                 └───────────────── capacity ────────────┘
///
/// The allocation never grows, so values never move. Only `append` adds values and only `deinit` removes
/// them. The elements below `count` are therefore always initialised, and the rest are uninitialised.
@safe
struct PerNode<Element: ~Copyable>: ~Copyable {
  private let elements: UnsafeMutablePointer<Element>
  private let capacity: Int
  /// The number of values.
  private(set) var count = 0

  /// Creates an empty array with room for `capacity` values.
  init(capacity: Int) {
    // SAFETY: this array owns the memory exclusively until `deinit`.
    unsafe elements = .allocate(capacity: capacity)
    self.capacity = capacity
  }

  deinit {
    // SAFETY: `count` values are initialised; this is the only owner, and it is being destroyed.
    unsafe elements.deinitialize(count: count)
    unsafe elements.deallocate()
  }

  /// Adds the value of the next node.
  ///
  /// - Precondition: there is room for it.
  mutating func append(_ element: consuming Element) {
    precondition(count < capacity, "no room for another node")
    // SAFETY: the precondition puts the element inside the allocation, and memory from `count` on is
    // uninitialised.
    unsafe (elements + count).initialize(to: element)
    count += 1
  }

  /// The value of a node, in place.
  ///
  /// - Precondition: `node` is in `0..<count`.
  subscript(node: Int) -> Element {
    @inline(__always)
    unsafeAddress {
      precondition(UInt(bitPattern: node) < UInt(bitPattern: count), "no such node")
      // SAFETY: the precondition checks the index, and values below `count` are initialised. The access to
      // this array, which owns the memory, lasts as long as the access to the element.
      return unsafe UnsafePointer(elements + node)
    }
    @inline(__always)
    unsafeMutableAddress {
      precondition(UInt(bitPattern: node) < UInt(bitPattern: count), "no such node")
      // SAFETY: as for the getter; the access to the array is exclusive, so the access to the element is too.
      return unsafe elements + node
    }
  }
}
