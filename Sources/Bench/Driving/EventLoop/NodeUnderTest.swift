import MKCluster
import MKPlatform

/// One node as the event loop sees it: its process, its output so far, and its state.
struct NodeUnderTest: ~Copyable {
  /// The maximum number of reads from a node's stderr between two ticks, which allows 50 MB per second.
  ///
  /// A node that writes more blocks, as it would on a disk.
  private static let logReadCountMax = 16

  let name: String
  var process: NodeProcess
  var input = InputBuffer()
  /// Tracks the time up to which all of its output has been handled.
  var watermark = ReadWatermark()
  private(set) var log: NodeLog
  /// The number of reads from its stderr that remain before the next tick.
  private(set) var logReadBudget = 0
  /// When something was last read from its stdout.
  var latestReadAt: Instant = 0
  /// Whether its silence has been reported.
  var isSilenceReported = false
  /// When it was paused; `nil` unless it is paused.
  var pausedAt: Instant?
  /// How many reads have returned output although it had been paused for a while.
  var readCountWhilePaused: Int = 0
  /// When a write found its stdin closed.
  var inputClosedAt: Instant?
  /// Whether it has been started and not killed since.
  var isRunning = true
  /// The deadline for its answer to `init` after a restart.
  var initDeadline: Instant?
  private(set) var startCount = 1
  /// The usage of its earlier processes.
  private var earlierUsage = NodeProcess.Usage()
  /// Whether it will produce no more output, as when it has exited or closed its stdout.
  var isGone = false
  /// Whether there may be something to read.
  ///
  /// After a sleep, poll(2) has reported which pipes are readable; otherwise all of them are read.
  var mayHaveOutput = true

  init(name: String, _ process: consuming NodeProcess, _ log: NodeLog) {
    self.name = name
    self.process = process
    self.log = log
  }

  /// Resets the budget of stderr reads for this tick, and reads once.
  mutating func resetLogBudget() {
    logReadBudget = Self.logReadCountMax
    readLogChunk()
  }

  /// Reads the node's stderr until it is empty or one tick's budget is used up.
  mutating func readLog() {
    logReadBudget = Self.logReadCountMax
    while logReadBudget > 0, readLogChunk() {}
  }

  /// Reads once from the node's stderr; returns whether any bytes were read.
  @discardableResult
  mutating func readLogChunk() -> Bool {
    guard let errors = process.errors else { return false }
    logReadBudget -= 1
    guard let count = try? log.read(from: errors) else { return false }
    if count == 0 { process.closeErrors() }
    return count > 0
  }

  /// The processor time that it has used so far, in seconds; `nil` if that is unknown.
  func processorSeconds(in table: ProcessTable) -> Double? {
    process.processorSeconds(in: table).map {
      $0 + earlierUsage.userSeconds + earlierUsage.systemSeconds
    }
  }

  /// Replaces the terminated process with a new one.
  mutating func replaceProcess(with process: consuming NodeProcess) {
    readLog()
    earlierUsage = earlierUsage.adding(self.process.end().usage)
    self.process = process
    input = InputBuffer()
    watermark = ReadWatermark()
    inputClosedAt = nil
    pausedAt = nil
    isRunning = true
    mayHaveOutput = true
    startCount += 1
  }

  /// Kills the node, and reads the rest of its stderr.
  mutating func end(in table: ProcessTable) -> NodeProcess.Ending {
    let ending = process.end(in: table)
    readLog()
    log.finish()
    return NodeProcess.Ending(cause: ending.cause, usage: earlierUsage.adding(ending.usage))
  }
}
