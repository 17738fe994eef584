import Platform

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
  private let passOn: (@Sendable (String) -> Void)?
  private let nodeName: String
  /// The buffer for one read, with the default capacity of a pipe.
  private var piece = [UInt8](repeating: 0, count: 64 << 10)
  /// The tail of the stream.
  private var end: [UInt8] = []
  private var unfinished: [UInt8] = []
  /// The number of bytes truncated from the incomplete line.
  private var cutCount = 0

  package init(of nodeName: String, passingOn passOn: (@Sendable (String) -> Void)? = nil) {
    self.nodeName = nodeName
    self.passOn = passOn
  }

  /// The node's last lines, or those from the start of its crash report.
  package var stderrTail: [String] { StderrTail.lines(of: end, countMax: Self.lineCountMax) }

  /// Reads one chunk from a descriptor.
  ///
  /// - Returns: the number of bytes read, or 0 at the end of the stream.
  /// - Throws: `SystemError` if the read fails or would block.
  package mutating func read(from descriptor: Int32) throws(SystemError) -> Int {
    let count = try Descriptor.readSome(from: descriptor, into: &piece)
    append(piece[..<count])
    return count
  }

  package mutating func append(_ bytes: ArraySlice<UInt8>) {
    end += bytes
    if end.count > 2 * StderrTail.byteCountMax {
      end.removeFirst(end.count - StderrTail.byteCountMax)
    }
    guard passOn != nil else { return }
    var start = bytes.startIndex
    while start < bytes.endIndex {
      let newline = bytes[start...].firstIndex(of: 0x0A)
      let end = newline ?? bytes.endIndex
      let room = max(Self.lineByteCountMax - unfinished.count, 0)
      unfinished += bytes[start..<min(end, start + room)]
      cutCount += max(end - start - room, 0)
      if newline != nil { finishLine() }
      start = end + 1
    }
  }

  /// Forwards a final line that has no newline.
  package mutating func finish() {
    if !unfinished.isEmpty { finishLine() }
  }

  private mutating func finishLine() {
    let rest = cutCount == 0 ? "" : "… (\(cutCount) bytes more)"
    passOn?("\(nodeName): \(PrintableText.of(unfinished) + rest)\n")
    unfinished.removeAll(keepingCapacity: true)
    cutCount = 0
  }
}
