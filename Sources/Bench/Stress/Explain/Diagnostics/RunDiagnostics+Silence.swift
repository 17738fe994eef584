import MKChecking
import MKExplaining
import MKMaelstromStore
import MKPlatform

// Maelstrom reads each process of a node anew. A rejected line therefore silences a node only until its next
// restart, and a node can go silent several times:
//
//     ── last message ── rejected line ── kill ── restart ── … ── last message ── end of the run
//        └───────────────── silence ──────────────┘               └───── silence ─────┘
//
// Without a rejected line, only a silence that lasts to the end of the run is reported.

extension RunDiagnostics {
  /// A period in which Maelstrom received nothing from a node.
  struct Silence {
    let node: NameNumber
    /// The times in the history of the requests whose timeouts are not reported separately.
    ///
    /// For the first silence of a node, they begin with the run. For a later one, they include the requests that
    /// may have been in flight at its beginning.
    let requestTimes: Range<Int64>
    /// When a restart ended the period; `nil` if it lasted to the end of the run.
    fileprivate let restartTime: Int64?
    /// The message with which the period begins, if the journal shows it.
    fileprivate let lastMessage: NetJournal.SentMessage?
    /// The requests of the period.
    fileprivate let unanswered: [Call]
    /// The node's last line, if Maelstrom rejected that.
    fileprivate let rejectedLine: RejectedLine?
  }

  var silentNodeNames: [String] { silences().map { journal.names.text(of: $0.node) } }

  /// Returns the first silence of each node, and then the later ones in the order of time.
  func silences() -> [Silence] {
    // In an incomplete journal, the replies may merely be missing.
    let unanswered: [NameNumber: [Call]] = Dictionary(
      grouping: journal.isComplete ? journal.unansweredCalls : [], by: \.node)
    let rejectedLines: [NameNumber: [RejectedLine]] = Dictionary(grouping: log?.rejectedLines ?? [])
    {
      number(of: $0.node)
    }
    return Set(unanswered.keys).union(rejectedLines.keys)
      .flatMap { silences(of: $0, rejectedLines[$0] ?? [], unanswered[$0] ?? []) }
      .sorted { ($0.requestTimes.lowerBound, $0.node) < ($1.requestTimes.lowerBound, $1.node) }
  }

  private func silences(of node: NameNumber, _ rejectedLines: [RejectedLine], _ unanswered: [Call])
    -> [Silence]
  {
    var silences: [Silence] = []
    for line in rejectedLines {
      silences.append(silence(of: node, causedBy: line, after: silences.last, unanswered))
      if silences.last?.restartTime == nil { return silences }
    }
    let last: Silence = silence(of: node, causedBy: nil, after: silences.last, unanswered)
    let whileRunning: [Call] = last.unanswered.filter {
      downtime(of: node, forRequestAt: $0.sentAt - journal.clock) == nil
    }
    let length: Int64 = (whileRunning.last?.sentAt ?? 0) - (whileRunning.first?.sentAt ?? 0)
    return length >= Self.silenceMin && !exitedNodes.contains(node) ? silences + [last] : silences
  }

  /// Returns the period around a rejected line or, without one, the period after the node's last message.
  private func silence(
    of node: NameNumber, causedBy line: RejectedLine?, after previous: Silence?,
    _ unanswered: [Call]
  ) -> Silence {
    let nextKill: Downtime? = line.flatMap(kill(after:))
    let end: Int64 = nextKill?.earliestEnd ?? .max
    let lastMessage: NetJournal.SentMessage? = lastMessage(of: node, before: nextKill?.earliestEnd)
    let restart: Int64 =
      line.flatMap(kill(before:))?.earliestEnd ?? previous?.requestTimes.upperBound ?? .min
    let lastTime: Int64? = lastMessage.map { $0.time - journal.clock }
    let period: Range<Int64> = max(restart, lastTime ?? .min)..<end
    let earliestInFlight: Int64 = max(restart, lastTime.map { $0 - Self.answerNanoseconds } ?? .min)
    return Silence(
      node: node, requestTimes: (previous == nil ? .min : earliestInFlight)..<end,
      restartTime: nextKill?.end,
      lastMessage: lastMessage,
      unanswered: unanswered.filter { period.contains($0.sentAt - journal.clock) }
        .sorted(on: \.sentAt),
      rejectedLine: line)
  }

