import FastJSON
import LinePipeline
import Maelstrom
import Platform
import TestSupport

@testable import LogStore
@testable import Node

extension SimulatedNode {
  /// A kafka node in virtual time.
  convenience init(
    on clock: SimulatedClock, _ cluster: ClusterOptions, _ state: NodeState = NodeState(),
    logByteCountMax: Int = .max, pollByteCountMax: Int = 16 << 20
  ) {
    let logs = state.restart()
    logs.lockedTable.byteCountMax = logByteCountMax
    let node = KafkaNode(logs: logs, pollByteCountMax: pollByteCountMax, cluster: cluster)
    let host = SimulatedHost(clock: clock)
    let service = KafkaService(node, unreadByteCount: { host.unreadByteCount })
    var options = PipelineOptions()
    options.lineByteCountMax = cluster.replication.lineByteCountMax
    self.init(JournaledService(service, state), on: host, options)
  }
}

/// What a test sees of a simulated node: its logs, its journal, and what it has reported.
final class NodeState {
  private var logs = Logs(seed: 1)
  private let hasJournal: Bool
  /// The journal: one frame for each call of the service.
  private var frames: [[UInt8]] = []
  /// This many frames survive a crash, because output has depended on them.
  private var durableCount = 0
  /// If set, kills the node after its next step.
  var crash: (() -> Void)?
  /// Why the journal could not be replayed.
  private(set) var problem: String?
  fileprivate(set) var membership = Membership.joining
  /// What the node has printed as errors, over all its restarts.
  fileprivate(set) var errors: [String] = []
  /// The size of the longest message to another node.
  fileprivate(set) var longestMessage = 0
  /// The sum of the floors that peers have acknowledged, which changes while replication makes progress.
  fileprivate(set) var acknowledgedFloorSum: Int64 = 0
  /// How often the journal has been wiped.
  private(set) var wipeCount = 0

  init(hasJournal: Bool = false) { self.hasJournal = hasJournal }

  /// Returns the empty logs of a new process.
  fileprivate func restart() -> Logs {
    logs = Logs(seed: 1)
    return logs
  }

  /// Whether polls show the record at an offset.
  func shows(_ offset: Int64, of key: String) -> Bool {
    logs.read { table in
      guard let log = table.logIndex(of: Array(key.utf8).span.bytes) else { return false }
      return table.endOffset(of: log).rawValue > offset
    }
  }

  fileprivate func write(_ batch: inout JournalBatch) {
    guard hasJournal, !batch.isEmpty else { return }
    let start = FrameHeader.byteCount
    frames.append(batch.block.bytes(from: start, to: start + batch.byteCount).copy)
    batch.removeAll()
  }

  fileprivate func makeDurable() { durableCount = frames.count }

  /// Loses some of the frames that are not durable, as a crash may do.
  func loseSome(_ random: inout SeededGenerator) {
    durableCount = Int.random(in: durableCount...frames.count, using: &random)
    frames.removeLast(frames.count - durableCount)
  }

  /// Loses the whole journal.
  func wipe() {
    (frames, durableCount, membership) = ([], 0, .joining)
    wipeCount += 1
  }

  /// Returns a function that restores the journal to its current state.
  func backUp() -> () -> Void {
    { [frames] in (self.frames, self.durableCount) = (frames, frames.count) }
  }

  /// Does what `KafkaNode.openJournal` does.
  fileprivate func replay(into node: inout KafkaNode) {
    guard hasJournal else { return }
    var recovery = NodeRecovery(members: NodeMembers([Array("any".utf8)]))
    swap(&recovery.replica, &node.replica)
    node.logs.write { table in
      swap(&recovery.table, &table)
      for frame in frames {
        var reader = EntryReader()
        do {
          try reader.read(frame.span.bytes, into: &recovery)
        } catch {
          problem = "the journal cannot be replayed: \(error)"
        }
      }
      swap(&recovery.table, &table)
    }
    var opening = recovery.opening
    recovery.replica?.finishReplay(addingTo: &opening)
    write(&opening)
    makeDurable()
    swap(&recovery.replica, &node.replica)
  }
}

/// The service of a node whose journal is a `NodeState`.
private struct JournaledService: Service, ~Copyable {
  typealias Parser = KafkaService.Parser

  private var service: KafkaService
  /// nil once the node has crashed.
  private var state: NodeState?
  private var isReplayed = false

  init(_ service: consuming KafkaService, _ state: NodeState) {
    self.service = service
    self.state = state
  }

  var isShareable: Bool { service.isShareable }
  var nextDeadline: Instant? { service.nextDeadline }

  mutating func execute(
    _ batch: borrowing RequestBatch, from index: Int, of lines: RawSpan,
    into outbox: inout Outbox
  ) -> Int {
    let errorCount = outbox.errors.count
    let end = service.execute(batch, from: index, of: lines, into: &outbox)
    persist(outbox, errorsFrom: errorCount)
    return end
  }

  mutating func fireTimers(at now: Instant, into outbox: inout Outbox) {
    service.fireTimers(at: now, into: &outbox)
    var start = 0
    while let state, let end = LineFeed.firstPosition(in: outbox.lines.bytes, from: start) {
      state.longestMessage = max(state.longestMessage, end - start)
      start = end + 1
    }
    let logCount = service.node.replica?.logs.logCount ?? 0
    var sum: Int64 = 0
    for peer in service.node.replica?.peers ?? [] {
      for log in 0..<logCount {
        sum += peer.progress[LogIndex(number: log)].acknowledgedFloor.rawValue
      }
    }
    state?.acknowledgedFloorSum = sum
    persist(outbox, errorsFrom: 0)
  }

  private mutating func persist(_ outbox: borrowing Outbox, errorsFrom errorCount: Int) {
    guard let state else { return }
    if !isReplayed, service.node.replica != nil {
      isReplayed = true
      state.replay(into: &service.node)
    }
    var batch = JournalBatch()
    service.node.replica?.journal.exchangeEntries(with: &batch)
    state.write(&batch)
    state.membership = service.node.replica?.membership ?? .joining
    state.errors += outbox.errors[errorCount...]
    if let crash = state.crash {
      self.state = nil
      crash()
    } else if outbox.byteCount > 0 {
      state.makeDurable()
    }
  }
}
