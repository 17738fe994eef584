import Libc
import Platform

/// A file that Maelstrom has left, open to be read at any place.
final class StoreFile: Sendable {
  private let descriptor: Int32

  /// Opens a file.
  ///
  /// - Throws: `SystemError`.
  init(_ path: String) throws(SystemError) {
    descriptor = Paths.openFile(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw SystemError(call: "open", number: errno) }
  }

  deinit { close(descriptor) }

  /// Up to `count` bytes from a place on; fewer only at the end of the file, or if it cannot be read.
  func read(at offset: Int, count: Int) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: count)
    var filled = 0
    while filled < count {
      // SAFETY: the buffer is the array's, which is held exclusively; `filled` is less than its count.
      let got = unsafe bytes.withUnsafeMutableBytes { buffer in
        unsafe pread(
          descriptor, buffer.baseAddress?.advanced(by: filled), count - filled,
          off_t(offset + filled))
      }
      if got < 0, errno == EINTR { continue }
      if got <= 0 { break }
      filled += got
    }
    bytes.removeLast(count - filled)
    return bytes
  }

  /// How many bytes the file has.
  var byteCount: Int {
    var status = stat()
    // SAFETY: `status` lives through the call.
    return unsafe fstat(descriptor, &status) == 0 ? Int(status.st_size) : 0
  }
}
