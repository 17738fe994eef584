import Checking
import Platform

// From a folder to a judgement:
//
//     net-journal/ ─▶ NetJournal ────────────┐
//     history.edn ──▶ HistoryIndex ─▶ OperationLinks ─▶ StoredHistory ─▶ a checker ─▶ Judgement
//       (or jepsen.log)   └─ first reading       └─ second reading
//     results.edn ──▶ MaelstromVerdict
//
// The history is read twice, since only all of it shows which messages belong to which operation.
// Only the data that the checkers need is kept, because the lists of broadcast's reads grow
// quadratically.

/// Why a folder cannot be explained.
package struct StoreError: Error, CustomStringConvertible {
  package let description: String
}

/// What a run of Maelstrom has left behind.
package final class StoredRun {
  package let folder: String
  /// `nil` if nothing tells of an operation.
  package let workload: StoredWorkload?
  let log: RunLog?
  /// What Maelstrom says; `nil` if there is no `results.edn`.
  let verdict: MaelstromVerdict?
  package let journal: NetJournal
  /// Whether the run was ended before its history was written, or is still going on.
  package let isUnfinished: Bool
  /// Whether anything was asked beyond what sets up the nodes.
  package let hasBegun: Bool
  /// The consistency model that the run was to keep, if it is known.
  private let model: ConsistencyModel?
  /// Whether transactions were judged under a model that was guessed from Maelstrom's verdict.
  private(set) var isModelGuessed = false
  /// How many lines could not be read, and are left out.
  package private(set) var unreadableCount = 0

  private let source: HistorySource?
  private var index: HistoryIndex
  private let links: OperationLinks

  /// Reads a folder such as `store/latest`.
  ///
  /// - Parameter model: the consistency model that the run was to keep, if it is given.
  /// - Throws: `StoreError` if there is nothing to be judged.
  package init(folder: String, model: ConsistencyModel? = nil) throws(StoreError) {
    self.folder = folder
    let names = StoreFile.names(in: folder)
    guard
      names.contains("history.edn") || names.contains("jepsen.log") || names.contains("net-journal")
    else {
      let isThere = Paths.status(folder) != nil
      throw StoreError(
        description: "\(PrintableText.of(folder)) "
          + (isThere ? "is no folder with results of Maelstrom" : "does not exist"))
    }
    func open(_ name: String) -> StoreFile? {
      names.contains(name) ? try? StoreFile("\(folder)/\(name)") : nil
    }
    let logFile = open("jepsen.log")
    log = logFile.map { RunLog($0) }
    verdict = open("results.edn").flatMap { file in
      let text = file.read(at: 0, count: file.byteCount)
      return try? MaelstromVerdict(text.bytes)
    }
    journal = NetJournal(folder: "\(folder)/net-journal")
    let historyFile = open("history.edn")
    isUnfinished = historyFile == nil
    source = (historyFile ?? logFile).map { HistorySource(file: $0, isLog: historyFile == nil) }
    index = HistoryIndex(source)
    workload = log?.workload ?? index.clues.workload
    hasBegun = !index.operations.isEmpty || !journal.calls.isEmpty
    guard hasBegun || !journal.setups.isEmpty || log?.crash != nil else {
      throw StoreError(
        description: "\(PrintableText.of(folder)) tells of no operation: the run was ended too soon"
      )
    }
    links = OperationLinks(&index, journal, concurrency: log?.concurrency)
    journal.clock = links.clock
    self.model = model ?? log?.models.first.flatMap { ConsistencyModel(rawValue: $0) }
  }

  /// What went wrong between the nodes and Maelstrom, whatever the verdict is; told before the anomalies.
  package var troubles: [Anomaly] { troubleFinder.anomalies() }

  private var troubleFinder: RunTroubles {
    // Without an operation, time counts from the first message.
    let start = hasBegun ? nil : journal.setups.first?.sentAt
    return RunTroubles(index: index, journal: journal, clock: start ?? links.clock, log: log)
  }

  var partitions: [StoredPartition] { index.partitions }

  /// The nodes whose stderr may tell what went wrong: those that ended, those that were heard no more, or all
  /// if the test broke and its log does not say why.
  package var nodesToHear: [String] {
    let troubled = (log?.ended ?? []).map(\.node) + troubleFinder.silentNodeNames
    if !troubled.isEmpty || verdict != nil { return Array(Set(troubled)).sorted() }
    return StoreFile.names(in: "\(folder)/node-logs").sorted().compactMap {
      $0.hasSuffix(".log") ? String($0.dropLast(4)) : nil
    }
  }

  /// What a node wrote last on stderr, or from where it began to tell of a crash.
  package func lastLines(of node: String, countMax: Int) -> [String] {
    guard let file = try? StoreFile("\(folder)/node-logs/\(node).log") else { return [] }
    let byteCount = min(file.byteCount, LastWords.byteCountMax)
    return LastWords.lines(
      of: file.read(at: file.byteCount - byteCount, count: byteCount), countMax: countMax)
  }

  /// How many operations the history has; of a run without one, how many requests there were.
  package var operationCount: Int {
    index.operations.isEmpty
      ? journal.calls.reduce(0) { $0 + $1.count } : index.operations.count
  }

  // MARK: Judging

  /// Judges the run by the checker of its workload.
  package func judge() -> Judgement {
    switch source == nil ? nil : workload {
    case .echo, nil: judge(StoredEchoes())
    case .uniqueIDs: judge(StoredIDs())
    case .broadcast: judge(StoredSet(.broadcast))
    case .growOnlySet: judge(StoredSet(.growOnlySet))
    case .growOnlyCounter, .counter: judge(StoredSums())
    case .linKV: judge(StoredRegisters())
    case .registers: judgeTransactions(.registers)
    case .lists: judgeTransactions(.lists)
    case .kafka: judge(StoredLogs())
    }
  }

  private func judgeTransactions(_ style: TransactionStyle) -> Judgement {
    isModelGuessed = model == nil
    let first = judge(StoredTransactions(style, promising: model ?? .strictSerializable))
    guard isModelGuessed, let verdict, verdict.workload != nil else { return first }
    // The guess is the strongest model under which we find nothing that Maelstrom has not found.
    for model in ConsistencyModel.allCases.reversed() {
      let next =
        model == .strictSerializable ? first : judge(StoredTransactions(style, promising: model))
      let faults = next.anomalies.filter { $0.consequence == .invalid }
      if faults.allSatisfy({ verdict.anomalies.contains($0.kind.rawValue) }) { return next }
    }
    return first
  }

  private func judge(_ history: any StoredHistory) -> Judgement {
    var filling = HistoryFilling(history, index, links, journal)
    unreadableCount = source?.forEachLine { line, bytes in filling.take(line, bytes) } ?? 0
    filling.finish()
    unreadableCount += filling.unreadableCount
    return filling.history.judge(journal, isCutShort: isUnfinished)
  }
}
