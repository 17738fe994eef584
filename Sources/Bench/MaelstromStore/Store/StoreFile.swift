import Libc
import Platform

/// A file that Maelstrom has left, open to be read at any place.
final class StoreFile: Sendable {
  private let descriptor: Int32

  /// Opens a file.
  ///
  /// - Throws: `SystemError`.
  init(_ path: String) throws(SystemError) {
    descriptor = Paths.openFile(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
    guard descriptor >= 0 else { throw SystemError(call: "open", number: errno) }
  }

  deinit { close(descriptor) }

  /// The names in a folder, in any order; none if it cannot be read.
  static func names(in folder: String) -> [String] { (try? Paths.names(in: folder)) ?? [] }

  /// Up to `count` bytes from a place on; fewer only at the end of the file, or if it cannot be read.
  func read(at offset: Int, count: Int) -> [UInt8] {
    Descriptor.bytes(count, from: descriptor, at: offset)
  }

  /// How many bytes the file has.
  var byteCount: Int {
    var status = stat()
    // SAFETY: `status` lives through the call.
    return unsafe fstat(descriptor, &status) == 0 ? Int(status.st_size) : 0
  }
}
