import MKExplaining
import MKLibc
import MKPlatform
import Synchronization

/// The bench's own standard error.
///
/// Its reader may be slow or stopped, such as a pager or a terminal after Ctrl-S, while the bench has replies
/// to read. So another thread does the writing, in order. The queue of node output is bounded; excess lines
/// are dropped, and their number is reported.
package enum ErrorStream {
  /// The maximum number of queued bytes of node output.
  private static let queuedByteCountMax = 1 << 20

  private static let writer: SerialQueue = SerialQueue()
  private static let queuedByteCount = Atomic(0)
  private static let droppedLineCount = Atomic(0)

  /// Writes the bench's own text, with all control characters but line feeds escaped.
  package static func write(_ text: String) {
    writer.submit { put(PrintableText.ofLines(text)) }
  }

  /// Replaces the terminal's current line.
  static func replaceLine(with text: String) {
    // CR moves to the start of the line; CSI K clears what a longer line left behind.
    writer.submit { put("\r\(PrintableText.of(text))\u{1B}[K") }
  }

  /// Writes a message from the bench, which may be followed by lines from a node.
  ///
  /// On a terminal, the first line and all lines that end with a full stop are word-wrapped.
  package static func report(_ text: String) {
    let columnCount = TerminalColumns.ofTerminal(STDERR_FILENO)
    let lines = "stress: \(text)".split(separator: "\n", omittingEmptySubsequences: false)
    let wrapped = lines.enumerated().map { index, line in
      guard let columnCount, index == 0 || line.hasSuffix(".") else { return String(line) }
      return TerminalColumns.wrapped(
        String(line), head: "", indent: 0,
        columnCount: TerminalColumns.sentence(within: columnCount))
    }
    write(wrapped.joined(separator: "\n") + "\n")
  }

  /// Forwards a node's line, including its newline, unless the queue is full.
  static func forward(_ line: String) {
    let byteCount = line.utf8.count
    guard queuedByteCount.load(ordering: .relaxed) + byteCount <= queuedByteCountMax else {
      droppedLineCount.wrappingAdd(1, ordering: .relaxed)
      return
    }
    queuedByteCount.wrappingAdd(byteCount, ordering: .relaxed)
    writer.submit {
      put(line)
      queuedByteCount.wrappingSubtract(byteCount, ordering: .relaxed)
      let dropped = droppedLineCount.exchange(0, ordering: .relaxed)
      if dropped > 0 { put("stress: \(dropped) lines of the node's stderr were dropped\n") }
    }
  }

  /// Waits until everything has been written.
  package static func flush() { writer.wait() }

  /// Runs on `writer` only.
  private static func put(_ text: String) {
    var rest = Array(text.utf8)[...]
    while !rest.isEmpty {
      do throws(SystemError) {
        rest = rest.dropFirst(try Descriptor.writeSome(rest.bytes, to: STDERR_FILENO))
      } catch {
        switch error.number {
        case EINTR: break
        // Another program has put the shared terminal into non-blocking mode.
        case EAGAIN: Descriptor.wait(STDERR_FILENO, for: POLLOUT, timeout: -1)
        default: return
        }
      }
    }
  }
}
