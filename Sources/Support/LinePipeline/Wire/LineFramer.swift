import MKLibc
import MKPlatform

/// The beginning of a line whose end has not been read.
struct UnfinishedLine {
  fileprivate(set) var bytes: [UInt8] = []
  /// Whether the line is too long, so that the rest of it is discarded.
  fileprivate(set) var isDropped = false
}

/// The input buffer: it reads bytes and frames them into complete lines.
///
///     0 … … … start … … … … … … … complete … … … end … … … capacity
///             └── complete lines ──┘└─ unfinished ─┘└─ room to read into ─┘
///
/// Each read appends to the free space at the end. Complete lines are parsed in place as one span; only the
/// unfinished last line is moved, to the front, before the next read. The buffer grows for a line that does
/// not fit, up to the limit, and shrinks again afterwards.
///
/// A line that exceeds the limit is not buffered in full. Its first `limit + 1` bytes become a
/// line, which the parser recognises by its length. The rest is discarded as it arrives.
///
/// Invariant: `0 ≤ start ≤ complete ≤ end ≤ readEnd ≤ capacity`, and all memory is initialised.
@safe
struct LineFramer: ~Copyable {
  /// The default capacity of a pipe (pipe(7)).
  static var defaultReadByteCount: Int { 64 * 1024 }

  enum Outcome: Equatable {
    /// Bytes were read; there may now be complete lines.
    case filled
    /// There is no more input; the last line counts as complete, with or without a line feed.
    case ended
    /// The deadline has passed, or the host does not block.
    case nothing
    /// Reading failed, with this error number; the complete lines remain available.
    case failed(Int32)
  }

  private var base: UnsafeMutableRawPointer
  private var capacity: Int
  private var start = 0
  private var complete = 0
  private var end = 0
  /// Where the next read must stop.
  ///
  /// Parsed messages are larger than their lines, so a buffer that has grown for a long line must
  /// not fill up with short ones.
  private var readEnd: Int
  private var isDropping = false
  private let lineByteCountMax: Int
  /// The minimum free space for each read; usually twice as much is available.
  private let readByteCount: Int
  private var defaultCapacity: Int { 2 &* readByteCount }
  private let passByAddress = PassByAddress()

  /// Creates a framer for lines of at most `lineByteCountMax` bytes, without their line feed.
  ///
  /// `readByteCount` is the preferred size of one read.
  init(lineByteCountMax: Int, readByteCount: Int = defaultReadByteCount) {
    self.lineByteCountMax = lineByteCountMax
    self.readByteCount = readByteCount
    capacity = 2 * readByteCount
    readEnd = capacity
    unsafe base = Self.allocate(capacity)
  }

  deinit {
    // SAFETY: the framer is the only owner and is being destroyed; the memory came from `calloc`.
    unsafe free(base)
  }

  /// Allocates zeroed memory for `capacity` bytes and the padding; its pages are committed on first use.
  private static func allocate(_ capacity: Int) -> UnsafeMutableRawPointer {
    guard let base = unsafe calloc(1, capacity + LineFeed.slackByteCount) else {
      preconditionFailure("out of memory")
    }
    return unsafe base
  }

  /// The total size of the complete lines, including their line feeds.
  var completeByteCount: Int { complete &- start }

  /// The complete lines, followed by any unfinished line and the padding.
  var text: RawSpan {
    @_lifetime(borrow self)
    get {
      // SAFETY: start ≤ end ≤ capacity, and the padding lies after the capacity. The span borrows self, so
      // the bytes are neither moved nor overwritten while it exists.
      let span = unsafe RawSpan(
        _unsafeStart: base + start, byteCount: end &- start &+ LineFeed.slackByteCount)
      return unsafe _overrideLifetime(span, borrowing: self)
    }
  }

  /// Removes the complete lines after they have been answered.
  mutating func removeLines() {
    start = complete
    if start == end { shrink() }
  }

  /// Moves the unfinished line out, for the other worker to resume; the complete lines stay.
  mutating func moveUnfinishedLine(into line: inout UnfinishedLine) {
    // SAFETY: complete ≤ end, and the bytes before `end` are initialised.
    unsafe line.bytes.append(
      contentsOf: UnsafeRawBufferPointer(start: base + complete, count: end - complete))
    line.isDropped = isDropping
    end = complete
    isDropping = false
  }

  /// Resumes a line that the other worker has moved out of its framer.
  ///
  /// - Precondition: this framer is empty.
  mutating func resume(_ line: inout UnfinishedLine) {
    precondition(start == end, "the framer must be empty")
    start = 0
    complete = 0
    end = 0
    makeRoom(for: line.bytes.count)
    // SAFETY: `makeRoom` has reserved space for these bytes, and the two ranges do not overlap.
    unsafe line.bytes.withUnsafeBytes { bytes in
      guard let first = bytes.baseAddress else { return }
      unsafe base.copyMemory(from: first, byteCount: bytes.count)
    }
    end = line.bytes.count
    isDropping = line.isDropped
    line.bytes.removeAll(keepingCapacity: line.bytes.count <= readByteCount)
  }

