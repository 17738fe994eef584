import MKChecking
import MKCluster
import MKExplaining
import MKPlatform

// Protocol violations that no single line shows, and that the event loop detects by watching the nodes.

extension Bench {
  /// The interval over which each node's messages are counted; `NodeTraffic` decides what a flood is.
  static let trafficIntervalNanoseconds: UInt64 = 500_000_000
  /// How long a line may stay unterminated before its missing newline is reported.
  private static let unterminatedLineNanoseconds: UInt64 = 1_000_000_000
  /// How long SIGSTOP may take to stop a node.
  private static let pauseDelayNanoseconds: UInt64 = 50_000_000
  /// The number of reads after that delay at which a node is reported; a write in progress may finish late.
  private static let pausedReadCountMax: Int = 3
  /// How many messages per second each node may send when idle; periodic anti-entropy sends about one.
  private static let idleMessageRateMax: Double = 2

  mutating func recordViolation(_ kind: ProtocolViolationKind, of node: Int, _ detail: String = "")
  {
    setTime()
    if let violation = load.record(kind, of: node, detail, behind: &nodes[node].input) {
      report(violation)
    }
  }

  /// Announces a violation, or defers it during `init` until it is known whether the run starts.
  mutating func report(_ violation: ProtocolViolation) {
    guard areNodesInitialized else { return deferredViolations.append(violation) }
    if !violation.kind.isAdvisory || violation.kind == .silent { progress.announce(violation) }
  }

  /// Looks for the reason why a request to a node has timed out.
  ///
  /// An unterminated line is reported once per run, and total silence since the load began once per node.
  /// Neither is reported if a pause explains it.
  mutating func diagnoseTimeout(of node: Int, at now: Instant) {
    guard isReadable(node), nodes[node].pausedAt == nil else { return }
    if !nodes[node].input.unfinishedLine.bytes.isEmpty {
      let start: Instant = max(nodes[node].latestReadAt, load.resumedAt[node] ?? 0)
      let isStalled: Bool = now.since(start) > Self.unterminatedLineNanoseconds
      if isStalled, load.violations.count(of: .noNewline) == 0 {
        recordViolation(.noNewline, of: node)
      }
    } else if nodes[node].latestReadAt < load.mainPhase.lowerBound, !nodes[node].isSilenceReported,
      load.recentResumption(of: node) == nil
    {
      nodes[node].isSilenceReported = true
      recordViolation(.silent, of: node)
    }
  }

  /// Reports, once, a node that writes although it is paused; called after each read.
  mutating func detectWritesWhilePaused(of node: Int) {
    // What it wrote before the signal took effect has been read once its pipe is found empty afterwards.
    guard let pausedAt: Instant = nodes[node].pausedAt,
      nodes[node].watermark.time.since(pausedAt) > Self.pauseDelayNanoseconds
    else { return }
    nodes[node].readCountWhilePaused += 1
    if nodes[node].readCountWhilePaused == Self.pausedReadCountMax {
      recordViolation(.notPaused, of: node)
    }
  }

  /// Reports the node that sent the most messages to its peers, if an idle cluster sent too many.
  mutating func detectIdleTraffic(since before: NetworkCounts, seconds: Double) {
    let after: NetworkCounts = load.router.network.counts
    let counts: [Int] = (0..<nodes.count).map { node in
      (0..<nodes.count).reduce(0) { sum, peer in
        sum + (after.link(from: .node(node), to: .node(peer))?.sent ?? 0)
          - (before.link(from: .node(node), to: .node(peer))?.sent ?? 0)
      }
    }
    let total: Int = counts.reduce(0, +)
    guard Double(total) > Self.idleMessageRateMax * seconds * Double(nodes.count) else { return }
    let busiest: Int = counts.indices.max { counts[$0] < counts[$1] } ?? 0
    recordViolation(
      .idleTraffic, of: busiest,
      "\(Quantity.grouped(total)) messages between nodes in the "
        + "\(Quantity.fixed(seconds, digits: 1)) s before the final phase, "
        + "\(Quantity.grouped(counts[busiest])) of them from this node")
  }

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
          isBacklogged: timeoutClock.now.since(nodes[node].watermark.time)
            > Self.trafficIntervalNanoseconds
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
    if let violation = load.record(.flood, of: node, detail, unfinished: line.bytes) {
      report(violation)
    }
  }
}
