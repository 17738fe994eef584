import LogStore
import MKLinePipeline

/// The command-line options, with their defaults.
struct Options: Equatable, Sendable {
  /// The maximum size of the records in a poll reply; the first record may exceed it.
  var pollByteCountMax: Int = MemoryBudget.ofProcess.pollByteCountMax
  /// The maximum length of a line in bytes, excluding its line feed.
  var lineByteCountMax: Int = MemoryBudget.ofProcess.lineByteCountMax
  /// The maximum memory for the logs in bytes; nil selects the share that `MemoryBudget` assigns.
  var logByteCountMax: Int?
  /// Milliseconds between two messages to another node while there are updates for it.
  var replicationInterval = 45
  /// How many bytes of records may wait for other nodes before sends are refused.
  var waitingByteCountMax = 1 << 30
  /// The directory that holds each node's journal directory; if nil, the logs are only in memory.
  var dataDirectory: String?
  /// When the journal is synced.
  var syncPolicy: Journal.SyncPolicy?
  /// The directory to report on, instead of serving.
  var inspectedDirectory: String?
  /// The interval of the statistics on stderr in seconds; nil disables them.
  var statisticsInterval: Int?
  /// The number of seconds after which an unread reply is dropped; nil disables the deadline.
  var replyDeadline: Double?
  /// The maximum number of threads that serve requests: 1 or 2.
  var threadCountMax = 2
  /// Whether to print only errors on stderr.
  var isQuiet = false

  /// The read size if every batch is synced.
  ///
  /// A sync takes as long for one request as for thousands, and this is the most that a pipe can
  /// hold by default (pipe(7)).
  private static let syncedByteCount = 1 << 20

  /// Returns empty logs with the memory limit that these options imply.
  func makeLogs() -> Logs {
    let logs: Logs = Logs()
    logs.writeLockedTable.byteCountMax =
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

  /// The journal's options, or nil if the logs are not persisted.
  var journal: JournalOptions? {
    dataDirectory.map { JournalOptions(directory: $0, syncPolicy: syncPolicy ?? .always) }
  }

  /// The options that apply if `init` names other nodes.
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
