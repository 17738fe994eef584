import Checking
import Platform

// An invalid run often has a cause that no rule of the workload names, and that beginners miss: a
// node ended, Maelstrom stopped reading it, or it answered with errors. These troubles are reported
// first.

/// Finds what went wrong between the nodes and Maelstrom.
struct RunTroubles {
  /// How many of each kind are reported.
  private static let keptCount = 3
  /// How many replies are read to learn which errors there were.
  private static let readCountMax = 20_000
  /// A node that says nothing for less than this may only have had nothing to say.
  private static let silenceMin: Int64 = 1_000_000_000

  let index: HistoryIndex
  let journal: NetJournal
  let clock: Int64
  let log: RunLog?

  private typealias Call = NetJournal.Call

  /// What was found, the most telling first.
  func anomalies() -> [Anomaly] {
    let silent = silentNodes()
    let nodes = Set(silent.map(\.node))
    let notHeard = anomaly(
      .nodeNotHeard, silent.map(tellSilence), cause: silent.first?.complaint?.cause)
    return nodesEnded() + notHeard + notStarted(silentNodes: nodes)
      + repliesAndErrors(silentNodes: nodes)
  }

  /// One anomaly, or none if there is nothing to explain.
  private func anomaly(
    _ kind: StoreAnomaly, count: Int? = nil, _ explanations: [Explanation], cause: String? = nil
  ) -> [Anomaly] {
    var anomaly = Anomaly(
      kind: kind, count: count ?? explanations.count,
      explanations: Array(explanations.prefix(Self.keptCount)))
    anomaly.shownCause = cause
    return explanations.isEmpty ? [] : [anomaly]
  }

  // MARK: Nodes

  private func nodesEnded() -> [Anomaly] {
    anomaly(
      .nodeEnded,
      (log?.ended ?? []).map { node, status in
        let name = PrintableText.of(node)
        return Explanation(
          summary: "\(name) ended by itself\(status.map { ", with exit status \($0)" } ?? "").",
          lines: lastLine(of: node).map { [$0] } ?? [])
      })
  }

  /// A node that was heard no more.
  private struct Silence {
    let node: NameNumber
    /// What it was asked since.
    let unanswered: [Call]
    /// What Maelstrom says of its last line.
    let complaint: StdoutComplaint?
  }

  /// The nodes that were heard no more, though they were asked or went on.
  var silentNodeNames: [String] { silentNodes().map { journal.names.text(of: $0.node) } }

  private var endedNodes: [NameNumber] { (log?.ended ?? []).map { number(of: $0.node) } }

  private func number(of node: String) -> NameNumber { journal.names.number(of: Array(node.utf8)) }

  private func silentNodes() -> [Silence] {
    var later: [NameNumber: [Call]] = [:]
    for call in [journal.setups, Array(journal.calls.joined())].joined()
    where call.answeredAt == nil {
      if call.sentAt > journal.lastSaid[call.node]?.time ?? .min {
        later[call.node, default: []].append(call)
      }
    }
    let complaints = log?.complaints ?? []
    let ended = endedNodes
    let suspects = Set(later.keys).union(complaints.map { number(of: $0.node) })
    return suspects.sorted(on: \.self).compactMap { node in
      let complaint = complaints.first { number(of: $0.node) == node }
      let unanswered = (later[node] ?? []).sorted(on: \.sentAt)
      let lastSaid = journal.lastSaid[node]?.time ?? unanswered.first?.sentAt ?? 0
      let silence = (unanswered.last?.sentAt ?? lastSaid) - lastSaid
      // If the journal is torn, what the node said last may be missing.
      guard complaint != nil || silence >= Self.silenceMin && !journal.isTorn,
        !ended.contains(node)
      else { return nil }
      return Silence(node: node, unanswered: unanswered, complaint: complaint)
    }
  }

