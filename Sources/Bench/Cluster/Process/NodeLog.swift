import Platform

/// What a node writes on its standard error: its end is kept, and its lines are passed on as they come.
///
/// A node may write without end, and the bench's one thread has replies to read. So it is read in
/// pieces, a bounded number of them in a time, and what is not passed on is only copied.
package struct NodeLog: Sendable {
  /// How many lines are told of a node that ended: as many as Maelstrom shows.
  package static let lineCountMax = 32
  /// A line that is longer is cut here, so that a node cannot fill the bench's memory.
  private static let lineByteCountMax = 4096

  /// Takes each line, with its newline; nil: they are only kept.
  private let passOn: (@Sendable (String) -> Void)?
  private let nodeName: String
  /// The buffer for one read, as large as a usual pipe.
  private var piece = [UInt8](repeating: 0, count: 64 << 10)
  /// The end of all that was written.
  private var end: [UInt8] = []
  private var unfinished: [UInt8] = []
  /// How many bytes of that line were cut away.
  private var cutCount = 0

  package init(of nodeName: String, passingOn passOn: (@Sendable (String) -> Void)? = nil) {
    self.nodeName = nodeName
    self.passOn = passOn
  }

  /// The node's last lines, or those from the start of its crash report.
  package var lastWords: [String] { StderrTail.lines(of: end, countMax: Self.lineCountMax) }

  /// Reads one piece from a descriptor.
  ///
  /// - Returns: how many bytes that was; 0 at the end of the stream.
  /// - Throws: `SystemError`, also if there is nothing to be read now.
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

  /// Passes on a last line that no newline ended.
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