  /// Frees the memory of a long line; the framer must be empty.
  mutating func shrink() {
    precondition(start == end, "the framer must be empty")
    // Reset the positions, so that the next read need not call `makeRoom`.
    (start, complete, end) = (0, 0, 0)
    if capacity > defaultCapacity { makeRoom() }
  }

  /// Reads once, and finds the end of the last complete line.
  ///
  /// The complete lines must have been removed.
  @inline(__always)
  mutating func readAndFrame(from host: any Host, before deadline: Instant?) -> Outcome {
    if end > 0 { makeRoom() }
    // SAFETY: end ≤ readEnd ≤ capacity, so the room lies within the allocation.
    let room = unsafe UnsafeMutableRawBufferPointer(start: base + end, count: readEnd &- end)
    switch unsafe host.read(into: room, before: deadline) {
    case .bytes(let count):
      precondition(count > 0 && count <= readEnd &- end, "the host returned an invalid byte count")
      return frame(count)
    case .nothing: return .nothing
    case .ended: return finish()
    case .failed(let error): return .failed(error)
    }
  }

  /// Adds the bytes that were just read, and finds the lines that they complete.
  @inline(__always)
  private mutating func frame(_ count: Int) -> Outcome {
    let new = end
    end &+= count
    // Constant padding lets `ExpectedLength` match: it also compares the bytes that follow a number.
    // SAFETY: end ≤ capacity, and the padding lies after the capacity.
    unsafe base.storeBytes(of: 0, toByteOffset: end, as: UInt64.self)
    // SAFETY: `count` is not 0, and so `end` is not either.
    let last = unsafe base.load(fromByteOffset: end &- 1, as: UInt8.self)
    // Most reads end with a complete line.
    guard !isDropping, last == LineFeed.byte else {
      return findLines(from: new)
    }
    complete = end
    return .filled
  }

  /// The slow path of `frame`, for a read that ends inside a line or continues a discarded line.
  @inline(never)
  private mutating func findLines(from new: Int) -> Outcome {
    if isDropping {
      guard let feed = LineFeed.firstPosition(in: allBytes, from: new) else {
        end = start
        return .filled
      }
      isDropping = false
      start = feed + 1
      complete = start
    }
    if let feed = LineFeed.lastPosition(in: allBytes, from: max(new, start)) {
      complete = feed + 1
    }
    if end - complete - 1 > lineByteCountMax {
      isDropping = true
      end = complete + lineByteCountMax + 2
      // SAFETY: by the condition, `end` has not grown, and it is positive.
      unsafe base.storeBytes(of: LineFeed.byte, toByteOffset: end - 1, as: UInt8.self)
      complete = end
    }
    return .filled
  }

  /// Handles the end of the input by completing the unfinished line, if there is one.
  @inline(never)
  private mutating func finish() -> Outcome {
    if end > complete {
      makeRoom()
      // SAFETY: makeRoom left end < capacity.
      unsafe base.storeBytes(of: LineFeed.byte, toByteOffset: end, as: UInt8.self)
      end += 1
      complete = end
    }
    return .ended
  }

  /// Moves the unfinished line to the front, and makes room for a block and `byteCount` further bytes
  /// after it.
  @inline(never)
  private mutating func makeRoom(for byteCount: Int = 0) {
    precondition(start == complete, "the complete lines must have been removed")
    let unfinished = end - start
    let needed = unfinished + byteCount + readByteCount
    // Grow to twice the needed size, so that a long line is rarely moved, and shrink to the default size once
    // it has been consumed.
    let isOversized = capacity > defaultCapacity && needed <= defaultCapacity
    if needed > capacity || isOversized {
      let size = max(defaultCapacity, isOversized ? 0 : 2 * needed)
      let moved = unsafe Self.allocate(size)
      // SAFETY: the unfinished bytes lie in start..<end of the old memory, and fit into the new.
      unsafe moved.copyMemory(from: base + start, byteCount: unfinished)
      unsafe free(base)
      unsafe base = moved
      capacity = size
    } else if start > 0 {
      // SAFETY: both ranges lie within the allocation; copyMemory allows them to overlap.
      unsafe base.copyMemory(from: base + start, byteCount: unfinished)
    }
    start = 0
    complete = 0
    end = unfinished
    readEnd = min(capacity, needed + readByteCount)
  }

  /// All bytes up to `end`, so that positions in the span equal positions in the buffer.
  private var allBytes: RawSpan {
    @_lifetime(borrow self)
    get {
      // SAFETY: the bytes before `end` are initialised, including those already consumed, and the span
      // borrows self.
      let span = unsafe RawSpan(_unsafeStart: base, byteCount: end)
      return unsafe _overrideLifetime(span, borrowing: self)
    }
  }
}