  private func tellSilence(_ silence: Silence) -> Explanation {
    let name = journal.names.text(of: silence.node)
    let count = silence.unanswered.count
    let lastSaid = journal.lastSaid[silence.node]
    var summary = silence.complaint.map { "\($0.text) " } ?? ""
    summary +=
      lastSaid.map { "Maelstrom heard \(name) for the last time at \(seconds($0.time)) s" }
      ?? "Maelstrom never heard \(name)"
    summary +=
      count == 0 ? "." : ", and asked it \(count == 1 ? "once" : "\(count) times") after that."
    var lines: [ExplainedLine] = []
    if silence.complaint?.isLate ?? true,
      let late = requestGivenUp(by: silence.node, before: lastSaid?.time)
    {
      lines.append(
        request(late, "not answered in time: an answer that came later would go to nobody"))
    }
    if let last = lastLine(of: name) { lines.append(last) }
    if let first = silence.unanswered.first {
      lines.append(request(first, count == 1 ? "no answer" : "no answer, nor to what follows"))
    }
    return Explanation(summary: summary, lines: lines.sorted(on: \.time))
  }

  /// The latest request that a node left open, of a client that had gone when the node was last heard.
  private func requestGivenUp(by node: NameNumber, before time: Int64?) -> Call? {
    guard let time else { return nil }
    return journal.calls.lazy.joined().filter {
      $0.node == node && $0.answeredAt == nil && $0.sentAt < time
    }.max { $0.sentAt < $1.sentAt }
  }

  private func lastLine(of node: String) -> ExplainedLine? {
    guard let last = journal.lastSaid.first(where: { journal.names.text(of: $0.key) == node })
    else { return nil }
    return said(last.value.line, at: last.value.time, "the last that was heard of \(node)")
  }

  // MARK: The start

  /// If the load never began, the nodes that did not answer `init` or `topology` properly.
  private func notStarted(silentNodes: Set<NameNumber>) -> [Anomaly] {
    guard journal.calls.isEmpty else { return [] }
    let ended = endedNodes
    let told = journal.setups.filter {
      !silentNodes.contains($0.node) && !ended.contains($0.node)
    }.compactMap(tellSetup)
    if told.isEmpty, silentNodes.isEmpty, ended.isEmpty, let crash = log?.crash {
      let explanation = Explanation(summary: "Maelstrom says: \(crash)", lines: [])
      return anomaly(.notStarted, [explanation], cause: "See what Maelstrom says.")
    }
    return anomaly(.notStarted, told.map(\.explanation), cause: told.first?.cause)
  }

  /// Describes what came instead of an `init_ok` or a `topology_ok`; `nil` if it came.
  private func tellSetup(_ call: Call) -> (explanation: Explanation, cause: String?)? {
    let name = journal.names.text(of: call.node)
    let type = journal.names.text(of: call.type)
    if call.answeredAt != nil {
      guard let bytes = journal.line(at: call.reply) else { return nil }
      let refusal = RefusedReply(bytes.bytes)
      let found = refusal.value("type") ?? "missing"
      if found == "\"\(type)_ok\"" { return nil }
      let reason =
        call.isError ? refusal.error : "type is \(found) and must be \"\(type)_ok\""
      let reply = line(call.reply, call, .reply, at: call.answeredAt ?? 0, "", marking: "type")
      return (
        Explanation(
          summary: "\(name) answered \(type) with something else: \(reason).",
          lines: [request(call, ""), reply]),
        call.isError
          ? "See the text of the error." : "The type of a reply is that of its request and _ok."
      )
    }
    if let reply = misdirectedReply(to: call) {
      return (
        Explanation(
          summary: "\(name) did not answer \(type): \(reply.reason).",
          lines: [request(call, ""), reply.line]), reply.cause
      )
    }
    let hasSpoken = journal.lastSaid[call.node] != nil
    return (
      Explanation(
        summary: "\(name) did not answer \(type)"
          + (hasSpoken ? "." : ", and nothing came from its stdout."),
        lines: [request(call, "no answer")]), nil
    )
  }

