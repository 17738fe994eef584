import FastJSON
import MKPlatform

/// The results of execution: lines for the output, and log messages for the operator.
///
/// An outbox is the only owner of its contents, so it may move between threads.
@usableFromInline
package struct Outbox: ~Copyable, @unchecked Sendable {
  /// Replies are written once they reach this size, even in the middle of a block; this bounds the memory for
  /// large replies to small requests.
  @inlinable package static var byteCountMax: Int { 512 * 1024 }
  /// Replies are also written once their borrowed bytes reach this size.
  ///
  /// This limit is higher, because borrowed bytes take no memory and larger writes are faster.
  @inlinable package static var borrowedByteCountMax: Int { 2 * byteCountMax }
  /// The buffer retains this capacity, or four times the size of the last replies: a series of huge replies
  /// allocates once, and the first small one frees the memory.
  private static var retainedByteCountMin: Int { 4 * byteCountMax }

  /// Complete messages, each with its line feed.
  @usableFromInline package var lines = JSONEmitter(capacity: 2 * byteCountMax)
  /// Parts of the messages that are not copied into `lines`.
  @usableFromInline package var borrowed = BorrowedBytes()
  /// Whether the lines of timers, or the last lines, are only for other nodes, so that `StopDeadline` applies.
  package var isExpendable: Bool = false
  /// Log messages for the operator.
  package var logLines: [String] = [] { didSet { updateHasOnlyLines() } }
  /// Log messages for the operator that are printed even if the pipeline is quiet.
  package var errors: [String] = [] { didSet { updateHasOnlyLines() } }
  /// Messages that cannot be answered, each with a position in its line.
  ///
  /// With `didSet`, each append from another module would copy the array.
  package var dropped: [(problem: LineProblem, position: Int)] {
    get { droppedMessages }
    _modify {
      defer { updateHasOnlyLines() }
      yield &droppedMessages
    }
  }
  /// What must be persisted before the lines are written; nil if they may be written at once.
  package var pendingWrites: (any PendingWrites)? { didSet { updateHasOnlyLines() } }
  /// Why the service cannot continue; the pipeline then drops the lines and ends.
  package var failure: ServiceFailure? { didSet { updateHasOnlyLines() } }
  /// Whether the five properties above are empty; the hot path checks only this.
  private(set) var hasOnlyLines = true
  private var droppedMessages: [(problem: LineProblem, position: Int)] = []
  private let passByAddress = PassByAddress()

  package init() {}

  /// The number of bytes to write, including borrowed bytes.
  @inlinable package var byteCount: Int { lines.count &+ borrowed.byteCount }

  /// Whether the lines should be written before more messages are executed.
  @inlinable package var isFull: Bool {
    lines.count >= Self.byteCountMax || borrowed.byteCount >= Self.borrowedByteCountMax
  }

  private mutating func updateHasOnlyLines() {
    hasOnlyLines =
      logLines.isEmpty && errors.isEmpty && dropped.isEmpty && pendingWrites == nil
      && failure == nil
  }

  /// Removes the lines after they have been written.
  @inline(__always)
  package mutating func removeLines() {
    if !borrowed.isEmpty { borrowed.removeAll() }
    if lines.count <= Self.retainedByteCountMin / 4 {
      lines.removeAll(keepingCapacity: Self.retainedByteCountMin)
    } else {
      lines.removeAll(keepingCapacity: 4 &* lines.count)
    }
  }

  /// Removes the lines and frees the memory of unusually large replies.
  package mutating func shrink() {
    lines.removeAll(keepingCapacity: Self.retainedByteCountMin)
  }
}
