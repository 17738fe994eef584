import Platform

/// Divides the memory that the process may use, to derive the defaults of the size limits.
///
///     │ program │ buffers for lines and replies │ logs │ the allocator's unused gaps │
struct MemoryBudget {
  static let ofProcess: MemoryBudget = MemoryBudget(byteCount: MemoryLimit.byteCount)

  /// The memory that remains after the program's code, stacks and fixed-size buffers.
  private let usableByteCount: Int

  init(byteCount: Int) {
    usableByteCount = max(byteCount - 48 << 20, byteCount / 8 * 3)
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
}