  /// What was meant as the answer to a request, and is none.
  private struct MisdirectedReply {
    let line: ExplainedLine
    let reason: String
    let cause: String
  }

  /// What a node said that seems to be meant as the answer to a request, and why it is none.
  private func misdirectedReply(to call: Call) -> MisdirectedReply? {
    let times = call.sentAt...call.sentAt + Self.patience
    let stray = journal.strays.first {
      $0.node == call.node && times.contains($0.sentAt)
        && ($0.client == call.client || $0.request == call.number)
    }
    if let stray, stray.client == call.client {
      let reason = journal.line(at: stray.line).flatMap {
        RefusedReply($0.bytes).reason(answering: Int(call.number))
      }
      guard let reason else { return nil }
      return said(stray.line, at: stray.sentAt, "", marking: Self.inReplyTo).map {
        MisdirectedReply(
          line: $0, reason: reason,
          cause: "A reply has the msg_id of its request as in_reply_to, as the number that it is.")
      }
    }
    let toItself = journal.messages.first {
      $0.source == call.node && $0.destination == call.node && times.contains($0.sentAt)
    }
    let other = stray.map { ($0.line, $0.sentAt) } ?? toItself.map { ($0.line, $0.sentAt) }
    guard let other, let bytes = journal.line(at: other.0),
      RefusedReply(bytes.bytes).reason(answering: Int(call.number)) == nil,
      let line = said(other.0, at: other.1, "", marking: [.member("dest")]), let route = line.route
    else { return nil }
    return MisdirectedReply(
      line: line, reason: "dest is \(route.destination) and must be c\(call.client)",
      cause: "A reply goes to the src of its request.")
  }

  /// How long Maelstrom waits for an answer at most.
  private static let patience: Int64 = 10_000_000_000
  private static let inReplyTo: [JSONStep] = [.member("body"), .member("in_reply_to")]

  // MARK: Replies

  /// A request that did not get its expected reply.
  private struct Failure {
    let call: Call
    /// What Maelstrom found wrong with the form of the reply.
    var reason: String?
    /// Whether the reply came in time.
    let isHeard: Bool
  }

  private func failures() -> [Failure] {
    if index.operations.isEmpty {
      // There is no history: what has no answer yet may still be on its way.
      return journal.calls.lazy.joined().filter {
        $0.isError || $0.answeredAt == nil && journal.end - $0.sentAt > Self.silenceMin
      }.map { Failure(call: $0, isHeard: $0.answeredAt != nil) }
    }
    return index.operations.enumerated().compactMap { number, operation in
      guard operation.outcome != .ok, operation.outcome != nil, !operation.calls.isEmpty else {
        return nil
      }
      // What came last decided how the operation ended.
      let call = journal.calls[operation.worker][operation.calls.upperBound - 1]
      let isHeard = call.receivedAt.map { $0 - clock <= operation.completed } ?? false
      return Failure(call: call, reason: index.reasons[number], isHeard: isHeard)
    }
  }

  private struct Group {
    var count = 0
    var types: Set<String> = []
    let text: String
    let first: Call
  }

