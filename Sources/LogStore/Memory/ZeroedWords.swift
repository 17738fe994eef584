import MKLibc

/// A fixed array of words that are initially zero, whose creation takes constant time.
///
/// A large array is a mapping of its own, whose pages the kernel clears when they are first used.
/// calloc(3) would clear all of them at once whenever the heap has room for the array.
@usableFromInline
@safe
struct ZeroedWords: ~Copyable {
  /// Clearing a smaller array takes about as long as mapping it.
  @inlinable
  static var mappedByteCountMin: Int { 64 << 10 }

  /// The first word; `nil` if and only if `count` is 0.
  @usableFromInline let start: UnsafeMutablePointer<UInt64>?
  @usableFromInline let count: Int

  /// - Precondition: the allocation succeeds.
  init(count: Int) {
    let byteCount: Int = 8 * count
    var memory: UnsafeMutableRawPointer?
    // SAFETY: both calls return `byteCount` zeroed bytes that only this array owns until `deinit`.
    if byteCount >= Self.mappedByteCountMin {
      unsafe memory = mmap(nil, byteCount, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANON, -1, 0)
    } else if count > 0 {
      unsafe memory = calloc(1, byteCount)
    }
    precondition(unsafe count == 0 || memory != nil && memory != MAP_FAILED, "out of memory")
    unsafe start = memory?.bindMemory(to: UInt64.self, capacity: count)
    self.count = count
  }

  // An inlinable function destroys this type, and Swift 6.3 asserts unless this is inlinable too.
  @inlinable
  deinit {
    // SAFETY: this is the only owner, and the size selects the call that allocated the memory.
    if 8 * count >= Self.mappedByteCountMin {
      unsafe munmap(start, 8 * count)
    } else {
      unsafe free(start)
    }
  }

  /// The memory that the array uses, with the overhead of malloc.
  var footprint: Int { count == 0 ? 0 : 8 * count + 16 }

  @inlinable
  subscript(index: Int) -> UInt64 {
    // SAFETY: `address` has checked the index.
    @inline(__always) get { unsafe address(of: index).pointee }
    @inline(__always) set { unsafe address(of: index).pointee = newValue }
  }

  /// Checks an index, and returns the address of its word.
  @inlinable
  @inline(__always)
  func address(of index: Int) -> UnsafeMutablePointer<UInt64> {
    precondition(UInt(bitPattern: index) < UInt(bitPattern: count), "the index is out of range")
    // SAFETY: `count` is positive, so `start` is not nil; the sum stays inside the allocation.
    return unsafe start.unsafelyUnwrapped + index
  }
}
