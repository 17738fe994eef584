import Libc
import Cluster
import Platform

/// The settings for one of the many runs that shrinking tries: it prints nothing, and may have a short
/// timeout based on earlier runs.
///
/// So a slow node may seem wrong. A failure found in haste is played again with more patience.
package struct Haste: Equatable, Sendable {
  /// How long a client waits for a reply while the nodes do nothing; `nil` if a run takes its time, as any
  /// run does.
  ///
  /// While they work, or wait for a processor, it waits as long as in any run: how busy the machine is must not
  /// matter.
  package var replyTimeoutNanoseconds: UInt64?
  /// Whether the final phase goes on while something is missing; else it is over when nothing is under way.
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
    guard let timeout = options.haste?.replyTimeoutNanoseconds else { return false }
    return drainedAt.since(max(requestedAt, nodesWorkedAt)) > timeout
  }
}

extension Bench {
  /// Notes that nodes are at work, if a client is about to give up on them in haste.
  mutating func noteWorkInHaste() {
    guard options.haste?.replyTimeoutNanoseconds != nil else { return }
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
