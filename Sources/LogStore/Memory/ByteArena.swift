/// Append-only storage for keys of more than 8 bytes.
///
/// Keys are appended to 64 KiB chunks that never move; a long key gets a chunk of its own. A
/// location has the chunk's index in its upper 32 bits and the position in its lower 32 bits. The
/// caller stores the length.
struct ByteArena: ~Copyable {
  private(set) var chunks = OwnedArray<Block>()
  /// The shared chunk that is being filled; `nil` until there is one.
  private var open: (chunk: Int, usedByteCount: Int)?
  /// Bytes allocated for the strings.
  private var chunkFootprint = 0
  /// The total size of the strings.
  private(set) var byteCount: Int = 0

  static var chunkByteCount: Int { (1 << 16) - 8 }

  /// Longer strings get their own chunk, so that at most a quarter of a shared chunk is wasted.
  static var largestSharedByteCount: Int { 1 << 14 }

  /// Returns the `byteCount` bytes at a location that `append` has returned.
  @_lifetime(borrow self)
  func bytes(at location: UInt64, byteCount: Int) -> RawSpan {
    let position = Int(location & 0xFFFF_FFFF)
    return chunks[Int(location >> 32)].bytes(from: position, to: position + byteCount)
  }

  /// Bytes allocated for the strings and the list of chunks.
  var footprint: Int { chunkFootprint + chunks.byteCount }

  /// Returns an upper bound for how much `footprint` grows if strings of this total size are appended.
  func growthByteCountMax(appending byteCount: Int) -> Int {
    guard byteCount > Self.largestSharedByteCount || byteCount > freeByteCount else { return 0 }
    // At most a quarter of a chunk stays unused.
    return byteCount + byteCount / 2 + Self.chunkByteCount + 16
      + chunks.growthByteCountMax(appending: byteCount / Self.largestSharedByteCount + 2)
  }

  private var freeByteCount: Int { open.map { Self.chunkByteCount - $0.usedByteCount } ?? 0 }

  /// Copies `bytes` into the arena and returns their location.
  mutating func append(_ bytes: RawSpan) -> UInt64 {
    let byteCount = bytes.byteCount
    self.byteCount += byteCount
    guard byteCount <= Self.largestSharedByteCount else {
      return store(bytes, in: newChunk(byteCount), at: 0)
    }
    var (chunk, position) = open ?? (newChunk(Self.chunkByteCount), 0)
    if position + byteCount > Self.chunkByteCount {
      (chunk, position) = (newChunk(Self.chunkByteCount), 0)
    }
    open = (chunk, position + byteCount)
    return store(bytes, in: chunk, at: position)
  }

  private mutating func store(_ bytes: RawSpan, in chunk: Int, at position: Int) -> UInt64 {
    chunks[chunk].copy(bytes, to: position)
    return UInt64(chunk) << 32 | UInt64(position)
  }

  private mutating func newChunk(_ byteCount: Int) -> Int {
    let block = Block(capacity: byteCount)
    chunkFootprint += block.footprint
    chunks.append(block)
    return chunks.count - 1
  }
}
