import FastJSON
import MKLinePipeline
import MKPlatform
import Maelstrom
import TestSupport

@testable import LogStore
@testable import MKNode

/// What a test sees of a simulated node over all its restarts: its logs, its journal, its reports.
final class NodeState {
  private(set) var logs = Logs(seed: 1)
  /// Nil if the node has no data directory.
  var journal: SimulatedJournal?
  /// How often the machine has started.
  var bootCount = 1
  /// How often the node has lost all its data.
  private(set) var wipeCount = 0
  /// How often the node has started.
  private(set) var startCount = 0
  /// Called after the node's next step, before its output is sent; returns whether it has killed
  /// it.
  var crash: (() -> Bool)?
  /// Called when the node has become a member, with the state that it has left.
  var didBecomeMember: (Membership) -> Void = { _ in }
  /// What the node printed when its input last ended, and what its statistics showed then.
  var exitReport: String?
  var statisticsAtExit = ""
  /// The keys that `holdings` covers.
  private let keys: [[UInt8]]
  private let nothing: Holdings

  /// The rules that the node has broken by itself.
  private(set) var failures: [ClusterFailure] = []
  private(set) var membership = Membership.joining
  /// What the node had after its last step.
  private(set) var holdings: Holdings
  /// What the node has printed as errors.
  private(set) var errors: [String] = []
  /// The size of the longest message to another node.
  private(set) var longestMessage = 0
  /// Whether the current process has sent a message to another node.
  private(set) var hasSentMessage = false
  /// The nodes to which the node has something to send, now or after a timeout, as a bit mask.
  private(set) var busyLinks = 0
  /// The highest number of messages that the node remembers for one peer.
  private(set) var rememberedMessageCount = 0
  /// The sum of the floors that peers have acknowledged, which changes while replication advances.
  private(set) var acknowledgedFloorSum: Int64 = 0

  /// - Parameter syncPolicy: nil for a node without a data directory.
  init(syncPolicy: Journal.SyncPolicy? = nil, keys: [[UInt8]] = [], nodeCount: Int = 0) {
    journal = syncPolicy.map(SimulatedJournal.init)
    self.keys = keys
    nothing = Holdings(keyCount: keys.count, nodeCount: nodeCount)
    holdings = nothing
  }

  /// What the node has for certain unless it loses data.
  var safeHoldings: Holdings { journal == nil ? holdings : journal?.writtenHoldings ?? nothing }

  func has(_ key: [UInt8]) -> Bool { logs.read { $0.logIndex(of: key.bytes) != nil } }

  /// Whether polls show the record at an offset.
  func shows(_ offset: Int64, of key: [UInt8]) -> Bool {
    logs.read { table in
      table.logIndex(of: key.bytes).map { table.endOffset(of: $0).rawValue > offset } ?? false
    }
  }

  /// Loses all data.
  func wipe() {
    journal = journal.map { SimulatedJournal(syncPolicy: $0.syncPolicy) }
    (membership, holdings) = (.joining, nothing)
    wipeCount += 1
  }

  /// Returns a function that restores the journal to its current state.
  func backUp() -> () -> Void {
    { [journal, unowned self] in self.journal = journal }
  }

  private func fail(_ rule: ClusterRule, _ detail: String) {
    if failures.isEmpty { failures.append(ClusterFailure(rule: rule, detail: detail)) }
  }

  // MARK: Steps of the node

  /// Returns the empty logs of a new process.
  func start() -> Logs {
    logs = Logs(seed: 1)
    startCount += 1
    hasSentMessage = false
    return logs
  }

  /// Does what `KafkaNode.openJournal` does.
  func replay(into node: inout KafkaNode, at now: Instant) {
    guard let syncPolicy = journal?.syncPolicy else { return }
    var recovery = NodeRecovery(members: NodeMembers([Array("any".utf8)]))
    swap(&recovery.replica, &node.replica)
    var opening = JournalBatch()
    node.logs.write { table in
      swap(&recovery.table, &table)
      do {
        for frame in journal?.frames ?? [] {
          var reader = EntryReader()
          try reader.read(frame.bytes.bytes, into: &recovery)
        }
      } catch {
        fail(.journalsReplay, recovery.problem ?? "\(error)")
      }
      opening = recovery.finish(syncPolicy: syncPolicy, bootID: Array("boot \(bootCount)".utf8))
      swap(&recovery.table, &table)
    }
    swap(&recovery.replica, &node.replica)
    updateHoldings(of: node)
    if let lost = holdings.missing(from: journal?.frames.last?.holdings ?? nothing) {
      fail(.restartsLoseNothing, "the journal does not restore \(lost)")
    }
    journal?.add(opening, holdings: holdings)
    journal?.write(at: now)
    journal?.sync()
    membership = node.replica?.membership ?? .joining
  }

  /// Records the messages that the node has emitted for other nodes.
  func record(messages lines: RawSpan) {
    var start = 0
    while let end = LineFeed.firstPosition(in: lines, from: start) {
      longestMessage = max(longestMessage, end - start)
      hasSentMessage = true
      start = end + 1
    }
  }

  /// Journals and checks a step of the node.
  ///
  /// - Parameters:
  ///   - entries: the step's journal entries.
  ///   - logLines: what the step has printed, other than `errors`.
  func record(
    stepOf node: borrowing KafkaNode, entries: borrowing JournalBatch,
    logLines: ArraySlice<String>, errors: ArraySlice<String>
  ) {
    if journal == nil || !entries.isEmpty { updateHoldings(of: node) }
    if !entries.isEmpty { journal?.add(entries, holdings: holdings) }
    self.errors += errors
    let before = membership
    switch node.replica {
    case .some(let replica): logs.read { inspect(replica, $0) }
    case .none: return
    }
    let hasRecovered = before == .recovering && membership == .member
    if logLines.contains(where: { $0.hasSuffix("sends are accepted again") }) != hasRecovered {
      fail(.recoveryIsReported, "\(before) to \(membership) prints \(logLines)")
    }
    if before != membership, !node.replicaReport.hasPrefix(" state=\(membership) ") {
      fail(.recoveryIsReported, "the statistics of a \(membership) node are \(node.replicaReport)")
    }
    if before != .member, membership == .member { didBecomeMember(before) }
  }

  private func inspect(_ replica: borrowing Replica, _ table: borrowing LogTable) {
    membership = replica.membership
    (busyLinks, acknowledgedFloorSum, rememberedMessageCount) = (0, 0, 0)
    for index in replica.peers.indices {
      rememberedMessageCount = max(rememberedMessageCount, replica.peers[index].sent.count)
      acknowledgedFloorSum += replica.peers[index].progress.acknowledgedFloorSum
      if replica.needsTick || replica.peers[index].nextDeadline(for: replica.local) != nil {
        busyLinks |= 1 << replica.peers[index].node
      }
    }
    let byteCount = replica.byteCount(with: table)
    if byteCount > table.byteCountMax {
      fail(.memoryStaysWithinTheLimit, "\(byteCount) of \(table.byteCountMax) bytes are in use")
    }
    do throws(BrokenInvariant) {
      try replica.checkInvariants(of: table)
    } catch {
      fail(.invariantsHold, error.description)
    }
  }

  private func updateHoldings(of node: borrowing KafkaNode) {
    switch node.replica {
    case .some(let replica) where !keys.isEmpty:
      holdings = logs.read { Holdings(of: replica, $0, keys: keys) }
    default: break
    }
  }
}
