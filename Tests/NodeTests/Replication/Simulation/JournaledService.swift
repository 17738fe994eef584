import FastJSON
import MKLinePipeline
import MKPlatform
import Maelstrom

@testable import LogStore
@testable import MKNode

extension SimulatedNode {
  /// A kafka node in virtual time.
  convenience init(
    on clock: SimulatedClock, _ cluster: ClusterOptions, _ state: NodeState = NodeState(),
    logByteCountMax: Int = .max, pollByteCountMax: Int = 16 << 20
  ) {
    let logs = state.start()
    logs.writeLockedTable.byteCountMax = logByteCountMax
    let node = KafkaNode(logs: logs, pollByteCountMax: pollByteCountMax, cluster: cluster)
    let host = SimulatedHost(clock: clock)
    let service = KafkaService(node, unreadByteCount: { host.unreadByteCount })
    var options = PipelineOptions()
    options.lineByteCountMax = cluster.replication.lineByteCountMax
    self.init(JournaledService(service, state, clock), on: host, options)
  }
}

/// The service of a node that reports each step to a `NodeState`, which also holds its journal.
private struct JournaledService: Service, ~Copyable {
  typealias Parser = KafkaService.Parser

  private var service: KafkaService
  /// Nil once the node has crashed.
  private var state: NodeState?
  private let clock: SimulatedClock
  private var isReplayed = false
  private var entries = JournalBatch()

  init(_ service: consuming KafkaService, _ state: NodeState, _ clock: SimulatedClock) {
    self.service = service
    self.state = state
    self.clock = clock
  }

  var isShareable: Bool { service.isShareable }
  var nextDeadline: Instant? { service.nextDeadline }

  mutating func execute(
    _ batch: borrowing RequestBatch, from index: Int, of lines: RawSpan,
    into outbox: inout Outbox
  ) -> Int {
    let (logLineCount, errorCount) = (outbox.logLines.count, outbox.errors.count)
    let end = service.execute(batch, from: index, of: lines, into: &outbox)
    if !isReplayed, service.node.replica != nil {
      isReplayed = true
      state?.replay(into: &service.node, at: clock.now)
      service.node.moveReplicaOutput(into: &outbox)
    }
    finishStep(outbox, logLinesFrom: logLineCount, errorsFrom: errorCount)
    return end
  }

  mutating func fireTimers(at now: Instant, into outbox: inout Outbox) {
    service.fireTimers(at: now, into: &outbox)
    state?.record(messages: outbox.lines.bytes)
    finishStep(outbox, logLinesFrom: 0, errorsFrom: 0)
  }

  mutating func emitLastLines(at now: Instant, into outbox: inout Outbox) -> Bool {
    let isFirst = service.node.replica?.isStopping != true
    let isDone = service.emitLastLines(at: now, into: &outbox)
    state?.record(messages: outbox.lines.bytes)
    if isFirst { state?.exitReport = outbox.errors.first }
    state?.statisticsAtExit = service.node.replicaReport
    finishStep(outbox, logLinesFrom: 0, errorsFrom: outbox.errors.count)
    return isDone
  }

  private mutating func finishStep(_ outbox: borrowing Outbox, logLinesFrom: Int, errorsFrom: Int) {
    guard let state else { return }
    service.node.replica?.journal.exchangeEntries(with: &entries)
    state.record(
      stepOf: service.node, entries: entries, logLines: outbox.logLines[logLinesFrom...],
      errors: outbox.errors[errorsFrom...])
    entries.removeAll()
    if state.crash?() == true {
      self.state = nil
    } else if outbox.byteCount > 0 {
      state.journal?.write(at: clock.now)
    }
  }
}
