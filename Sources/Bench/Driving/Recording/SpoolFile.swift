// The beginning and the end of a stream of bytes, in a file of bounded size.
//
//     stream    0 ··················· head ································ byteCount
//     retained  [ the whole head      )              [ the last `tail` bytes )
//     file      [ head                | ring of `tail` bytes, overwritten cyclically ]
//
// A minute at full speed puts about 20 GB through the pipes. Retaining all of it would cost a second of
// kernel time per GB, spent on fresh pages of the page cache, and would eventually block on the disk.
// Overwriting pages costs a tenth of that (1.3 against 10 GB/s with `dd`). Most anomalies occur early and
// repeatedly, or are observed at the end.

import MKLibc
import MKPlatform

/// The file behind a spool, which maps positions in the stream to offsets in the file.
///
/// It has no name and disappears with the process, unless that crashes (`RetainedFiles`). If a write fails, the
/// file retains its contents and accepts no more.
final class SpoolFile {
  private let descriptor: Int32
  private let directory: String
  private let isNameable: Bool
  private let headByteCount: Int
  private let tailByteCount: Int
  /// Bytes of the stream that have been written.
  private var writtenByteCount = 0
  private var isBroken = false

  /// Opens an empty file in `directory` for the first and the last bytes of a stream.
  ///
  /// - Precondition: `headByteCount` is not negative, and `tailByteCount` is positive.
  /// - Throws: `BenchFailure` if the file cannot be created.
  init(directory: String, headByteCount: Int, tailByteCount: Int) throws(BenchFailure) {
    precondition(headByteCount >= 0 && tailByteCount > 0, "the tail must not be empty")
    // A file that was created without a name can be linked later, but not every file system supports that.
    var opened = Paths.openFile(
      directory, O_RDWR | O_CLOEXEC | System.unnamedFileFlags, mode: 0o600)
    isNameable = opened >= 0
    if opened < 0 {
      var template = Array((directory + "/stress-spool-XXXXXX").utf8CString)
      // SAFETY: the path is null-terminated, and mkstemp writes within this array, which outlives the call.
      opened = unsafe mkstemp(&template)
      guard opened >= 0 else {
        let reason: String = SystemError.text(of: errno)
        throw BenchFailure("cannot create a temporary file in \(directory) (TMPDIR): \(reason)")
      }
      // The nodes that are started later must not inherit it.
      _ = fcntl(opened, F_SETFD, FD_CLOEXEC)
      unsafe unlink(template)
    }
    descriptor = opened
    self.directory = directory
    self.headByteCount = headByteCount
    self.tailByteCount = tailByteCount
  }

  deinit {
    close(descriptor)
  }

  /// Preserves the file if the bench crashes, under a name that contains `label`.
  func preserveOnCrash(as label: String) {
    guard isNameable else { return }
    RetainedFiles.add(descriptor, name: "\(directory)/stress-\(getpid())-\(label).ndjson")
  }

  /// Writes the next bytes of the stream.
  func write(_ bytes: RawSpan) {
    var rest = bytes
    while !rest.isEmpty, !isBroken {
      let (offset, room) = location(of: writtenByteCount)
      // SAFETY: the buffer belongs to the span, which outlives the call.
      let count = unsafe rest.extracting(first: room).withUnsafeBytes {
        unsafe pwrite(descriptor, $0.baseAddress, $0.count, off_t(offset))
      }
      if count > 0 {
        writtenByteCount += count
        rest = rest.extracting(droppingFirst: count)
      } else if count == 0 || errno != EINTR {
        isBroken = true
      }
    }
  }

  /// Reads a chunk that starts at `position`; `nil` if that byte was not retained.
  func chunk(at position: Int) -> [UInt8]? {
    let isInHead = position >= 0 && position < min(headByteCount, writtenByteCount)
    let isInTail =
      position >= max(headByteCount, writtenByteCount - tailByteCount)
      && position < writtenByteCount
    guard isInHead || isInTail else { return nil }
    let (offset, room) = location(of: position)
    let count = min(16 << 10, room, writtenByteCount - position)
    let chunk = Descriptor.bytes(count, from: descriptor, at: offset)
    return chunk.isEmpty ? nil : chunk
  }

  /// The file offset of a position in the stream, and the number of contiguous bytes from there.
  private func location(of position: Int) -> (offset: Int, room: Int) {
    if position < headByteCount { return (position, headByteCount - position) }
    let ringOffset = (position - headByteCount) % tailByteCount
    return (headByteCount + ringOffset, tailByteCount - ringOffset)
  }
}
