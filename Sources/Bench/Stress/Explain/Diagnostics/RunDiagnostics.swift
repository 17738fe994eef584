import MKChecking
import MKCluster
import MKDriving
import MKExplaining
import MKMaelstromStore
import MKPlatform

// An invalid run often has a cause that no rule of the workload names, and that beginners miss: a node
// exited, Maelstrom stopped reading its output, or it replied with errors. These problems are reported
// first.

/// Finds what went wrong between the nodes and Maelstrom.
struct RunDiagnostics {
  typealias Call = NetJournal.Call
  typealias Downtime = Downtimes.Downtime

  /// One occurrence of a problem.
  struct Example {
    let summary: String
    var lines: [ExplainedLine] = []
    /// The cause, if the run shows it.
    var cause: String?
  }

  /// How many examples of each kind are reported.
  static let exampleCount: Int = 3
  /// A node that is silent for less than this may only have had nothing to send.
  static let silenceMin: Int64 = 1_000_000_000
  /// A running node is expected to answer within this time, which is the shortest timeout of any workload.
  static let answerNanoseconds: Int64 = 1_000_000_000

  let operations: StoredOperations
  let downtimes: Downtimes
  let log: RunLog?
  /// `nil` if neither the log nor the history shows it.
  let workload: WorkloadName?
  var index: HistoryIndex { operations.index }
  var journal: NetJournal { operations.journal }

  /// Returns the problems, the most fundamental first.
  func anomalies() -> [Anomaly] {
    let silent: [Silence] = silences()
    let explainedNodes: Set<NameNumber> = Set(silent.map(\.node) + exitedNodes)
    let silence: [Anomaly] = anomaly(
      .nodeSilent, count: silent.count, silent.prefix(Self.exampleCount).map(describeSilence))
    return exitAnomalies() + silence + notStarted(explainedNodes: explainedNodes)
      + failedRequests(besides: silent)
  }

  /// Returns one anomaly, or none if there are no examples.
  ///
  /// The anomaly lists the causes of the examples that are shown. If one has no cause, it lists the usual
  /// causes of its kind.
  func anomaly(_ kind: StoreAnomaly, count: Int? = nil, _ examples: [Example]) -> [Anomaly] {
    guard !examples.isEmpty else { return [] }
    let shown: ArraySlice<Example> = examples.prefix(Self.exampleCount)
    var anomaly: Anomaly = Anomaly(
      kind: kind, count: count ?? examples.count,
      explanations: shown.map { Explanation(summary: $0.summary, lines: $0.lines) })
    if !index.nemesisLines.contains(where: { $0.line.name == .startPartition }) {
      anomaly.circumstances.remove(.lostMessages)
    }
    anomaly.knownCause = Self.text(ofCauses: shown.map { $0.cause ?? anomaly.cause })
    return [anomaly]
  }

  /// Gives each cause once, with the numbers of its examples unless all have the same cause.
  private static func text(ofCauses causes: [String]) -> String {
    let distinct: [String] = causes.distinct
    if distinct.count == 1 { return distinct[0] }
    return distinct.map { cause in
      let numbers: [String] = causes.indices.filter { causes[$0] == cause }.map { "\($0 + 1)" }
      let noun: String = numbers.count == 1 ? "Example" : "Examples"
      return "\(noun) \(numbers.joined(separator: " and ")): \(cause)"
    }.joined(separator: " ")
  }

  /// Returns the kill or pause that left a node no time to answer a request, whose time is that of the history.
  ///
  /// A fault that begins later must not hide that the node did not answer while it was running.
  func downtime(of node: NameNumber, forRequestAt time: Int64) -> Downtime? {
    downtimes.first(of: journal.names.text(of: node), during: time...time + Self.answerNanoseconds)
  }

  func number(of node: String) -> NameNumber { journal.names.number(of: Array(node.utf8)) }

  // MARK: Nodes that exited

  var exitedNodes: [NameNumber] { (log?.exits ?? []).map { number(of: $0.node) } }

  private func exitAnomalies() -> [Anomaly] {
    let examples: [Example] = (log?.exits ?? []).map { node, status in
      Example(
        summary: "\(PrintableText.of(node)) exited\(status.map { " with status \($0)" } ?? "").",
        lines: lastLines(of: number(of: node)), cause: status.map(Self.cause))
    }
    return anomaly(.nodeExited, examples)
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

  // MARK: Lines

  /// Returns the last message of a node, if the journal shows which that is.
  private func lastLines(of node: NameNumber) -> [ExplainedLine] {
    guard journal.isComplete, let (time, position) = journal.lastSent[node] else { return [] }
    let note: String = "the last message of \(journal.names.text(of: node))"
    return sentLine(position, at: time, note).map { [$0] } ?? []
  }

  func request(_ call: Call, _ note: String = "") -> ExplainedLine {
    ExplainedLine(
      journal.line(at: call.request), .request, time: call.sentAt - journal.clock,
      client: call.client, node: Int(journal.nodeNumber(call.node)), note: note)
  }

  func reply(_ call: Call, _ note: String = "", marking member: String = "code") -> ExplainedLine {
    ExplainedLine(
      call.reply.flatMap(journal.line), .reply,
      time: (call.receivedAt ?? call.answeredAt ?? 0) - journal.clock, client: call.client,
      node: Int(journal.nodeNumber(call.node)), note: note, marking: member)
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
