import Libc
import Platform

/// Standard error, where Maelstrom keeps what is written as the node's log.
package enum StandardError {
  /// Writes a line, if that takes no waiting.
  ///
  /// The line may contain names of nodes and files, so its control characters are escaped.
  ///
  /// - Returns: whether it was taken.
  @discardableResult
  package static func write(_ line: String) -> Bool {
    guard Descriptor.wait(STDERR_FILENO, for: POLLOUT, timeout: 0) else { return false }
    let bytes = Array("\(PrintableText.of(line))\n".utf8)
    return (try? Descriptor.writeSome(bytes.bytes, to: STDERR_FILENO)) == bytes.count
  }
}
