import Cluster
import Platform

/// One node as the event loop sees it: its process, its output so far, and its state.
struct NodeUnderTest: ~Copyable {
  /// How many pieces of a node's stderr are read between two ticks: 50 MB a second.
  ///
  /// A node that writes more waits, as it would for a disk.
  private static let logPieceCountMax = 16

  let name: String
  var process: NodeProcess
  var input = InputBuffer()
  /// Up to when all that it has written has been handled.
  var drain = Drain()
  private(set) var log: NodeLog
  /// How many more pieces of its stderr are read before the next tick.
  private(set) var logPieceCount = 0
  /// When something was last read from its stdout.
  var latestReadAt: Instant = 0
  /// Whether its silence has been reported.
  var isToldSilent = false
  /// When it was paused; `nil` unless it is paused.
  var pausedAt: Instant?
  /// How many reads have returned output although it had been paused for a while.
  var readCountWhilePaused: Int = 0
  /// When a write found that it reads its stdin no more.
  var inputClosedAt: Instant?
  /// Whether it has been started and not ended since.
  var isRunning = true
  /// Until when it has to answer `init`, after it was started again.
  var initDeadline: Instant?
  private(set) var startCount = 1
  /// The usage of its earlier processes.
  private var earlierUsage = NodeProcess.Usage()
  /// Whether nothing more comes from it: it has ended, or closed its stdout.
  var isGone = false
  /// Whether there may be something to read.
  ///
  /// After a sleep it is known where there is something; else all are asked.
  var mayHaveOutput = true

  init(name: String, _ process: consuming NodeProcess, _ log: NodeLog) {
    self.name = name
    self.process = process
    self.log = log
  }

  /// Reads the node's stderr once, and lets it be read on until the next tick.
  mutating func beginLogPieces() {
    logPieceCount = Self.logPieceCountMax
    readLogPiece()
  }

  /// Reads the node's stderr for as long as there is something in it, or as much as is read between two
  /// ticks.
  mutating func readLog() {
    logPieceCount = Self.logPieceCountMax
    while logPieceCount > 0, readLogPiece() {}
  }

  /// Reads once from the node's stderr; returns whether anything came.
  @discardableResult
  mutating func readLogPiece() -> Bool {
    guard let errors = process.errors else { return false }
    logPieceCount -= 1
    guard let count = try? log.read(from: errors) else { return false }
    if count == 0 { process.closeErrors() }
    return count > 0
  }

  /// The processor time that it has used so far, in seconds; `nil` if that cannot be known.
  func processorSeconds(in table: ProcessTable) -> Double? {
    process.processorSeconds(in: table).map {
      $0 + earlierUsage.userSeconds + earlierUsage.systemSeconds
    }
  }

  /// Takes a new process in the place of one that has ended.
  mutating func run(_ process: consuming NodeProcess) {
    readLog()
    earlierUsage = earlierUsage.adding(self.process.end().usage)
    self.process = process
    input = InputBuffer()
    drain = Drain()
    inputClosedAt = nil
    pausedAt = nil
    isRunning = true
    mayHaveOutput = true
    startCount += 1
  }

  /// Ends the node, and takes what is left of what it said on stderr.
  mutating func end(in table: ProcessTable) -> NodeProcess.Ending {
    let ending = process.end(in: table)
    readLog()
    log.finish()
    return NodeProcess.Ending(cause: ending.cause, usage: earlierUsage.adding(ending.usage))
  }
}
