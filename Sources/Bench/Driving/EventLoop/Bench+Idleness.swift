import MKCluster
import MKPlatform

// Trials wait for the cluster to be idle, not for a fixed time, so that the machine's load does not change
// their results.

extension Bench {
  /// Whether a message is held, and nothing else has happened for a while.
  var isHeldMessageDue: Bool {
    let quiet: UInt64 = load.quietNanoseconds
    return quiet > Holding.busyNanoseconds || quiet > Holding.quietNanoseconds && !isAnyNodeWorking
  }

  /// Records that the nodes are still working, if a request of a shrinking trial is about to time out.
  mutating func recordNodeActivity() {
    guard options.trial?.replyTimeoutNanoseconds != nil else { return }
    let isAnyOverdue = (0..<load.clients.count).contains { slot in
      load.isOverdue(slot, drainedAt: drainedAt(load.clients[slot].node))
    }
    if isAnyOverdue, isAnyNodeWorking { load.nodesWorkedAt = timeoutClock.now }
  }

  /// Whether a node runs, or waits for a processor or a disk.
  var isAnyNodeWorking: Bool {
    let table: ProcessTable = ProcessTable()
    return (0..<nodes.count).contains { node in
      nodes[node].isRunning && !nodes[node].isGone && nodes[node].process.isWorking(in: table)
    }
  }
}