  /// Returns a node's last message before a time of the history, or of the whole run, if the journal shows it.
  private func lastMessage(of node: NameNumber, before time: Int64?) -> NetJournal.SentMessage? {
    guard journal.isComplete else { return nil }
    guard let time else { return journal.lastSent[node] }
    return journal.lastMessage(of: node, before: time + journal.clock)
  }

  /// Returns the kill that preceded the process that wrote a line.
  func kill(before line: RejectedLine) -> Downtime? {
    downtimes.kill(of: line.node, afterRestarts: line.restartCount - 1)
  }

  /// Returns the kill that ended the process that wrote a line.
  private func kill(after line: RejectedLine) -> Downtime? {
    downtimes.kill(of: line.node, afterRestarts: line.restartCount)
  }

  // MARK: Descriptions

  func describeSilence(_ silence: Silence) -> Example {
    let name: String = journal.names.text(of: silence.node)
    var sentences: [String] = []
    var lines: [ExplainedLine] = []
    var cause: String = causeOfStall
    var lateCall: Call?
    if let log, let line: RejectedLine = silence.rejectedLine {
      let diagnosis: RejectedLine.Diagnosis = line.diagnosis(log, journal, workload)
      sentences.append(diagnosis.text)
      if let kill: Downtime = kill(delaying: line, diagnosis) { sentences.append("\(kill.text).") }
      lateCall = diagnosis.lateCall
      if let lateCall { lines.append(request(lateCall, "not answered in time")) }
      cause = self.cause(of: line, diagnosis)
    }
    if journal.isComplete {
      sentences.append(describeMessages(of: silence))
      lines += self.lines(of: silence, besides: lateCall)
    }
    if let time: Int64 = silence.restartTime {
      sentences.append(
        "Maelstrom read \(name) again after its restart at \(ExplainedLine.seconds(time)) s.")
    }
    return Example(
      summary: sentences.joined(separator: " "), lines: lines.sorted(on: \.time), cause: cause)
  }

  private func describeMessages(of silence: Silence) -> String {
    let name: String = journal.names.text(of: silence.node)
    let last: String =
      silence.lastMessage.map {
        "Maelstrom received \(name)'s last message "
          + ($0.time < journal.clock
            ? "before the load began" : "at \(ExplainedLine.seconds($0.time - journal.clock)) s")
      } ?? "Maelstrom received no message from \(name)"
    let requests: String = Quantity.counted(silence.unanswered.count, "request")
    return last
      + (silence.unanswered.isEmpty ? "." : ", and \(requests) went unanswered after that.")
  }

  /// Returns the node's last message, and the first request that it did not answer, unless that is already quoted.
  private func lines(of silence: Silence, besides quoted: Call?) -> [ExplainedLine] {
    let limit: String = silence.restartTime == nil ? "" : " before the restart"
    let last: ExplainedLine? = silence.lastMessage.flatMap {
      sentLine(
        $0.line, at: $0.time, "the last message of \(journal.names.text(of: silence.node))\(limit)")
    }
    let note: String =
      silence.unanswered.count == 1 ? "no answer" : "no answer, nor to later requests\(limit)"
    let first: ExplainedLine? = silence.unanswered.first.flatMap {
      $0.request == quoted?.request ? nil : request($0, note)
    }
    return [last, first].compactMap(\.self)
  }

  private var causeOfStall: String {
    "Possibly the node is in a deadlock, or waits for a message that never comes; or "
      + "its handler fails or is missing; or it does not flush stdout."
      + (log == nil ? " Or Maelstrom rejected one of its lines, which jepsen.log would show." : "")
      + (exitedNodes.isEmpty
        ? "" : " Or it exited too: Maelstrom reports only one node that exited.")
  }
}
