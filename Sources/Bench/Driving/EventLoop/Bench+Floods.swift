import Explaining
import Checking
import Cluster
import Platform

// Reporting a node that floods the network; `NodeTraffic` decides what a flood is.

extension Bench {
  /// The interval over which each node's messages are counted.
  static let trafficIntervalNanoseconds: UInt64 = 500_000_000

  /// Ends an interval of counting messages, and reports each node's first flood.
  ///
  /// - Parameter isEndOfRun: whether the last client has only just been answered.
  mutating func detectFloods(at now: Instant, isEndOfRun: Bool = false) {
    let hasClientTimedOut: Bool =
      latestTimeoutAt.map { $0 >= trafficIntervalStart } ?? false || expiredPhase != nil
    for node in 0..<nodes.count {
      // The last interval of a run is too short to measure a rate.
      if !isEndOfRun {
        load.traffic[node].endInterval(
          seconds: now.seconds(since: trafficIntervalStart),
          isBacklogged: patience.now.since(nodes[node].drain.time) > Self.trafficIntervalNanoseconds
        )
      }
      guard !load.traffic[node].isFloodReported,
        let flood: NodeTraffic.Flood = load.traffic[node].flood(
          hasClientTimedOut: hasClientTimedOut,
          isClientWaiting: load.clients.outstandingCount > 0 || isEndOfRun)
      else { continue }
      load.traffic[node].isFloodReported = true
      report(flood, of: node)
    }
    trafficIntervalStart = now
  }

  private mutating func report(_ flood: NodeTraffic.Flood, of node: Int) {
    let line: [UInt8] = load.replySpool.line(at: load.traffic[node].latestPosition) ?? []
    let destination: [UInt8] = ObjectMember.value("dest", of: line.bytes) ?? []
    let unreadByteCount: Int = load.router.outboxes[node].pendingCount
    var detail: String =
      "\(nodes[node].name) sent \(Quantity.grouped(flood.messageCount)) messages in "
      + "\(Quantity.fixed(flood.seconds, digits: 1)) s, the latest to "
      + "\(String(decoding: destination.dropFirst().dropLast(), as: UTF8.self)), and answered "
      + Quantity.counted(flood.replyCount, "request")
    if unreadByteCount > Descriptor.pipeByteCountMax {
      detail += "; it has not read \(Quantity.size(unreadByteCount)) of its input"
    }
    if let fault = load.record(.flood, of: node, detail, unfinished: line.bytes) { tell(fault) }
  }
}
