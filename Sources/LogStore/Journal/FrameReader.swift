// Reads a file frame by frame, through a window that holds at least the frame at hand:
//
//     file     │ header │ frame │ frame │ frame …
//     window                    └─ loaded ─┘
//
// A frame is good if its header is valid, its number is the next, and its entries are complete and
// match their checksum. The reader stops at a bad frame; `rest` then examines the bytes after it.

import Libc
import Platform

/// A walk over the frames of one file.
struct FrameReader {
  /// Size of the file in bytes.
  let byteCount: Int
  let header: JournalFileHeader
  /// Where the next frame begins.
  private(set) var position: Int
  /// The number that it must have.
  private(set) var nextNumber: UInt64

  private let files: any FileLayer
  private let file: OpenFile
  private var window: [UInt8]
  /// Where in the file the window begins, and how many bytes of it have been loaded.
  private var windowStart = 0
  private var loadedByteCount: Int
  /// Where the entries of the last frame are, in the file.
  private var entryRange = 0..<0

  /// How much is read at once.
  private static var windowByteCount: Int { 1 << 20 }

  /// Begins a walk: reads the file's header.
  init(_ files: any FileLayer, _ file: OpenFile) throws(JournalError) {
    self.files = files
    self.file = file
    byteCount = try asking(files.byteCount(of: file))
    var window = [UInt8](repeating: 0, count: min(byteCount, Self.windowByteCount))
    loadedByteCount = try asking(
      files.read(file, at: 0, count: window.count, into: &window, from: 0))
    header = try JournalFileHeader(window.bytes.extracting(0..<loadedByteCount), of: file.path)
    self.window = window
    position = header.byteCount
    nextNumber = header.firstFrameNumber
  }

  /// What there is at `position`.
  enum Step {
    /// A frame, which has been stepped over.
    case frame(FrameHeader)
    case end
    /// Something that is no frame, or not the next one, or not whole.
    case bad(reason: String)
  }

  mutating func next() throws(JournalError) -> Step {
    guard position < byteCount else { return .end }
    let start = position
    guard try load(start, FrameHeader.byteCount) else {
      return .bad(reason: "the header of frame \(nextNumber) is cut short")
    }
    guard let frame = frameHeader(at: start) else {
      return .bad(reason: "where frame \(nextNumber) should begin there is no header")
    }
    guard frame.number == nextNumber else {
      return .bad(reason: "there is frame \(frame.number) in the place of frame \(nextNumber)")
    }
    guard try isWhole(frame, at: start) else {
      return .bad(reason: "the entries of frame \(nextNumber) are not what was written")
    }
    let entries = start + FrameHeader.byteCount
    entryRange = entries..<entries + Int(frame.entryByteCount)
    position = entryRange.upperBound
    nextNumber += 1
    return .frame(frame)
  }

  /// The entries of the frame that `next` has given last.
  var entries: RawSpan {
    @_lifetime(borrow self)
    get {
      window.bytes.extracting(
        entryRange.lowerBound - windowStart..<entryRange.upperBound - windowStart)
    }
  }

  /// Where these entries begin in the file.
  var entriesPosition: Int { entryRange.lowerBound }

  /// The frames that were found after a bad one.
  struct Rest {
    /// Whether one of them says that the bad frame was durable.
    var isVouching = false
    var wholeFrameCount = 0
  }

  /// Searches the rest of the file for frames; this ends the walk.
  ///
  /// The bad frame's length cannot be trusted, so a frame may begin at any byte. It is recognised by
  /// the file's marker and the checksum of its header.
  mutating func rest() throws(JournalError) -> Rest {
    var rest = Rest()
    var start = position + 1
    while try load(start, FrameHeader.byteCount) {
      guard let frame = frameHeader(at: start), frame.number > nextNumber else {
        start += 1
        continue
      }
      if frame.durableNumber >= nextNumber { rest.isVouching = true }
      if try isWhole(frame, at: start) {
        rest.wholeFrameCount += 1
        start += FrameHeader.byteCount + Int(frame.entryByteCount)
      } else {
        start += 1
      }
    }
    return rest
  }

  /// The header at `start`, if there is one; its bytes have been loaded.
  private func frameHeader(at start: Int) -> FrameHeader? {
    let index = start - windowStart
    return FrameHeader(
      window.bytes.extracting(index..<index + FrameHeader.byteCount), marker: header.marker)
  }

  /// Whether the entries of the frame at `start` are there and are right.
  private mutating func isWhole(_ frame: FrameHeader, at start: Int) throws(JournalError) -> Bool {
    let entryByteCount = Int(frame.entryByteCount)
    guard try load(start, FrameHeader.byteCount + entryByteCount) else { return false }
    let index = start - windowStart + FrameHeader.byteCount
    let entries = window.bytes.extracting(index..<index + entryByteCount)
    return CRC32C.checksum(entries) == frame.entryChecksum
  }

  /// Loads `count` bytes of the file from `start` on into the window.
  ///
  /// - Returns: false if the file ends before.
  private mutating func load(_ start: Int, _ count: Int) throws(JournalError) -> Bool {
    guard count <= byteCount - start else { return false }
    let loadedEnd = windowStart + loadedByteCount
    if start >= windowStart, count <= loadedEnd - start { return true }

    let kept = start >= windowStart && start < loadedEnd ? loadedEnd - start : 0
    if kept > 0 {
      let index = start - windowStart
      window.replaceSubrange(0..<kept, with: window[index..<index + kept])
    }
    if count > window.count {
      // An allocation that fails cannot be caught. The rest of the memory is left to the entries' visitor.
      guard count <= MemoryLimit.byteCount / 4 else {
        throw .system(FileFailure("read a frame of \(count) bytes from", file.path, code: ENOMEM))
      }
      window.reserveCapacity(count)
      window.append(contentsOf: repeatElement(0, count: count - window.count))
    }
    windowStart = start
    let wanted = min(window.count, byteCount - start) - kept
    loadedByteCount = try asking(
      kept + files.read(file, at: start + kept, count: wanted, into: &window, from: kept))
    // The file may have become shorter meanwhile.
    return count <= loadedByteCount
  }
}
