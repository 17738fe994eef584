import MKChecking
import MKPlatform

/// The lines of one direction of the nodes' pipes, stored on disk until the run has been explained.
///
/// Bytes are collected in a block. Another thread writes a full block while the next one is filled, so that
/// the load waits neither for the disk nor for the kernel's copying, which would take a quarter of its time.
/// Positions count bytes from the start of the stream, so a line's position is known before it is written.
///
/// A spool never disturbs the run: lines that could not be written are reported as unavailable.
@safe
package final class Spool: RecordedLines {
  /// The size of a block, large enough that the cost of the system call is negligible next to the copy.
  private static let blockByteCount = 1 << 20

  /// Accessed on the `writer` queue, and elsewhere only while that queue is idle.
  private let file: SpoolFile
  private let writer: SerialQueue = SerialQueue()
  // The spool owns both blocks until `deinit`, except while the writer has one of them.
  private var block = UnsafeMutableRawBufferPointer.allocate(
    byteCount: blockByteCount, alignment: 64)
  private var spare = UnsafeMutableRawBufferPointer.allocate(
    byteCount: blockByteCount, alignment: 64)
  /// Bytes at the front of `block` that wait to be written.
  private var pendingByteCount = 0

  /// The length of the stream so far, retained or not, which is the position of the next byte.
  private(set) var byteCount = 0

  /// Opens an empty spool in `directory` that retains the first and the last bytes of its stream.
  ///
  /// - Precondition: `headByteCount` is not negative, and `tailByteCount` is positive.
  /// - Throws: `BenchFailure` if the file cannot be created.
  init(
    directory: String = Environment["TMPDIR"].flatMap { $0.isEmpty ? nil : $0 } ?? "/tmp",
    headByteCount: Int = 256 << 20, tailByteCount: Int = 768 << 20
  ) throws(BenchFailure) {
    file = try SpoolFile(
      directory: directory, headByteCount: headByteCount, tailByteCount: tailByteCount)
  }

  deinit {
    writer.wait()
    // SAFETY: the writer has finished, so no other thread uses the blocks.
    unsafe block.deallocate()
    unsafe spare.deallocate()
  }

  /// Appends bytes of the stream and returns the position of the first of them.
  @discardableResult
  func append(_ bytes: RawSpan) -> Int {
    let position = byteCount
    byteCount += bytes.byteCount
    var rest = bytes
    while !rest.isEmpty {
      let count = min(rest.byteCount, Self.blockByteCount - pendingByteCount)
      // SAFETY: pendingByteCount + count ≤ blockByteCount, and `rest` has at least `count` bytes. The writer
      // has the other block.
      unsafe rest.extracting(first: count).withUnsafeBytes { source in
        unsafe UnsafeMutableRawBufferPointer(rebasing: block[pendingByteCount...])
          .copyMemory(from: source)
      }
      pendingByteCount += count
      rest = rest.extracting(droppingFirst: count)
      if pendingByteCount == Self.blockByteCount { swapBlocks() }
    }
    return position
  }

  /// Appends a line and a newline, and returns the position of the line's first byte.
  @discardableResult
  func appendLine(_ line: RawSpan) -> Int {
    let position = append(line)
    // SAFETY: there is room for a byte: a block that was full has been handed over. The writer has the
    // other block.
    unsafe block[pendingByteCount] = UInt8(ascii: "\n")
    pendingByteCount += 1
    byteCount += 1
    if pendingByteCount == Self.blockByteCount { swapBlocks() }
    return position
  }

  /// Waits for the spare block, swaps the two, and hands the filled one to the writer.
  private func swapBlocks() {
    writer.wait()
    // SAFETY: only the writer uses the file and the filled block until the next `wait`; the swap hands the
    // block over.
    nonisolated(unsafe) let file = file
    let filled = unsafe block[..<pendingByteCount]
    nonisolated(unsafe) let full = unsafe UnsafeRawBufferPointer(rebasing: filled)
    unsafe swap(&block, &spare)
    pendingByteCount = 0
    writer.submit { unsafe file.write(full.bytes) }
  }

  /// Preserves the file if the bench crashes, under a name that contains `label`.
  func preserveOnCrash(as label: String) { file.preserveOnCrash(as: label) }

  /// Writes the buffered bytes on the calling thread, so that a short run needs no other.
  func flush() {
    writer.wait()
    // SAFETY: the writer is idle, and the first `pendingByteCount` bytes of the block are initialised.
    unsafe file.write(UnsafeRawBufferPointer(rebasing: block[..<pendingByteCount]).bytes)
    pendingByteCount = 0
  }

  // MARK: Reading

  /// The line that begins at `position`, without its newline; `nil` if any part of it was not retained.
  ///
  /// The last line of a stream is returned even if it has no newline.
  package func line(at position: Int64) -> [UInt8]? {
    flush()
    var line: [UInt8] = []
    var next = Int(position)
    while true {
      guard let chunk = file.chunk(at: next) else {
        let isEndOfStream = next == byteCount && next > position
        return isEndOfStream ? line : nil
      }
      if let newline = chunk.firstIndex(of: UInt8(ascii: "\n")) {
        return line + chunk[..<newline]
      }
      line += chunk
      next += chunk.count
    }
  }
}
