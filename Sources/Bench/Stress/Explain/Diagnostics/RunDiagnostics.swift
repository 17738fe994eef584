import Checking
import Explaining
import MaelstromStore
import Platform

// An invalid run often has a cause that no rule of the workload names, and that beginners miss: a node
// exited, Maelstrom stopped reading its output, or it replied with errors. These problems are reported
// first.

/// Finds what went wrong between the nodes and Maelstrom.
struct RunDiagnostics {
  typealias Call = NetJournal.Call

  /// How many examples of each kind are reported.
  static let exampleCount: Int = 3
  /// A node that is silent for less than this may only have had nothing to send.
  static let silenceMin: Int64 = 1_000_000_000

  let index: HistoryIndex
  let journal: NetJournal
  let parties: ProcessParties
  let log: RunLog?

  /// Returns the problems, the most fundamental first.
  func anomalies() -> [Anomaly] {
    let silent: [Silence] = silentNodes()
    let explainedNodes: Set<NameNumber> = Set(silent.map(\.node) + exitedNodes)
    let silence: [Anomaly] = anomaly(
      .nodeSilent, count: silent.count, silent.prefix(Self.exampleCount).map(describeSilence))
    return exitAnomalies() + silence + notStarted(explainedNodes: explainedNodes)
      + failedRequests(explainedNodes: explainedNodes)
  }

  /// Returns one anomaly, or none if there are no examples.
  ///
  /// The anomaly lists the causes of the examples that are shown. If one has no cause, it lists the usual
  /// causes of its kind.
  func anomaly(
    _ kind: StoreAnomaly, count: Int? = nil,
    _ examples: [(explanation: Explanation, cause: String?)]
  ) -> [Anomaly] {
    guard !examples.isEmpty else { return [] }
    let shown: ArraySlice<(explanation: Explanation, cause: String?)> = examples.prefix(
      Self.exampleCount)
    var anomaly: Anomaly = Anomaly(
      kind: kind, count: count ?? examples.count, explanations: shown.map(\.explanation))
    if !index.nemesisLines.contains(where: { $0.line.name == .startPartition }) {
      anomaly.circumstances.remove(.lostMessages)
    }
    let causes: [String] = shown.map { $0.cause ?? anomaly.cause }
    anomaly.shownCause =
      Set(causes).count == 1
      ? causes[0] : causes.enumerated().map { "(\($0 + 1)) \($1)" }.joined(separator: " ")
    return [anomaly]
  }

  // MARK: Nodes that exited

  private var exitedNodes: [NameNumber] { (log?.exits ?? []).map { number(of: $0.node) } }

  private func exitAnomalies() -> [Anomaly] {
    anomaly(
      .nodeExited,
      (log?.exits ?? []).map { node, status in
        let summary: String =
          "\(PrintableText.of(node)) exited\(status.map { " with status \($0)" } ?? "")."
        let lines: [ExplainedLine] = lastLine(of: number(of: node)).map { [$0] } ?? []
        return (Explanation(summary: summary, lines: lines), status.map(Self.cause))
      })
  }

  private static func cause(ofExitStatus status: Int) -> String {
    switch status {
    case 0: "The program returned from main. It must read stdin until Maelstrom ends it."
    case 126: "Status 126 usually means that a script could not execute its program."
    case 127:
      "Status 127 usually means that a script's interpreter or program was not found. Maelstrom "
        + "starts nodes in a temporary directory, so relative paths do not work."
    case 129...159: "The status usually means that signal \(status - 128) ended the process."
    default: "The program exited with an error, such as an uncaught exception; see its stderr."
    }
  }

  // MARK: Nodes that went silent

  /// A node from which Maelstrom received nothing more.
  private struct Silence {
    let node: NameNumber
    /// The requests that it received since.
    let unanswered: [Call]
    /// Its last line, if Maelstrom rejected that.
    let rejectedLine: RejectedLine?
  }

  var silentNodeNames: [String] { silentNodes().map { journal.names.text(of: $0.node) } }

  func number(of node: String) -> NameNumber { journal.names.number(of: Array(node.utf8)) }

