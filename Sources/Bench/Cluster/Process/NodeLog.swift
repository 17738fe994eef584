import MKPlatform

/// Captures a node's standard error, retaining its tail and optionally forwarding each line.
///
/// A node may write without limit, and the bench's single thread must also read replies. The stream is
/// therefore read in chunks at a bounded rate, and is only split into lines if they are forwarded.
package struct NodeLog: Sendable {
  /// The number of lines shown for a node that has exited, which matches Maelstrom.
  package static let lineCountMax = 32
  /// The length at which a line is truncated, so that a node cannot exhaust the bench's memory.
  private static let lineByteCountMax = 4096

  /// Receives each line, including its newline; `nil` if lines are not forwarded.
  private let forward: (@Sendable (String) -> Void)?
  private let nodeName: String
  /// The buffer for one read, with the default capacity of a pipe.
  private var chunk = [UInt8](repeating: 0, count: 64 << 10)
  /// The tail of the stream.
  private var tail: [UInt8] = []
  private var partialLine: [UInt8] = []
  /// The number of bytes truncated from the incomplete line.
  private var truncatedByteCount = 0

  package init(of nodeName: String, forwardingTo forward: (@Sendable (String) -> Void)? = nil) {
    self.nodeName = nodeName
    self.forward = forward
  }

  /// The node's last lines, or those from the start of its crash report.
  package var stderrTail: [String] { StderrTail.lines(of: tail, countMax: Self.lineCountMax) }

  /// Reads one chunk from a descriptor.
  ///
  /// - Returns: the number of bytes read, or 0 at the end of the stream.
  /// - Throws: `SystemError` if the read fails or would block.
  package mutating func read(from descriptor: Int32) throws(SystemError) -> Int {
    let count = try Descriptor.readSome(from: descriptor, into: &chunk)
    append(chunk[..<count])
    return count
  }

  package mutating func append(_ bytes: ArraySlice<UInt8>) {
    tail += bytes
    if tail.count > 2 * StderrTail.byteCountMax {
      tail.removeFirst(tail.count - StderrTail.byteCountMax)
    }
    guard forward != nil else { return }
    var start = bytes.startIndex
    while start < bytes.endIndex {
      let newline = bytes[start...].firstIndex(of: 0x0A)
      let end = newline ?? bytes.endIndex
      let room = max(Self.lineByteCountMax - partialLine.count, 0)
      partialLine += bytes[start..<min(end, start + room)]
      truncatedByteCount += max(end - start - room, 0)
      if newline != nil { finishLine() }
      start = end + 1
    }
  }

  /// Forwards a final line that has no newline.
  package mutating func finish() {
    if !partialLine.isEmpty { finishLine() }
  }

  private mutating func finishLine() {
    let rest = truncatedByteCount == 0 ? "" : "… (\(truncatedByteCount) bytes more)"
    forward?("\(nodeName): \(PrintableText.of(partialLine) + rest)\n")
    partialLine.removeAll(keepingCapacity: true)
    truncatedByteCount = 0
  }
}
