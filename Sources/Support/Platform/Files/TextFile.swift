import MKLibc

/// The reason why a text file cannot be read.
package struct TextFileError: Error, Equatable, CustomStringConvertible {
  package let path: String
  /// A clause that follows the file's name, such as `is a directory`.
  package let reason: String

  package init(path: String, reason: String) {
    self.path = path
    self.reason = reason
  }

  package var description: String { "\(PrintableText.of(path)) \(reason)" }
}

/// Reads a text file or a pipe as UTF-8, line by line.
///
/// The text may be UTF-8 or UTF-16, with or without a byte-order mark. Lines may end with LF or CRLF,
/// or all with CR. Other Unicode line separators are ordinary characters.
package final class TextFile {
  /// Receives a progress message.
  package typealias ProgressHandler = (String) -> Void

  /// The longest line; Maelstrom accepts strings of 20 million characters.
  package static let lineByteCountMax: Int = 256_000_000
  private static let blockByteCount: Int = 1 << 18
  /// Progress is first reported after this many bytes, and then at intervals.
  private static let quietByteCount: Int = 16_000_000
  private static let progressIntervalNanoseconds: UInt64 = 5_000_000_000

  package let path: String
  /// The number of the line that was returned last, from 1.
  package private(set) var lineNumber: Int = 0
  /// Whether that line had a line ending.
  ///
  /// Only the last line of a file can lack one.
  package private(set) var isLineTerminated: Bool = true

  private let descriptor: Int32
  /// The size of a regular file; `nil` for a pipe or a device.
  private let fileByteCount: Int?
  private let byteCountMax: Int
  private let reportProgress: ProgressHandler?
  private var nextProgressAt: Instant = 0

  /// The position of the next read.
  private var position: Int = 0
  /// The bytes that a rewindable pipe has delivered; `nil` for other files.
  private var pipeContents: [UInt8]?
  /// Created from the first block.
  private var decoder: TextDecoder?
  /// Decoded text, of which the bytes before `start` have been returned.
  private var text: [UInt8] = []
  private var start: Int = 0

  /// Opens a file.
  ///
  /// - Parameters:
  ///   - path: the file's path.
  ///   - byteCountMax: the size above which the file is refused.
  ///   - isRewindable: whether `rewind` will be called. A pipe is then buffered in memory, up to 1 GB.
  ///   - reportProgress: called at intervals while a large file is read.
  /// - Throws: `TextFileError` if the file cannot be opened, is a directory, or is too large.
  package init(
    _ path: String, byteCountMax: Int = .max, isRewindable: Bool = false,
    reportProgress: ProgressHandler? = nil
  ) throws(TextFileError) {
    let status: stat? = Paths.status(path)
    let kind: mode_t? = status.map { $0.st_mode & S_IFMT }
    guard kind != S_IFDIR else { throw TextFileError(path: path, reason: "is a directory") }
    let fileByteCount: Int? = kind == S_IFREG ? status.map { Int($0.st_size) } : nil
    guard fileByteCount ?? 0 <= byteCountMax else { throw Self.tooLarge(path, byteCountMax) }
    let descriptor: Int32 = Paths.openFile(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw Self.unreadable(path, errno) }
    let isBuffered: Bool = isRewindable && fileByteCount == nil
    self.path = path
    self.descriptor = descriptor
    self.fileByteCount = fileByteCount
    self.byteCountMax = isBuffered ? min(byteCountMax, 1_000_000_000) : byteCountMax
    self.reportProgress = reportProgress
    pipeContents = isBuffered ? [] : nil
  }

  deinit { close(descriptor) }

  /// Returns the whole text of a file, with LF between its lines.
  ///
  /// - Throws: `TextFileError` if the file cannot be read, is not text, or exceeds `byteCountMax`.
  package static func contents(
    of path: String, byteCountMax: Int = 64_000_000, reportProgress: ProgressHandler? = nil
  ) throws(TextFileError) -> [UInt8] {
    let file: TextFile = try TextFile(
      path, byteCountMax: byteCountMax, reportProgress: reportProgress)
    var contents: [UInt8] = []
    while let line: ArraySlice<UInt8> = try file.nextLine() {
      contents += line
      if file.isLineTerminated { contents.append(0x0A) }
    }
    return contents
  }

  /// Returns the next line without its line ending, or `nil` at the end of the file.
  ///
  /// - Throws: `TextFileError` if the file cannot be read, is not text, or exceeds a limit.
  package func nextLine() throws(TextFileError) -> ArraySlice<UInt8>? {
    var searchedCount: Int = 0
    while true {
      if let end: Int = indexOfLineEnding(from: start + searchedCount) {
        return takeLine(upTo: end, isTerminated: true)
      }
      searchedCount = text.count - start
      guard searchedCount <= Self.lineByteCountMax else {
        throw TextFileError(
          path: path,
          reason: "has a line longer than the limit of \(Self.size(Self.lineByteCountMax)) "
            + "(line \(lineNumber + 1))")
      }
      guard try decodeNextBlock() else {
        return searchedCount == 0 ? nil : takeLine(upTo: text.count, isTerminated: false)
      }
    }
  }

  /// Returns the next line that contains more than spaces and tabs, or `nil` at the end of the file.
  package func nextNonblankLine() throws(TextFileError) -> ArraySlice<UInt8>? {
    while let line: ArraySlice<UInt8> = try nextLine() {
      if line.contains(where: { $0 != 0x20 && $0 != 0x09 }) { return line }
    }
    return nil
  }

  /// Continues with the first line.
  package func rewind() {
    precondition(fileByteCount != nil || pipeContents != nil, "the pipe is not rewindable")
    position = 0
    lineNumber = 0
    decoder = nil
    text = []
    start = 0
  }

  // MARK: Lines

  private func indexOfLineEnding(from index: Int) -> Int? {
    guard let ending: UInt8 = decoder?.lineEnding, index < text.count else { return nil }
    // SAFETY: `index` is within the buffer, and memchr reads no further than the buffer's end.
    return unsafe text.withUnsafeBytes { buffer in
      guard let base: UnsafeRawPointer = buffer.baseAddress,
        let found: UnsafeMutableRawPointer = unsafe memchr(
          base + index, Int32(ending), buffer.count - index)
      else { return nil }
      return unsafe UnsafeRawPointer(found) - base
    }
  }

  private func takeLine(upTo end: Int, isTerminated: Bool) -> ArraySlice<UInt8> {
    var line: ArraySlice<UInt8> = text[start..<end]
    // A file that was converted to CRLF twice has two CRs.
    while line.last == 0x0D { line = line.dropLast() }
    start = isTerminated ? end + 1 : end
    lineNumber += 1
    isLineTerminated = isTerminated
    return line
  }

  // MARK: Blocks

  /// Appends more text; returns false at the end of the file.
  private func decodeNextBlock() throws(TextFileError) -> Bool {
    let block: [UInt8] = try readBlock()
    if block.isEmpty { return false }
    position += block.count
    guard position <= byteCountMax else { throw Self.tooLarge(path, byteCountMax) }
    if decoder == nil {
      if let format: String = TextDecoder.unsupportedFormat(of: block) {
        throw TextFileError(path: path, reason: "is \(format), not text in UTF-8 or UTF-16")
      }
      decoder = TextDecoder(detectingIn: block)
    }
    if start > 0 { text = Array(text[start...]) }
    start = 0
    decoder?.decode(block, into: &text)
    if position >= Self.quietByteCount, MonotonicClock.now >= nextProgressAt {
      nextProgressAt = MonotonicClock.now + Self.progressIntervalNanoseconds
      let total: String = fileByteCount.map { " of \(Self.size($0))" } ?? ""
      reportProgress?("reading \(PrintableText.of(path)): \(Self.size(position))\(total)")
    }
    return true
  }

  /// Reads a block, which is short only at the end of the file.
  private func readBlock() throws(TextFileError) -> [UInt8] {
    if let pipeContents, position < pipeContents.count {
      return Array(pipeContents[position...].prefix(Self.blockByteCount))
    }
    var block: [UInt8] = []
    var buffer: [UInt8] = Array(repeating: 0, count: Self.blockByteCount)
    do throws(SystemError) {
      if fileByteCount != nil {
        let count: Int = try Descriptor.fill(
          buffer.indices, of: &buffer, from: descriptor, at: position)
        buffer.removeLast(buffer.count - count)
        return buffer
      }
      while block.count < Self.blockByteCount {
        let count: Int = try readFromPipe(into: &buffer)
        if count == 0 { break }
        block += buffer[..<count]
      }
    } catch {
      throw Self.unreadable(path, error.number)
    }
    pipeContents?.append(contentsOf: block)
    return block
  }

  private func readFromPipe(into buffer: inout [UInt8]) throws(SystemError) -> Int {
    while true {
      do throws(SystemError) {
        return try Descriptor.readSome(from: descriptor, into: &buffer)
      } catch {
        guard error.number == EINTR || error.number == EAGAIN else { throw error }
        Descriptor.wait(descriptor, for: POLLIN, timeout: -1)
      }
    }
  }

  // MARK: Messages

  private static func size(_ byteCount: Int) -> String {
    byteCount < 1_000_000 ? "\(byteCount) bytes" : "\(byteCount / 1_000_000) MB"
  }

  private static func tooLarge(_ path: String, _ byteCountMax: Int) -> TextFileError {
    TextFileError(path: path, reason: "is larger than the limit of \(size(byteCountMax))")
  }

  private static func unreadable(_ path: String, _ number: Int32) -> TextFileError {
    TextFileError(path: path, reason: "cannot be read: \(SystemError.text(of: number))")
  }
}
