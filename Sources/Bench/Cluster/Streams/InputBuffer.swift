import MKLibc
import MKPlatform

/// A buffer that reads from a pipe in large chunks and returns each line as a view into its storage.
///
/// Only an incomplete last line is ever moved: it goes to the front to make room for the next read. The
/// buffer doubles when that line takes up more than half of it.
@safe
package struct InputBuffer: ~Copyable {
  /// The maximum length of a line in bytes: four times what the bench requests in one poll of the final
  /// phase.
  ///
  /// Without a limit, a node that never ends its line would exhaust the machine's memory.
  package static let lineByteCountMax = 256 << 20

  private var base: UnsafeMutableRawPointer
  private var capacity: Int
  /// The position of the first unconsumed byte.
  private var start = 0
  private var end = 0
  /// The position up to which the incomplete line has been searched for a newline.
  private var searchedEnd = 0
  /// The stream position that corresponds to `base`.
  private var basePosition: Int64 = 0

  /// - Precondition: `capacity` is at least 2: half of it is kept free for the next read.
  package init(capacity: Int = 1 << 18) {
    precondition(capacity >= 2)
    // SAFETY: malloc returns `capacity` bytes that this buffer owns exclusively until `deinit`.
    guard let block = unsafe malloc(capacity) else { fatalError("out of memory") }
    unsafe base = block
    self.capacity = capacity
  }

  deinit {
    // SAFETY: the buffer is the only owner and is being destroyed; `base` came from malloc or realloc.
    unsafe free(base)
  }

  package enum ReadResult: Equatable {
    case bytes
    /// No data is available yet.
    case nothing
    case endOfStream
  }

  /// Reads once from a non-blocking descriptor.
  package mutating func fill(from descriptor: Int32) throws(SystemError) -> ReadResult {
    makeRoom()
    while true {
      // SAFETY: 0 ≤ end ≤ capacity, so the read stays within the allocation.
      let count = unsafe read(descriptor, base + end, capacity - end)
      if count > 0 {
        end += count
        return .bytes
      }
      if count == 0 { return .endOfStream }
      if errno == EINTR { continue }
      if errno == EAGAIN { return .nothing }
      throw SystemError(call: "read", number: errno)
    }
  }

  /// Returns the next complete line, without its newline, and its position in the stream.
  @_lifetime(&self)
  package mutating func nextLine() -> Line? {
    // SAFETY: 0 ≤ start ≤ searchedEnd ≤ end ≤ capacity, and the bytes before `end` have been read.
    // memchr searches only those bytes, so the line lies within them.
    guard let newline = unsafe memchr(base + searchedEnd, 0x0A, end - searchedEnd) else {
      searchedEnd = end
      return nil
    }
    let lineEnd = unsafe UnsafeRawPointer(newline) - UnsafeRawPointer(base)
    let lineStart = start
    start = lineEnd + 1
    searchedEnd = start
    return Line(bytes: bytes(lineStart, lineEnd), position: basePosition + Int64(lineStart))
  }

  /// The bytes after the last newline, which remain if the stream ends in the middle of a line.
  package var unfinishedLine: Line {
    @_lifetime(borrow self)
    get { Line(bytes: bytes(start, end), position: basePosition + Int64(start)) }
  }

  /// Returns the bytes between two positions in the buffer.
  @_lifetime(borrow self)
  private func bytes(_ start: Int, _ end: Int) -> RawSpan {
    precondition(start >= 0 && start <= end && end <= self.end, "the range exceeds the bytes read")
    // SAFETY: by the precondition the range ends at or before `self.end`, which is at most `capacity`, so it
    // has been read. The span borrows the buffer, so the storage is neither moved nor modified.
    let span = unsafe RawSpan(_unsafeStart: base + start, byteCount: end - start)
    return unsafe _overrideLifetime(span, borrowing: self)
  }

  /// The number of bytes read from the stream.
  package var position: Int64 { basePosition + Int64(end) }

  /// Whether the incomplete line exceeds `lineByteCountMax`.
  package var isLineTooLong: Bool { end - start > Self.lineByteCountMax }

  /// A line that is borrowed from the buffer until the next read.
  package struct Line: ~Escapable {
    package let bytes: RawSpan
    package let position: Int64

    @_lifetime(copy bytes)
    package init(bytes: RawSpan, position: Int64) {
      self.bytes = bytes
      self.position = position
    }
  }

  private mutating func makeRoom() {
    if start == end {
      basePosition += Int64(end)
      (start, end, searchedEnd) = (0, 0, 0)
    } else if capacity - end < capacity / 2 {
      let length = end - start
      if length > capacity / 2 {
        // The kernel remaps the pages of a large allocation, so growing it needs no second copy.
        // SAFETY: `base` came from malloc or realloc, and the old pointer is not used again.
        guard let block = unsafe realloc(base, capacity * 2) else { fatalError("out of memory") }
        unsafe base = block
        capacity *= 2
      }
      // SAFETY: start + length = end ≤ capacity, and memmove allows the ranges to overlap.
      if start > 0 { unsafe _ = memmove(base, base + start, length) }
      basePosition += Int64(start)
      searchedEnd -= start
      (start, end) = (0, length)
    }
  }
}
