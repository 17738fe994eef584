// The reader loads a file through a window that holds at least the current frame:
//
//     file     │ header │ frame │ frame │ frame …
//     window                    └─ loaded ─┘
//
// A frame is good if its header is valid, its number is the next in sequence, and its entries are
// complete and match their checksum. The reader stops at a bad frame; `scanRemainder` then examines
// the bytes after it.

import MKLibc
import MKPlatform

/// Iterates over the frames of one file.
struct FrameReader {
  /// Size of the file in bytes.
  let byteCount: Int
  let header: JournalFileHeader
  /// The position of the next frame.
  private(set) var position: Int
  /// The number that the next frame must have.
  private(set) var nextNumber: UInt64

  private let files: any FileLayer
  private let file: OpenFile
  private var window: [UInt8]
  /// The position of the window in the file, and the number of bytes loaded into it.
  private var windowStart = 0
  private var loadedByteCount: Int
  /// The position of the current frame's entries in the file.
  private var entryRange = 0..<0

  /// The number of bytes that one read requests.
  private static var windowByteCount: Int { 1 << 20 }

  /// Reads the file's header and positions the reader at the first frame.
  init(_ files: any FileLayer, _ file: OpenFile) throws(JournalError) {
    self.files = files
    self.file = file
    byteCount = try systemCall(files.byteCount(of: file))
    var window = [UInt8](repeating: 0, count: min(byteCount, Self.windowByteCount))
    loadedByteCount = try systemCall(
      files.read(file, at: 0, count: window.count, into: &window, from: 0))
    header = try JournalFileHeader(window.bytes.extracting(0..<loadedByteCount), of: file.path)
    self.window = window
    position = header.byteCount
    nextNumber = header.firstFrameNumber
  }

  /// The result of reading at `position`.
  enum Step {
    /// A good frame; the reader has advanced past it.
    case frame(FrameHeader)
    case end
    /// The bytes are not a frame, or the frame is out of sequence or corrupt.
    case bad(reason: String)
  }

  mutating func next() throws(JournalError) -> Step {
    guard position < byteCount else { return .end }
    let start = position
    guard try load(start, FrameHeader.byteCount) else {
      return .bad(reason: "the header of frame \(nextNumber) is truncated")
    }
    guard let frame = frameHeader(at: start) else {
      return .bad(reason: "frame \(nextNumber) has no valid header")
    }
    guard frame.number == nextNumber else {
      return .bad(reason: "expected frame \(nextNumber) but found frame \(frame.number)")
    }
    guard try isIntact(frame, at: start) else {
      return .bad(reason: "the entries of frame \(nextNumber) are truncated or corrupt")
    }
    let entries = start + FrameHeader.byteCount
    entryRange = entries..<entries + Int(frame.entryByteCount)
    position = entryRange.upperBound
    nextNumber += 1
    return .frame(frame)
  }

  /// The entries of the frame that `next` returned last.
  var entries: RawSpan {
    @_lifetime(borrow self)
    get {
      window.bytes.extracting(
        entryRange.lowerBound - windowStart..<entryRange.upperBound - windowStart)
    }
  }

  /// The position of `entries` in the file.
  var entriesPosition: Int { entryRange.lowerBound }

  /// The frames that were found after a bad one.
  struct Remainder {
    /// Whether one of them records that the bad frame was durable.
    var provesDurability = false
    var intactFrameCount = 0
  }

  /// Searches the rest of the file for frames; do not call `next` afterwards.
  ///
  /// The bad frame's length cannot be trusted, so a frame may begin at any byte. It is recognised by
  /// the file's marker and the checksum of its header.
  mutating func scanRemainder() throws(JournalError) -> Remainder {
    var rest = Remainder()
    var start = position + 1
    while try load(start, FrameHeader.byteCount) {
      guard let frame = frameHeader(at: start), frame.number > nextNumber else {
        start += 1
        continue
      }
      if frame.durableNumber >= nextNumber { rest.provesDurability = true }
      if try isIntact(frame, at: start) {
        rest.intactFrameCount += 1
        start += FrameHeader.byteCount + Int(frame.entryByteCount)
      } else {
        start += 1
      }
    }
    return rest
  }

  /// Returns the valid header at `start`, if there is one; its bytes must have been loaded.
  private func frameHeader(at start: Int) -> FrameHeader? {
    let index = start - windowStart
    return FrameHeader(
      window.bytes.extracting(index..<index + FrameHeader.byteCount), marker: header.marker)
  }

  /// Returns whether the entries of the frame at `start` are complete and match their checksum.
  private mutating func isIntact(_ frame: FrameHeader, at start: Int) throws(JournalError) -> Bool {
    let entryByteCount = Int(frame.entryByteCount)
    guard try load(start, FrameHeader.byteCount + entryByteCount) else { return false }
    let index = start - windowStart + FrameHeader.byteCount
    let entries = window.bytes.extracting(index..<index + entryByteCount)
    return CRC32C.checksum(entries) == frame.entryChecksum
  }

  /// Loads `count` bytes of the file, starting at `start`, into the window.
  ///
  /// - Returns: false if the file is too short.
  private mutating func load(_ start: Int, _ count: Int) throws(JournalError) -> Bool {
    guard count <= byteCount - start else { return false }
    let loadedEnd = windowStart + loadedByteCount
    if start >= windowStart, count <= loadedEnd - start { return true }

    let retained = start >= windowStart && start < loadedEnd ? loadedEnd - start : 0
    if retained > 0 {
      let index = start - windowStart
      window.replaceSubrange(0..<retained, with: window[index..<index + retained])
    }
    if count > window.count {
      // A failed allocation cannot be caught, so check first. The visitor needs the rest of the
      // memory.
      guard count <= MemoryLimit.byteCount / 4 else {
        throw .system(FileFailure("read a frame of \(count) bytes from", file.path, code: ENOMEM))
      }
      window.reserveCapacity(count)
      window.append(contentsOf: repeatElement(0, count: count - window.count))
    }
    windowStart = start
    let wanted = min(window.count, byteCount - start) - retained
    loadedByteCount = try systemCall(
      retained
        + files.read(file, at: start + retained, count: wanted, into: &window, from: retained))
    // The file may have been truncated in the meantime.
    return count <= loadedByteCount
  }
}
