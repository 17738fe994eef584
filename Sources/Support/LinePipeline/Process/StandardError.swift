import MKLibc
import MKPlatform

/// Standard error, which Maelstrom saves as the node's log.
package enum StandardError {
  /// Writes a line, unless that would block.
  ///
  /// The line may contain names of nodes and files, so its control characters are escaped.
  ///
  /// - Returns: whether the whole line was written.
  @discardableResult
  package static func write(_ line: String) -> Bool {
    guard Descriptor.wait(STDERR_FILENO, for: POLLOUT, timeout: 0) else { return false }
    let bytes = Array("\(PrintableText.of(line))\n".utf8)
    return (try? Descriptor.writeSome(bytes.bytes, to: STDERR_FILENO)) == bytes.count
  }
}
