import MKPlatform

/// Divides the memory that the process may use, to derive the defaults of the size limits.
///
///     │ program │ buffers for lines and replies │ logs │ parsed requests and gaps │
struct MemoryBudget {
  static let ofProcess: MemoryBudget = MemoryBudget(
    byteCount: MemoryLimit.byteCount, isCapped: MemoryLimit.capByteCount == MemoryLimit.byteCount)

  /// The memory that remains after the program's code, stacks and fixed-size buffers.
  private let usableByteCount: Int
  /// Whether a limit of the process, and not the physical memory, determines the budget.
  private let isCapped: Bool

  init(byteCount: Int, isCapped: Bool = true) {
    self.isCapped = isCapped
    usableByteCount = max(byteCount - (48 << 20), byteCount / 8 * 3)
  }

  /// The default of `--max-line-bytes`.
  var lineByteCountMax: Int {
    min(ReplicationOptions.defaultLineByteCountMax, usableByteCount / 16)
  }

  /// The default of `--max-poll-bytes`.
  var pollByteCountMax: Int { min(16 << 20, usableByteCount / 64) }

  /// Returns the default of `--max-log-bytes`, given the limits that determine the size of the buffers.
  ///
  /// Each of two threads may hold a line, its journal entries and a reply, in buffers that grow by doubling.
  func logByteCountMax(lineByteCountMax: Int, pollByteCountMax: Int) -> Int {
    let buffers: Int = 12 * lineByteCountMax + 8 * min(pollByteCountMax, usableByteCount / 8)
    return (usableByteCount - min(buffers, usableByteCount / 2)) / 4 * 3
  }

  // MARK: Parsed requests

  /// The memory for a key of a request: each of two threads has 32 bytes in a growing column, and a
  /// slot in a hash table.
  private static let keyByteCount: Int = 128
  /// The memory for a peer, its first messages and its names in `init`.
  private static let nodeByteCount: Int = 4096

  /// The most keys of one request, and of one batch; unlimited unless the memory is capped.
  ///
  /// A key can take three bytes of a line, so the line limit does not bound this memory enough. The
  /// keys get the quarter that the logs leave.
  var keyCountMax: Int {
    guard isCapped else { return Int(UInt32.max) }
    let logs: Int = logByteCountMax(
      lineByteCountMax: lineByteCountMax, pollByteCountMax: pollByteCountMax)
    return max(logs / 3 / Self.keyByteCount, 1)
  }

  /// Returns the most nodes of `init` that fit into the memory for the keys.
  ///
  /// The node's own name is stored for each peer, and written in each message.
  static func nodeCountMax(keyCountMax: Int, ownNameByteCount: Int) -> Int {
    max(keyCountMax * keyByteCount / (nodeByteCount + 4 * ownNameByteCount), 1)
  }

  /// Returns the longest message of a peer whose decoded form fits into the memory for the keys.
  ///
  /// Two bytes can become eight, in an array that grows by doubling, in each of two threads.
  static func decodedMessageByteCountMax(keyCountMax: Int) -> Int {
    keyCountMax * keyByteCount / 32
  }
}
