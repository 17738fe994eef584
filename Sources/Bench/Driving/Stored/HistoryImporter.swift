import Checking
import Explaining
import FastJSON
import MaelstromStore
import Platform

/// The judgement of a stored history, and the number of operations that the checker could not use.
package struct ImportedJudgement {
  package let judgement: Judgement
  /// The number of operations with invalid values.
  package let unreadableCount: Int
  /// The number of polls that succeeded with records that no file has.
  package let pollWithoutRecordsCount: Int
}

extension WorkloadName {
  /// Whether the verdict depends on `--consistency-models`.
  package var hasConsistencyModel: Bool { self == .txnRWRegister || self == .txnListAppend }

  /// Reads the values of a stored run's operations, and judges them with this workload's checker.
  package func importAndJudge(
    _ operations: StoredOperations, model: ConsistencyModel, isCutShort: Bool
  ) -> ImportedJudgement {
    let history: any StoredHistory =
      switch self {
      case .echo: StoredEchoes()
      case .uniqueIDs: StoredIDs()
      case .broadcast: StoredSet(.broadcast)
      case .gSet: StoredSet(.growOnlySet)
      case .gCounter, .pnCounter: StoredSums()
      case .linKV: StoredRegisters()
      case .txnRWRegister: StoredTransactions(.registers, promising: model)
      case .txnListAppend: StoredTransactions(.lists, promising: model)
      case .kafka: StoredLogs()
      }
    var importer: HistoryImporter = HistoryImporter(history, operations)
    operations.source?.forEachLine { line, bytes in importer.append(line, bytes) }
    importer.finish()
    return ImportedJudgement(
      judgement: importer.history.judge(operations.journal, isCutShort: isCutShort),
      unreadableCount: importer.unreadableCount,
      pollWithoutRecordsCount: importer.pollWithoutRecordsCount)
  }
}

/// Builds the history of a workload, line by line.
struct HistoryImporter: ~Copyable {
  private(set) var history: any StoredHistory
  /// The number of operations with invalid values, whose outcome counts as unknown.
  private(set) var unreadableCount = 0
  /// How many polls succeeded with records that no file has.
  private(set) var pollWithoutRecordsCount: Int = 0

  private let index: HistoryIndex
  private let journal: NetJournal
  private let parties: ProcessParties
  private let pollRecords: PollRecords
  private var open: [Int32: BegunOperation] = [:]
  private var begunCount = 0
  private var json = JSONEmitter()

  init(_ history: any StoredHistory, _ operations: StoredOperations) {
    self.history = history
    index = operations.index
    journal = operations.journal
    parties = operations.parties
    pollRecords = operations.pollRecords
  }

  /// Processes the next line of the history.
  mutating func append(_ line: HistoryLine, _ bytes: RawSpan) {
    guard let process = line.process else { return }
    do {
      if line.outcome == nil {
        if let lost = open.removeValue(forKey: process), lost.name.changesAnything {
          // The completion line of the process's previous operation could not be read.
          try endWithoutResult(lost, process, at: line.time)
        }
        let number = begunCount
        begunCount += 1
        let operation = BegunOperation(
          number: number, name: line.name, value: try json(line, bytes), isFinal: line.isFinal,
          repliedAt: repliedAt(number))
        try history.begin(operation)
        open[process] = operation
      } else if let outcome = line.outcome, let operation = open.removeValue(forKey: process) {
        let ended = ended(operation, process, Outcome(outcome), at: line.time)
        do {
          let value: [UInt8]? =
            PollRecords.areMissing(line, bytes)
            ? pollRecords.value(of: operation.number, in: index, journal)
            : outcome == .ok ? try json(line, bytes) : []
          guard let value else {
            pollWithoutRecordsCount += 1
            return try endWithoutResult(operation, process, at: line.time)
          }
          try history.end(operation, ended, value: value.bytes)
        } catch {
          unreadableCount += 1
          try endWithoutResult(operation, process, at: line.time)
        }
      }
    } catch {
      unreadableCount += 1
    }
  }

  /// Appends the operations that never completed, with an unknown outcome.
  mutating func finish() {
    for (process, operation) in open.sorted(on: \.value.number) {
      try? endWithoutResult(operation, process, at: index.end + 1)
    }
    open = [:]
  }

  private mutating func endWithoutResult(
    _ operation: BegunOperation, _ process: Int32, at time: Int64
  ) throws(JSONError) {
    let ended = ended(operation, process, .info, at: time)
    let none: [UInt8] = []
    try history.end(operation, ended, value: none.bytes)
  }

  /// The value of a line as JSON.
  private mutating func json(_ line: HistoryLine, _ bytes: RawSpan) throws(DataError) -> [UInt8] {
    json.removeAll()
    var scanner = EDNScanner(bytes.extracting(line.value))
    try scanner.convertValue(to: &json)
    return json.bytes.copy
  }

  // MARK: Messages

  private func ended(
    _ operation: BegunOperation, _ process: Int32, _ outcome: Outcome, at time: Int64
  ) -> EndedOperation {
    let indexed = index.operations[operation.number]
    let lines = indexed.calls.prefix(2).map { position in
      let call = journal.calls[indexed.worker][position]
      // A reply that arrived after the operation completed had no effect on it.
      let isReceived = call.receivedAt.map { $0 - journal.clock <= time } ?? false
      return Exchange(
        request: call.request, reply: (isReceived ? call.reply : nil) ?? Exchange.noLine)
    }
    return EndedOperation(
      client: parties.client(of: process), node: parties.node(of: process), outcome: outcome,
      invoked: indexed.invoked, completed: time, lines: lines.first,
      laterLines: lines.count > 1 ? lines[1] : nil)
  }

  private func repliedAt(_ number: Int) -> Int64? {
    let indexed = index.operations[number]
    guard indexed.calls.count > 1 else { return nil }
    let received = journal.calls[indexed.worker][indexed.calls.lowerBound].receivedAt
    return received.map { min(max($0 - journal.clock, indexed.invoked), indexed.completed) }
  }
}

extension Outcome {
  fileprivate init(_ stored: StoredOutcome) {
    self = stored == .ok ? .ok : stored == .fail ? .fail : .info
  }
}

extension OperationName {
  /// Whether the operation has effects that other operations can observe.
  fileprivate var changesAnything: Bool {
    switch self {
    case .echo, .generate, .read, .poll: false
    default: true
    }
  }
}
