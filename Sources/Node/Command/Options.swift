import LogStore
import LinePipeline

/// What the command line asks for, with the default of each option.
struct Options: Equatable, Sendable {
  /// How many bytes of records a reply to a poll may hold, if its first record is not longer.
  var pollByteCountMax: Int = MemoryBudget.ofProcess.pollByteCountMax
  /// How long a line may be, in bytes, without its line feed.
  var lineByteCountMax: Int = MemoryBudget.ofProcess.lineByteCountMax
  /// How much memory the logs may use, in bytes; nil: what the `MemoryBudget` leaves for them.
  var logByteCountMax: Int?
  /// Milliseconds between two messages to another node while there are updates for it.
  var replicationInterval = 45
  /// How many bytes of records may wait for other nodes before sends are refused.
  var waitingByteCountMax = 1 << 30
  /// The directory in which each node keeps its logs in a directory of its own; nil: in memory alone.
  var dataDirectory: String?
  /// When the journal is synced.
  var syncPolicy: Journal.SyncPolicy?
  /// The directory to report on, instead of serving.
  var inspectedDirectory: String?
  /// Seconds between two lines of statistics on stderr; nil: none.
  var statisticsInterval: Int?
  /// Seconds after which a reply that its reader has not taken is dropped; nil: never.
  var replyDeadline: Double?
  /// How many threads may serve when much input waits: 1 or 2.
  var threadCountMax = 2
  /// Whether to print only errors on stderr.
  var isQuiet = false

  /// How many bytes are read at once if each block is synced: a sync takes as long for one request as
  /// for thousands, and a user's pipes may hold so much (pipe(7)).
  private static let syncedByteCount = 1 << 20

  /// Returns empty logs with the memory limit that these options imply.
  func makeLogs() -> Logs {
    let logs: Logs = Logs()
    logs.lockedTable.byteCountMax =
      logByteCountMax
      ?? MemoryBudget.ofProcess.logByteCountMax(
        lineByteCountMax: lineByteCountMax, pollByteCountMax: pollByteCountMax)
    return logs
  }

  var pipeline: PipelineOptions {
    var pipeline = PipelineOptions()
    pipeline.lineByteCountMax = lineByteCountMax
    if journal?.syncPolicy == .always { pipeline.readByteCount = Self.syncedByteCount }
    pipeline.replyDeadline = replyDeadline
    pipeline.threadCountMax = threadCountMax
    pipeline.isQuiet = isQuiet
    return pipeline
  }

  /// How the logs are to be kept on disk; nil: not at all.
  var journal: JournalOptions? {
    dataDirectory.map { JournalOptions(directory: $0, syncPolicy: syncPolicy ?? .always) }
  }

  /// The part that matters if `init` names other nodes.
  var cluster: ClusterOptions {
    var cluster = ClusterOptions()
    cluster.replication.lineByteCountMax = lineByteCountMax
    // Held messages are buffers too, so they shrink with the line limit under a memory limit.
    cluster.replication.heldByteCountMax = min(
      cluster.replication.heldByteCountMax, max(lineByteCountMax / 4, 256 << 10))
    cluster.replication.interval = Int64(replicationInterval) * 1_000_000
    cluster.replication.waitingByteCountMax = waitingByteCountMax
    return cluster
  }
}
