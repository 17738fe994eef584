import Libc
import Cluster
import Platform

/// The settings of a shrinking trial, which prints nothing and may have a short timeout based on earlier
/// runs.
///
/// A slow node may therefore appear to fail, so a failure found in a trial is replayed with longer timeouts.
package struct TrialSettings: Equatable, Sendable {
  /// How long a client waits for a reply while the nodes are idle; `nil` for the ordinary timeout.
  ///
  /// While a node is running or runnable, the ordinary timeout applies, so that the machine's load does not
  /// affect the result.
  package var replyTimeoutNanoseconds: UInt64?
  /// Whether the final phase continues while values are missing, or ends once no request is outstanding.
  var waitsForMissing: Bool

  package init(replyTimeoutNanoseconds: UInt64? = nil, waitsForMissing: Bool = false) {
    self.replyTimeoutNanoseconds = replyTimeoutNanoseconds
    self.waitsForMissing = waitsForMissing
  }
}

extension Load {
  /// Whether a client has waited too long for a reply.
  func isOverdue(_ slot: Int, drainedAt: Instant) -> Bool {
    guard clients[slot].request != nil else { return false }
    let requestedAt = clients[slot].requestedAt
    if drainedAt.since(requestedAt) > workload.facts.replyTimeoutNanoseconds { return true }
    guard let timeout = options.trial?.replyTimeoutNanoseconds else { return false }
    return drainedAt.since(max(requestedAt, nodesWorkedAt)) > timeout
  }
}

extension Bench {
  /// Records that the nodes are still working, if a request of a shrinking trial is about to time out.
  mutating func recordNodeActivity() {
    guard options.trial?.replyTimeoutNanoseconds != nil else { return }
    let isAnyOverdue = (0..<load.clients.count).contains { slot in
      load.isOverdue(slot, drainedAt: drainedAt(load.clients[slot].node))
    }
    if isAnyOverdue, isAnyNodeWorking { load.nodesWorkedAt = patience.now }
  }

  /// Whether a node runs, or waits for a processor or a disk.
  var isAnyNodeWorking: Bool {
    let table: ProcessTable = ProcessTable()
    return (0..<nodes.count).contains { node in
      nodes[node].isRunning && !nodes[node].isGone && nodes[node].process.isWorking(in: table)
    }
  }
}
