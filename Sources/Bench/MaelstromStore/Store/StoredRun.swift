import Explaining
import Checking
import Platform

// From a directory to a judgement:
//
//     net-journal/ ─▶ NetJournal ────────────┐
//     history.edn ──▶ HistoryIndex ─▶ OperationLinks ─▶ StoredHistory ─▶ a checker ─▶ Judgement
//       (or jepsen.log)   └─ first reading       └─ second reading
//     results.edn ──▶ MaelstromVerdict
//
// The history is read twice, since only all of it shows which messages belong to which operation.
// Only the data that the checkers need is kept, because the lists of broadcast's reads grow
// quadratically.

/// The reason why a stored run cannot be explained.
package struct StoreError: Error, CustomStringConvertible {
  package let description: String
}

/// The files that a run of Maelstrom has written.
package final class StoredRun {
  package let location: RunLocation
  /// `nil` if neither the log nor an operation shows it.
  package let workload: StoredWorkload?
  package let journal: NetJournal
  /// Whether the run was interrupted before its history was written, or is still in progress.
  package let isUnfinished: Bool
  /// Whether any request was sent after the setup of the nodes.
  package let hasBegun: Bool
  /// The consistency model under which transactions were judged, if it had to be guessed.
  private(set) var guessedModel: ConsistencyModel?

  private let files: RunFiles
  private let source: HistorySource?
  private let index: HistoryIndex
  private let parties: ProcessParties
  private let pollRecords: PollRecords
  /// The consistency model that was requested, if it is known.
  private let model: ConsistencyModel?
  /// The damage that the first reading found.
  private let indexDamage: HistoryDamage
  /// All damage to the history; complete after `judge()`.
  private(set) var damage: HistoryDamage

  var log: RunLog? { files.log }
  /// Maelstrom's verdict; `nil` if `results.edn` is missing or unreadable.
  var verdict: MaelstromVerdict? { files.verdict }
  var isVerdictUnreadable: Bool { files.isVerdictUnreadable }
  var partitions: [StoredPartition] { index.partitions }

  /// Reads a run.
  ///
  /// - Parameters:
  ///   - location: the run's directory or its only file.
  ///   - models: the consistency models to check, in place of those in the log.
  ///   - reportProgress: called at intervals while large files are read.
  /// - Throws: `StoreError` if the files contain nothing that can be explained.
  package init(
    _ location: RunLocation, models: ConsistencyModels? = nil,
    reportProgress: TextFile.ProgressHandler? = nil
  ) throws(StoreError) {
    let files: RunFiles = try RunFiles(location, reportProgress: reportProgress)
    let journal: NetJournal = NetJournal(
      folder: location == .directory(location.path) ? "\(location.path)/net-journal" : nil,
      reportProgress: reportProgress)
    let log: RunLog? = files.log
    var source: HistorySource? = files.history.map { HistorySource(file: $0, isLog: false) }
    var index: HistoryIndex = HistoryIndex(source)
    var damage: HistoryDamage = files.historyError.map { HistoryDamage($0) } ?? HistoryDamage()
    if let history: TextFile = files.history {
      let counts: [(file: String, count: Int)] = [
        ("results.edn", files.verdict?.operationCount ?? 0),
        ("jepsen.log", log?.operationCount ?? 0),
        ("net-journal", journal.operationCount),
      ]
      damage = HistoryDamage(index, path: history.path, otherCounts: counts)
    } else if files.historyError == nil, files.verdict != nil {
      damage = HistoryDamage(TextFileError(path: "history.edn", reason: "is missing"))
    }
    isUnfinished = files.history == nil && damage.isEmpty
    if let logFile: TextFile = files.logFile, let log,
      log.operationCount > index.operations.count + index.defects.ignoredCount
        || damage.hasGaps && log.operationCount > 0
    {
      source = HistorySource(file: logFile, isLog: true)
      index = HistoryIndex(source)
      if !isUnfinished { damage.noteUseOfLog() }
    }
    hasBegun = !index.operations.isEmpty || !journal.calls.isEmpty
    let hasProblem: Bool = log.map { $0.crash != nil || !$0.rejectedLines.isEmpty } ?? false
    guard hasBegun || hasProblem || !journal.setups.isEmpty else {
      let problems: [String] = damage.sentences + files.problems + journal.problems
      throw StoreError(
        description: problems.isEmpty
          ? "\(PrintableText.of(location.path)) has no operations: the run ended before its load began"
          : problems.joined(separator: " "))
    }
    let links: OperationLinks = OperationLinks(&index, journal, concurrency: log?.concurrency)
    journal.clock = hasBegun ? links.clock : journal.setups.map(\.sentAt).min() ?? 0
    self.location = location
    self.files = files
    self.journal = journal
    self.source = source
    self.index = index
    self.damage = damage
    indexDamage = damage
    workload = log?.workload ?? index.clues.workload
    parties = ProcessParties(index, links, journal, nodeCount: log?.nodes.count ?? 0)
    pollRecords = PollRecords(for: index, log: files.logFile)
    model = (models ?? ConsistencyModels(log?.models.joined(separator: ",") ?? ""))?.strongest
  }

  /// The problems between the nodes and Maelstrom, which are reported before the workload's anomalies.
  package var diagnostics: [Anomaly] { diagnosticsBuilder.anomalies() }

  private var diagnosticsBuilder: RunDiagnostics {
    RunDiagnostics(index: index, journal: journal, parties: parties, log: log)
  }

  /// Remarks on files that are missing or unreadable, other than the history.
  package var fileProblems: [String] {
    let problems: [String] = files.problems + journal.problems
    let others: [String] =
      problems.count > 3 ? ["\(problems.count - 3) more files cannot be read."] : []
    return problems.prefix(3) + others
  }

  /// The nodes whose stderr may show what went wrong.
  ///
  /// These are the nodes that exited or went silent, or all nodes if none did and Maelstrom has no verdict.
  package var nodesToHear: [String] {
    let troubled: [String] = (log?.ended ?? []).map(\.node) + diagnosticsBuilder.silentNodeNames
    if !troubled.isEmpty || verdict != nil { return Array(Set(troubled)).sorted() }
    return StoreFile.names(in: "\(location.path)/node-logs").sorted().compactMap {
      $0.hasSuffix(".log") ? String($0.dropLast(4)) : nil
    }
  }

  /// Returns the last lines of a node's stderr, or the first lines of its crash report.
  package func lastLines(of node: String, countMax: Int) -> [String] {
    guard !node.contains("/"),
      let file: StoreFile = try? StoreFile("\(location.path)/node-logs/\(node).log")
    else { return [] }
    let byteCount: Int = min(file.byteCount, StderrTail.byteCountMax)
    return StderrTail.lines(
      of: file.read(at: file.byteCount - byteCount, count: byteCount), countMax: countMax)
  }

  /// How many operations were read; without a history or a log, how many the journal has.
  package var operationCount: Int {
    source == nil ? journal.operationCount : index.operations.count
  }

  // MARK: Judging

  /// Judges the run with the checker of its workload.
  package func judge() -> Judgement {
    switch workload {
    case .echo: judge(StoredEchoes())
    case .uniqueIDs: judge(StoredIDs())
    case .broadcast: judge(StoredSet(.broadcast))
    case .growOnlySet: judge(StoredSet(.growOnlySet))
    // Without a successful read, the operations do not show whether they are of a set or a counter.
    case .growOnlyCounter, .counter, nil: judge(StoredSums())
    case .linKV: judge(StoredRegisters())
    case .registers: judgeTransactions(.registers)
    case .lists: judgeTransactions(.lists)
    case .kafka: judge(StoredLogs())
    }
  }

  /// Judges under the requested model, or else under the strongest model that finds nothing beyond
  /// what Maelstrom found.
  ///
  /// If there is no such model, the weakest is used.
  private func judgeTransactions(_ style: TransactionStyle) -> Judgement {
    if let model { return judge(StoredTransactions(style, promising: model)) }
    for model in ConsistencyModel.allCases.dropFirst().reversed() {
      let judgement: Judgement = judge(StoredTransactions(style, promising: model))
      let isConsistent: Bool = judgement.anomalies.allSatisfy {
        $0.consequence != .invalid || verdict?.anomalies.contains($0.kind.rawValue) ?? false
      }
      guessedModel = model
      if isConsistent { return judgement }
    }
    guessedModel = .readUncommitted
    return judge(StoredTransactions(style, promising: .readUncommitted))
  }

  private func judge(_ history: any StoredHistory) -> Judgement {
    var filling: HistoryImporter = HistoryImporter(history, index, journal, parties, pollRecords)
    source?.forEachLine { line, bytes in filling.take(line, bytes) }
    filling.finish()
    damage = indexDamage
    damage.noteUnreadableValues(
      count: filling.unreadableCount, pollWithoutRecordsCount: filling.pollWithoutRecordsCount)
    return filling.history.judge(journal, isCutShort: isUnfinished || !indexDamage.isEmpty)
  }
}
