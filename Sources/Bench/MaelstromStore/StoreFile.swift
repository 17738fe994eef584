import MKLibc
import MKPlatform

/// A file of a Maelstrom run, open for random-access reads.
package final class StoreFile: Sendable {
  private let descriptor: Int32

  /// Opens a file.
  ///
  /// - Throws: `SystemError`.
  package init(_ path: String) throws(SystemError) {
    descriptor = Paths.openFile(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
    guard descriptor >= 0 else { throw SystemError(call: "open", number: errno) }
  }

  deinit { close(descriptor) }

  /// The names in a directory, in any order; empty if it cannot be read.
  package static func names(in folder: String) -> [String] { (try? Paths.names(in: folder)) ?? [] }

  /// Reads up to `count` bytes at `offset`; returns fewer only at the end of the file or on an error.
  package func read(at offset: Int, count: Int) -> [UInt8] {
    Descriptor.bytes(count, from: descriptor, at: offset)
  }

  /// The size of the file in bytes.
  package var byteCount: Int {
    var status = stat()
    // SAFETY: `status` stays alive during the call.
    return unsafe fstat(descriptor, &status) == 0 ? Int(status.st_size) : 0
  }
}
