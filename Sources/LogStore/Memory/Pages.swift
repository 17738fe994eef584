/// An append-only collection whose elements never move.
///
/// Elements are stored in pages of 1,024 that are allocated once. Only the directory of page
/// addresses is copied when it is full, at 8 bytes per page:
///
///     directory ─▶ page 0 ─▶ element 0 … element 1023
///                  page 1 ─▶ element 1024 …
///
/// An append therefore causes no long pause, however many elements there are.
@usableFromInline
struct Pages<Element: ~Copyable>: ~Copyable {
  @usableFromInline var count = 0
  /// All pages but the last are full.
  @usableFromInline var directory = OwnedArray<OwnedArray<Element>>()

  /// The base-2 logarithm of the number of elements per page.
  @inlinable
  static var pageShift: Int { 10 }

  @inlinable
  static var elementsPerPage: Int { 1 &<< pageShift }

  @usableFromInline
  init() {}

  /// Accesses the element at `index` without copying it.
  ///
  /// - Precondition: `index` is in `0..<count`.
  @inlinable
  subscript(index: Int) -> Element {
    // SAFETY: `address` checks the index, and no page moves while it is borrowed here.
    @inline(__always)
    unsafeAddress {
      unsafe UnsafePointer(address(index))
    }
    // SAFETY: as above; this access is the only one.
    @inline(__always)
    unsafeMutableAddress {
      unsafe address(index)
    }
  }

  /// SAFETY: the caller must not use the address after its borrow of the pages ends.
  @inlinable
  @inline(__always)
  @unsafe
  func address(_ index: Int) -> UnsafeMutablePointer<Element> {
    precondition(UInt(bitPattern: index) < UInt(bitPattern: count), "index out of range")
    // SAFETY: elements fill the pages in order, none is ever removed, and `count` is their total.
    // Every index below `count` therefore refers to an initialised element of an existing page.
    let page = unsafe directory.address(unchecked: index &>> Self.pageShift)
    return unsafe page.pointee.address(unchecked: index & (Self.elementsPerPage &- 1))
  }

  /// Adds an element at index `count`.
  ///
  /// - Complexity: amortised O(1); only the directory is ever copied.
  mutating func append(_ element: consuming Element) {
    if count & (Self.elementsPerPage - 1) == 0 {
      directory.append(OwnedArray(capacity: Self.elementsPerPage))
    }
    directory[count >> Self.pageShift].append(element)
    count += 1
  }

  /// Bytes allocated for the elements and the directory.
  var footprint: Int { directory.byteCount + directory.count * Self.pageFootprint }

  /// Returns an upper bound for how much `footprint` grows if this many elements are appended.
  func growthByteCountMax(appending added: Int) -> Int {
    let newPageCount: Int =
      ((count + added + Self.elementsPerPage - 1) >> Self.pageShift) - directory.count
    return newPageCount * Self.pageFootprint + directory.growthByteCountMax(appending: newPageCount)
  }

  private static var pageFootprint: Int { elementsPerPage * MemoryLayout<Element>.stride + 64 }
}
