import LogStore
import MKPlatform

/// The line of statistics on stderr.
struct StatisticsReport {
  private var inputByteCount = 0
  /// How many bytes the node has written.
  var outputByteCount = 0
  private var longestBatch = 0

  /// Counts requests that were parsed together.
  mutating func count(_ batch: borrowing RequestBatch) {
    inputByteCount &+= batch.byteCount
    longestBatch = max(longestBatch, batch.count)
  }

  func line(_ counts: RequestCounts, _ logs: Statistics, logByteCountMax: Int) -> String {
    """
    requests=\(counts.total) init=\(counts.inits) send=\(counts.sends) poll=\(counts.polls) \
    commit=\(counts.commits) list=\(counts.lists) error=\(counts.errors) \
    bytes_in=\(inputByteCount) bytes_out=\(outputByteCount) logs=\(logs.logCount) \
    records=\(logs.recordCount) record_bytes=\(logs.recordByteCount) \
    log_memory=\(logs.allocatedByteCount) peak_memory=\(peakMemoryByteCount) \
    longest_batch=\(longestBatch) log_memory_limit=\(logByteCountMax)
    """
  }

  /// The figure in /proc comes first, because that of getrusage(2) includes the parent's peak on Linux.
  private var peakMemoryByteCount: Int {
    ProcFile.byteCount("VmHWM:", in: "/proc/self/status") ?? System.peakMemoryByteCount
  }
}