  private func repliesAndErrors(silentNodes: Set<NameNumber>) -> [Anomaly] {
    let failures = failures()
    let unanswered = failures.filter { !$0.isHeard && !silentNodes.contains($0.call.node) }
    let malformed = failures.filter { $0.isHeard && !$0.call.isError }
    var errors: [String: Group] = [:]
    for failure in failures.lazy.filter({ $0.isHeard && $0.call.isError })
      .prefix(Self.readCountMax)
    {
      let call = failure.call
      guard let line = journal.line(at: call.reply), let error = ErrorReply(line),
        !error.isUsual(for: journal.names.text(of: call.type))
      else { continue }
      errors[error.text, default: Group(text: error.text, first: call)].count += 1
      errors[error.text]?.types.insert(journal.names.text(of: call.type))
    }
    var found = anomaly(
      .malformedReply, count: malformed.count,
      malformed.prefix(Self.keptCount).map { tellMalformed($0.call, $0.reason) })
    found += anomaly(
      .unanswered, count: unanswered.count,
      unanswered.prefix(Self.keptCount).map { tellUnanswered($0.call) },
      cause: unanswered.first.flatMap { misdirectedReply(to: $0.call)?.cause })
    let groups = errors.keys.sorted().compactMap { errors[$0] }.sorted { -$0.count }
    return found
      + anomaly(.errorReply, count: groups.reduce(0) { $0 + $1.count }, groups.map(tellError))
  }

  private func tellMalformed(_ call: Call, _ reason: String?) -> Explanation {
    let name = journal.names.text(of: call.node)
    return Explanation(
      summary: "\(name) answered c\(call.client) in a form that Maelstrom does not take"
        + (reason.map { ": \($0)." } ?? "."),
      lines: [request(call, ""), reply(call, "this is taken for no answer")])
  }

  private func tellUnanswered(_ call: Call) -> Explanation {
    let name = journal.names.text(of: call.node)
    let type = journal.names.text(of: call.type)
    let late = call.receivedAt ?? call.answeredAt
    if late == nil, let reply = misdirectedReply(to: call) {
      return Explanation(
        summary: "\(name) did not answer the \(type) of c\(call.client): \(reply.reason).",
        lines: [request(call, ""), reply.line])
    }
    var lines = [request(call, late == nil ? "no answer" : "no answer in time")]
    if late != nil { lines.append(reply(call, "too late")) }
    return Explanation(
      summary: "\(name) did not answer the \(type) of c\(call.client)"
        + "\(late == nil ? "" : " in time").",
      lines: lines)
  }

  private func tellError(_ group: Group) -> Explanation {
    let times = group.count == 1 ? "once" : "\(group.count) times"
    return Explanation(
      summary:
        "\(group.text): \(times), in answer to \(group.types.sorted().joined(separator: ", ")).",
      lines: [request(group.first, ""), reply(group.first, "the first of them")])
  }

  // MARK: Lines

  private func seconds(_ time: Int64) -> String { ExplainedLine.seconds(time - clock) }

  private func request(_ call: Call, _ note: String) -> ExplainedLine {
    line(call.request, call, .request, at: call.sentAt, note)
  }

  private func reply(_ call: Call, _ note: String) -> ExplainedLine {
    line(
      call.reply, call, .reply, at: call.receivedAt ?? call.answeredAt ?? 0, note)
  }

  private func line(
    _ place: Int64, _ call: Call, _ direction: ExplainedLine.Direction, at time: Int64,
    _ note: String, marking member: String = "code"
  ) -> ExplainedLine {
    var line = ExplainedLine(
      time: time - clock, client: call.client, direction: direction, text: "", note: note)
    line.node = Int(journal.nodeNumber(call.node))
    if let bytes = journal.line(at: place) {
      let place = LinePlace.reply(.member(member))
      line.show(bytes, around: direction == .reply ? place.find(in: bytes) : nil)
    }
    return line
  }

  /// Any message that a node sent.
  private func said(
    _ place: Int64, at time: Int64, _ note: String, marking path: [JSONStep] = []
  ) -> ExplainedLine? {
    guard let bytes = journal.line(at: place), let event = journal.event(at: place) else {
      return nil
    }
    let route = ExplainedLine.Route(
      source: journal.names.text(of: event.source),
      destination: journal.names.text(of: event.destination), end: time - clock, isLost: false)
    var line = ExplainedLine(route, time: time - clock, note: note)
    line.show(bytes, around: path.isEmpty ? nil : JSONStep.find(path, in: bytes))
    return line
  }
}
