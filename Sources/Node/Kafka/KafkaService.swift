import FastJSON
import LogStore
import MKLinePipeline
import MKPlatform

/// Connects `KafkaNode` to the pipeline, and prints statistics on a schedule.
struct KafkaService: Service, ~Copyable {
  typealias Parser = RequestParser

  var node: KafkaNode
  private var statistics = StatisticsReport()
  private var schedule: ReportSchedule?
  private var backlog: OutputBacklog

  /// - Parameters:
  ///   - schedule: when statistics are printed; nil: never.
  ///   - unreadByteCount: returns the number of unread bytes in the output.
  init(
    _ node: consuming KafkaNode, schedule: ReportSchedule? = nil,
    unreadByteCount: @escaping () -> Int = { 0 }
  ) {
    self.node = node
    self.schedule = schedule
    backlog = OutputBacklog(unreadByteCount: unreadByteCount)
  }

  /// If there are no other nodes the schedule is the only timer, and it is set again only when it
  /// fires.
  var isShareable: Bool { node.isAlone }

  var nextDeadline: Instant? {
    guard !node.isAlone, var due = node.nextDeadline else { return schedule?.due }
    if let check = backlog.nextCheck { due = max(due, check) }
    return schedule.map { min($0.due, due) } ?? due
  }

  @inline(__always)
  mutating func execute(
    _ batch: borrowing RequestBatch, from index: Int, of lines: RawSpan,
    into outbox: inout Outbox
  ) -> Int {
    // Only statistics and replication need the counts of bytes.
    if schedule == nil, node.isAlone {
      return node.execute(batch, from: index, of: lines, into: &outbox)
    }
    return executeAndCount(batch, from: index, of: lines, into: &outbox)
  }

  @inline(never)
  private mutating func executeAndCount(
    _ batch: borrowing RequestBatch, from index: Int, of lines: RawSpan,
    into outbox: inout Outbox
  ) -> Int {
    if index == 0 { statistics.count(batch) }
    let before = outbox.byteCount
    let end = node.execute(batch, from: index, of: lines, into: &outbox)
    statistics.outputByteCount &+= outbox.byteCount &- before
    return end
  }

  mutating func fireTimers(at now: Instant, into outbox: inout Outbox) {
    if !backlog.isWaiting(at: now, written: statistics.outputByteCount) {
      let before = outbox.byteCount
      node.tick(at: now, into: &outbox)
      if outbox.byteCount > before {
        statistics.outputByteCount += outbox.byteCount - before
        backlog.add(endingAt: statistics.outputByteCount)
        outbox.isExpendable = true
      }
    }
    guard let due = schedule?.due, due <= now else { return }
    schedule?.advance(past: now)
    let line: String = statistics.line(
      node.counts, node.logs.statistics, logByteCountMax: node.logs.readLockedTable.byteCountMax)
    outbox.logLines.append(line + node.replicaReport)
  }

  mutating func emitLastLines(at now: Instant, into outbox: inout Outbox) -> Bool {
    outbox.isExpendable = true
    return node.emitLastMessages(at: now, into: &outbox)
  }

  mutating func end() -> ServiceFailure? {
    node.closeJournal() ?? (node.isConflicted ? ServiceFailure(Replica.conflictDescription) : nil)
  }
}