  private func silentNodes() -> [Silence] {
    var later: [NameNumber: [Call]] = [:]
    for call in journal.unansweredCalls
    where call.sentAt > journal.lastSent[call.node]?.time ?? .min {
      later[call.node, default: []].append(call)
    }
    let rejectedLines: [RejectedLine] = log?.rejectedLines ?? []
    let suspects: Set<NameNumber> = Set(later.keys).union(rejectedLines.map { number(of: $0.node) })
    let ended: [NameNumber] = exitedNodes
    return suspects.sorted().compactMap { node in
      let rejectedLine: RejectedLine? = rejectedLines.first { number(of: $0.node) == node }
      // In an incomplete journal, the node's later messages may be missing.
      let unanswered: [Call] = journal.isComplete ? (later[node] ?? []).sorted(on: \.sentAt) : []
      let start: Int64 = unanswered.first?.sentAt ?? 0
      let isSilent: Bool = (unanswered.last?.sentAt ?? 0) - start >= Self.silenceMin
      guard rejectedLine != nil || isSilent && !ended.contains(node) else { return nil }
      return Silence(node: node, unanswered: unanswered, rejectedLine: rejectedLine)
    }
  }

  private func describeSilence(_ silence: Silence) -> (explanation: Explanation, cause: String?) {
    let name: String = journal.names.text(of: silence.node)
    let diagnosis: RejectedLine.Diagnosis? = log.flatMap {
      silence.rejectedLine?.diagnosis($0, journal)
    }
    var sentences: [String] = diagnosis.map { [$0.text] } ?? []
    var lines: [ExplainedLine] =
      diagnosis?.lateCall.map { [request($0, "not answered in time")] } ?? []
    if journal.isComplete {
      let count: Int = silence.unanswered.count
      let last: String =
        journal.lastSent[silence.node].map {
          "Maelstrom received \(name)'s last message at \(seconds($0.time)) s"
        } ?? "Maelstrom received no message from \(name)"
      let requests: String = Quantity.counted(count, "request")
      sentences.append(last + (count == 0 ? "." : ", and \(requests) went unanswered after that."))
      if let line: ExplainedLine = lastLine(of: silence.node) { lines.append(line) }
      if let first: Call = silence.unanswered.first {
        lines.append(request(first, count == 1 ? "no answer" : "no answer, nor to later requests"))
      }
    }
    // The log would have a warning if Maelstrom had rejected a line.
    let stall: String =
      "The node is blocked, for example by a deadlock or by waiting for a message that never comes; or "
      + "it has no handler for these requests; or it does not flush stdout."
      + (exitedNodes.isEmpty
        ? "" : " Or it exited too: Maelstrom reports only one node that exited.")
    return (
      Explanation(summary: sentences.joined(separator: " "), lines: lines.sorted(on: \.time)),
      diagnosis?.cause ?? (log == nil ? nil : stall)
    )
  }

  private func lastLine(of node: NameNumber) -> ExplainedLine? {
    guard journal.isComplete, let last: (time: Int64, line: Int64) = journal.lastSent[node] else {
      return nil
    }
    return sentLine(last.line, at: last.time, "the last message of \(journal.names.text(of: node))")
  }

  // MARK: Lines

  func seconds(_ time: Int64) -> String { ExplainedLine.seconds(time - journal.clock) }

  func request(_ call: Call, _ note: String) -> ExplainedLine {
    line(call.request, call, .request, at: call.sentAt, note)
  }

  func reply(_ call: Call, _ note: String) -> ExplainedLine {
    line(
      call.reply, call, .reply, at: call.receivedAt ?? call.answeredAt ?? 0, note)
  }

  func line(
    _ position: Int64?, _ call: Call, _ direction: ExplainedLine.Direction, at time: Int64,
    _ note: String, marking member: String = "code"
  ) -> ExplainedLine {
    var line = ExplainedLine(
      time: time - journal.clock, client: call.client, direction: direction, text: "", note: note)
    line.node = Int(journal.nodeNumber(call.node))
    if let bytes = position.flatMap(journal.line) {
      let location = LineLocation.reply(.member(member))
      line.show(bytes, around: direction == .reply ? location.find(in: bytes) : nil)
    }
    return line
  }

  /// Returns the explanation line for any message that a node sent.
  func sentLine(
    _ position: Int64, at time: Int64, _ note: String, marking path: [JSONStep] = []
  ) -> ExplainedLine? {
    guard let bytes = journal.line(at: position), let event = journal.event(at: position) else {
      return nil
    }
    let route = ExplainedLine.Route(
      source: journal.names.text(of: event.source),
      destination: journal.names.text(of: event.destination), end: time - journal.clock,
      isLost: false)
    var line = ExplainedLine(route, time: time - journal.clock, note: note)
    line.show(bytes, around: path.isEmpty ? nil : JSONStep.find(path, in: bytes))
    return line
  }
}
