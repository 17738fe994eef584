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
    on clock: SimulatedClock, _ cluster: ClusterOptions, _ logs: NodeLogs = NodeLogs()
  ) {
    let node = KafkaNode(
      logs: logs.begin(), pollByteCountMax: Options().pollByteCountMax, cluster: cluster)
    let host = SimulatedHost(clock: clock)
    let service = KafkaService(node, unreadByteCount: { host.unreadByteCount })
    self.init(KeptService(service, logs), on: host)
  }
}

/// What a node has in memory, and what it has kept: one piece for each time that it was asked to do something.
final class NodeLogs {
  private var inMemory = Logs(seed: 1)
  private let areKept: Bool
  private var pieces: [[UInt8]] = []
  /// So many pieces are sure to be there after a crash: what left the node depended on them.
  private var durableCount = 0
  /// Ends the node as soon as it has served something more; nil: it goes on.
  var crash: (() -> Void)?
  /// Why a node could not be restored from what was kept.
  private(set) var problem: String?

  init(areKept: Bool = false) { self.areKept = areKept }

  /// Begins another life, in which nothing is in memory.
  func begin() -> Logs {
    inMemory = Logs(seed: 1)
    return inMemory
  }

  /// Whether polls show the record at an offset.
  func show(_ offset: Int64, of key: String) -> Bool {
    inMemory.read { table in
      guard let log = table.logIndex(of: Array(key.utf8).span.bytes) else { return false }
      return table.endOffset(of: log).rawValue > offset
    }
  }

  /// Adds what was noted.
  fileprivate func keep(_ batch: inout JournalBatch) {
    guard areKept, !batch.isEmpty else { return }
    let start = FrameHeader.byteCount
    var piece: [UInt8] = []
    piece.append(copying: batch.block.bytes(from: start, to: start + batch.byteCount))
    pieces.append(piece)
    batch.removeAll()
  }

  /// Notes that something leaves the node.
  fileprivate func makeDurable() { durableCount = pieces.count }

  /// Loses some of the last pieces, as a crash may do.
  func loseSome(_ random: inout SeededGenerator) {
    durableCount = Int.random(in: durableCount...pieces.count, using: &random)
    pieces.removeLast(pieces.count - durableCount)
  }

  /// Does what `KafkaNode.openJournal` does, with a journal that is in memory.
  fileprivate func restore(_ node: inout KafkaNode) {
    guard areKept else { return }
    var recovery = NodeRecovery(members: NodeMembers([Array("any".utf8)]))
    swap(&recovery.replica, &node.replica)
    node.logs.write { table in
      swap(&recovery.table, &table)
      for piece in pieces {
        var reader = EntryReader()
        do {
          try reader.read(piece.span.bytes, into: &recovery)
        } catch {
          problem = "what was kept cannot be restored: \(error)"
        }
      }
      swap(&recovery.table, &table)
    }
    var opening = recovery.opening
    recovery.replica?.beginLife(notingIn: &opening)
    keep(&opening)
    swap(&recovery.replica, &node.replica)
  }
}

/// The service of a node that keeps what its replica notes, and restores it when `init` has come.
private struct KeptService: Service, ~Copyable {
  typealias Parser = KafkaService.Parser

  private var service: KafkaService
  /// nil once the node has crashed.
  private var logs: NodeLogs?
  private var isRestored = false

  init(_ service: consuming KafkaService, _ logs: NodeLogs) {
    self.service = service
    self.logs = logs
  }

  var isShareable: Bool { service.isShareable }
  var nextDeadline: Instant? { service.nextDeadline }

  mutating func execute(
    _ batch: borrowing RequestBatch, from index: Int, of lines: RawSpan,
    into outbox: inout Outbox
  ) -> Int {
    let end = service.execute(batch, from: index, of: lines, into: &outbox)
    keep(before: outbox.byteCount > 0)
    return end
  }

  mutating func fireTimers(at now: Instant, into outbox: inout Outbox) {
    service.fireTimers(at: now, into: &outbox)
    keep(before: outbox.byteCount > 0)
  }

  /// Keeps what was noted.
  ///
  /// - Parameter isSpeaking: whether something is about to leave the node.
  private mutating func keep(before isSpeaking: Bool) {
    guard let logs else { return }
    if !isRestored, service.node.replica != nil {
      isRestored = true
      logs.restore(&service.node)
    }
    var batch = JournalBatch()
    service.node.replica?.exchangeEntries(with: &batch)
    logs.keep(&batch)
    if let crash = logs.crash {
      self.logs = nil
      crash()
    } else if isSpeaking {
      logs.makeDurable()
    }
  }
}
