import MKCluster
import MKDriving
import MKExplaining
import MKMaelstromStore
import MKPlatform

// The history records which operations failed and why. The journal adds their messages if it has them: an
// interrupted run loses the end of each journal file, and a short run loses all of it.

extension RunDiagnostics {
  /// How many error replies are grouped by their text; later ones are grouped by their code.
  private static let errorCountMax: Int = 20_000

  /// A request that did not get its expected reply.
  private struct Failure {
    let kind: OperationError.Kind
    let node: NameNumber
    /// When the request was sent, in the time of the history.
    let time: Int64
    /// The request, if the journal has it.
    let call: Call?
    /// The index of the operation, if there is a history.
    let operation: Int?
  }

  /// The error replies that have the same text.
  private struct ErrorGroup {
    var count: Int = 0
    var types: Set<String> = []
    let first: Failure
  }

  /// Returns the malformed replies, the timeouts and the error replies.
  ///
  /// It omits the timeouts that a silence or the exit of their node explains.
  func failedRequests(besides silences: [Silence]) -> [Anomaly] {
    let failures: [Failure] =
      index.operations.isEmpty
      ? journalFailures() : index.failedOperations.compactMap(historyFailure)
    let malformed: [Failure] = failures.filter { $0.kind == .malformedReply }
    let exited: [NameNumber] = exitedNodes
    let timeouts: [Failure] = failures.filter { failure in
      failure.kind == .timeout && !exited.contains(failure.node)
        && !silences.contains { $0.node == failure.node && $0.requestTimes.contains(failure.time) }
    }
    return anomaly(
      .malformedReply, count: malformed.count,
      malformed.prefix(Self.exampleCount).map(describeMalformed))
      + unanswered(timeouts) + errors(failures.filter { $0.kind == .errorReply })
  }

  /// Reports the timeouts of running, killed and paused nodes separately, so that those of faults hide no bug.
  private func unanswered(_ timeouts: [Failure]) -> [Anomaly] {
    let byFault: [FaultKind?: [Failure]] = Dictionary(grouping: timeouts) { downtime(of: $0)?.kind }
    return [nil, FaultKind.kill, .pause].compactMap { byFault[$0] }.flatMap { group in
      anomaly(.unanswered, count: group.count, group.prefix(Self.exampleCount).map(describeTimeout))
    }
  }

  /// Returns the kill or pause that explains a timeout.
  private func downtime(of failure: Failure) -> Downtime? {
    downtime(of: failure.node, forRequestAt: failure.time)
  }

  /// Counts the outcomes of the requests of the history's operations, except the timeouts of killed or paused nodes.
  func outcomes(of rpcs: [RPC]) -> RequestOutcomes {
    let nodes: [Int] = index.operations.map { Int(operations.parties.node(of: $0.process)) }
    var outcomes: RequestOutcomes = RequestOutcomes(rpcs, nodeCount: (nodes.max() ?? 0) + 1)
    // Without messages, a node is known only by its index in the log's list.
    if journal.calls.allSatisfy(\.isEmpty), let names: [String] = log?.nodes,
      names.count >= outcomes.nodeCount
    {
      outcomes.nodeNames = names.prefix(outcomes.nodeCount).map { PrintableText.of($0) }
    }
    // The index of the type that stands for a kind of operation with several requests.
    var operationTypes: [String: Int] = [:]
    for (number, operation) in index.operations.enumerated() where operation.sendsRequest {
      let name: String = operation.name.rawValue
      // An operation makes its requests in the order of `rpcs`, each after the success of the one before.
      let possible: [Int] = rpcs.indices.filter { rpcs[$0].operationName == name }
      var made: [Int] = Array(possible.prefix(max(operation.calls.count, 1)))
      if possible.count > 1 {
        let whole: Int = operationTypes[name] ?? outcomes.addType(forOperation: name)
        operationTypes[name] = whole
        if operation.isOK {
          made.append(whole)
        } else if lastCall(of: operation) == nil {
          // Only the journal shows whether a poll or its commit has failed.
          made = [whole]
        }
      }
      for type in made.dropLast(operation.isOK ? 0 : 1) {
        outcomes[type, nodes[number]].recordSuccess(begun: operation.invoked)
      }
      guard let failure: RequestOutcomes.Failure = failure(ofOperation: number),
        let type: Int = made.last
      else { continue }
      outcomes[type, nodes[number]].record(
        failure, begun: operation.invoked, ended: operation.completed)
    }
    return outcomes
  }

  private func failure(ofOperation number: Int) -> RequestOutcomes.Failure? {
    switch index.operations[number].error {
    case .timeout: historyFailure(number).flatMap(downtime(of:)) == nil ? .timeout : nil
    case .malformedReply: .malformedReply
    case .errorReply: errorFailure(of: index.operations[number])
    case .noClient, .other, nil: nil
    }
  }

  /// Takes the code of an error reply from the history or, if that lacks it, from the journal.
  private func errorFailure(of operation: IndexedOperation) -> RequestOutcomes.Failure {
    if let code: Int64 = operation.errorCode { return .error(code) }
    let reply: ErrorReply? = lastCall(of: operation).flatMap(errorReply(to:))
    return reply.map { .error($0.code) } ?? .otherError
  }

  /// Returns the request that decided the outcome of an operation, if the journal has it.
  private func lastCall(of operation: IndexedOperation) -> Call? {
    guard let last: Int = operation.calls.last else { return nil }
    let calls: [Call] = journal.calls[operation.worker]
    let endsWithPoll: Bool =
      last == calls.count - 1 && operation.name == .poll && operation.calls.count == 1
    // A commit follows a successful poll, and an incomplete file can end between the two.
    return !journal.isComplete && endsWithPoll && Self.mayHaveSucceeded(calls[last])
      ? nil : calls[last]
  }

  /// Whether the journal has a reply to a request that is neither an error nor late.
  private static func mayHaveSucceeded(_ call: Call) -> Bool {
    guard let time: Int64 = call.receivedAt ?? call.answeredAt else { return false }
    return !call.isError && time - call.sentAt < clientTimeoutNanoseconds
  }

  /// Whether a node sent a reply for which its client had stopped waiting.
  var hasLateReplies: Bool {
    if journal.isComplete, journal.hasAnswersWithoutReceipt { return true }
    // A client that outlives its timeout receives the reply later, and an incomplete journal can lack any receipt.
    // So only the history shows that such a reply was late.
    return index.timeouts.contains { lastCall(of: $0)?.reply != nil }
  }

  /// Whether any request timed out, including those that a silence or the exit of their node explains.
  var hasTimeouts: Bool {
    index.operations.isEmpty
      ? journalFailures().contains { $0.kind == .timeout } : !index.timeouts.isEmpty
  }

  private func journalFailures() -> [Failure] {
    let end: Int64 = journal.end
    return journal.calls.joined().compactMap { call in
      let isOverdue: Bool =
        journal.isComplete && call.answeredAt == nil && call.receivedAt == nil
        && end - call.sentAt > Self.silenceMin
      guard call.isError || isOverdue else { return nil }
      return Failure(
        kind: call.isError ? .errorReply : .timeout, node: call.node,
        time: call.sentAt - journal.clock, call: call, operation: nil)
    }
  }

  private func historyFailure(_ number: Int) -> Failure? {
    let operation: IndexedOperation = index.operations[number]
    guard let kind: OperationError.Kind = operation.error else { return nil }
    let call: Call? = lastCall(of: operation)
    let node: NameNumber =
      call?.node ?? operations.parties.nodeName(of: operation.process)
      ?? self.number(of: nodeName(of: operation.process))
    let time: Int64 = call.map { $0.sentAt - journal.clock } ?? operation.invoked
    return Failure(kind: kind, node: node, time: time, call: call, operation: number)
  }

  private func nodeName(of process: Int32) -> String {
    let nodes: [String] = log?.nodes ?? []
    let node: Int = Int(operations.parties.node(of: process))
    return nodes.indices.contains(node) ? nodes[node] : "A node"
  }

  // MARK: Descriptions

  private func details(of failure: Failure) -> HistoryIndex.Failure? {
    failure.operation.flatMap { index.failures[$0] }
  }

  private func type(of failure: Failure) -> String {
    if let call: Call = failure.call { return journal.names.text(of: call.type) }
    return failure.operation.map { index.operations[$0].name.rawValue } ?? "request"
  }

  /// Names a request by its client or, if the journal lacks it, by its operation.
  private func requestName(_ failure: Failure) -> String {
    if let call: Call = failure.call { return "the \(type(of: failure)) of c\(call.client)" }
    guard let number: Int = failure.operation else { return "a request" }
    let operation: IndexedOperation = index.operations[number]
    let value: String = details(of: failure).map { $0.value == "nil" ? "" : " \($0.value)" } ?? ""
    return "the \(type(of: failure))\(value) of process \(operation.process) "
      + "at \(ExplainedLine.seconds(operation.invoked)) s"
  }

  /// Returns the request and the reply, as far as the journal has them.
  private func lines(of failure: Failure, replyNote: String) -> [ExplainedLine] {
    guard let call: Call = failure.call else { return [] }
    return [request(call)] + (call.reply == nil ? [] : [reply(call, replyNote)])
  }

  private func describeMalformed(_ failure: Failure) -> Example {
    let reply: (reason: String?, body: String?)? = details(of: failure)?.error.malformedReply
    let lines: [ExplainedLine] = lines(of: failure, replyNote: "this counts as no answer")
    let body: String? = lines.count < 2 ? reply?.body : nil
    return Example(
      summary: "\(journal.names.text(of: failure.node)) answered \(requestName(failure))"
        + (body.map { " with \($0), which is malformed" } ?? " with a malformed reply")
        + (reply?.reason.map { ": \($0)." } ?? "."),
      lines: lines, cause: reply?.reason.map(Self.cause))
  }

  private static func cause(ofMalformedReply reason: String) -> String {
    switch (reason.contains(" is missing"), reason.contains(" is not allowed")) {
    case (true, true): "A member's name differs from Maelstrom's doc/workloads.md."
    case (true, false):
      "The handler does not set the member, or the JSON library leaves it out because it is empty or 0."
    case (false, true):
      "The reply has an extra member, such as one that was copied from the request."
    case (false, false): "A member's type or value differs from Maelstrom's doc/workloads.md."
    }
  }

  private func describeTimeout(_ failure: Failure) -> Example {
    let start: String =
      "\(journal.names.text(of: failure.node)) did not answer \(requestName(failure))"
    if let downtime: Downtime = downtime(of: failure) {
      let isAnsweredAfterRestart: Bool =
        failure.call.map { $0.reply != nil && isOldRequest($0, after: downtime) } ?? false
      return Example(
        summary: "\(start) in time. \(downtime.text).",
        lines: lines(of: failure, replyNote: "too late"),
        cause: "Maelstrom \(downtime.kind == .kill ? "killed" : "paused") the node."
          + (isAnsweredAfterRestart ? " \(Self.adviceOnOldRequests)" : ""))
    }
    if let call: Call = failure.call, call.reply != nil {
      return Example(
        summary: "\(start) in time.", lines: lines(of: failure, replyNote: "too late"),
        cause: "The node was too slow, or it waited too long for another node or a service.")
    }
    if let example: Example = failure.call.flatMap({ misdirectedReply(to: $0, start) }) {
      return example
    }
    let repeated: ExplainedLine? = failure.call.flatMap(repeatedReply(during:))
    let lines: [ExplainedLine] =
      [failure.call.map { request($0, "no answer") }, repeated].compactMap(\.self)
    if journal.isComplete {
      return Example(
        summary: "\(start).", lines: lines, cause: repeated == nil ? nil : Self.causeOfRepeatedReply
      )
    }
    let cause: String =
      "The reply was late, or had a wrong dest or in_reply_to; or the request has no handler, or "
      + "its handler failed or is blocked. The network journal is incomplete and does not show which."
    return Example(summary: "\(start) before the timeout.", lines: lines, cause: cause)
  }

  /// Returns a reply with the number of an answered request, which was sent while the client waited for this one.
  private func repeatedReply(during call: Call) -> ExplainedLine? {
    let timeout: Int64 = workload == .linKV ? Self.answerNanoseconds : Self.clientTimeoutNanoseconds
    return journal.repeatedReply(after: call, within: timeout).flatMap { reply in
      sentLine(
        reply.line, at: reply.sentAt, "request \(reply.request) already had a reply",
        marking: Self.inReplyTo)
    }
  }

  /// The two bugs produce the same messages, so neither is proven.
  private static let causeOfRepeatedReply: String =
    "Possibly the reply has a wrong in_reply_to; or the node answered an earlier request twice, and "
    + "the handler of this one waits for another node, is blocked, has failed or ends without a reply."

  // MARK: Errors

  private func errors(_ failures: [Failure]) -> [Anomaly] {
    var groups: [String: ErrorGroup] = [:]
    var lacksTexts: Bool = false
    // Only lin-kv defines errors as ordinary answers. If nothing names the workload, a cas identifies it.
    let isLinKV: Bool =
      workload.map { $0 == .linKV } ?? failures.contains { type(of: $0) == "cas" }
    for (number, failure) in failures.enumerated() {
      let type: String = type(of: failure)
      let reply: ErrorReply? = number < Self.errorCountMax ? errorReply(of: failure) : nil
      let error: ErrorReply = reply ?? ErrorReply(code: errorCode(of: failure))
      if isLinKV, error.isExpectedInLinKV(for: type) { continue }
      if reply == nil { lacksTexts = true }
      groups[error.text, default: ErrorGroup(first: failure)].count += 1
      groups[error.text]?.types.insert(type)
    }
    let sorted: [(key: String, value: ErrorGroup)] = groups.sorted {
      ($1.value.count, $0.key) < ($0.value.count, $1.key)
    }
    let qualifier: String = lacksTexts ? "at least " : ""
    return anomaly(
      .errorReply, count: sorted.reduce(0) { $0 + $1.value.count },
      sorted.prefix(Self.exampleCount).map { text, group in
        let types: String = group.types.sorted().joined(separator: ", ")
        return Example(
          summary: "\(text): \(qualifier)\(Quantity.times(group.count)), in answer to \(types).",
          lines: lines(of: group.first, replyNote: "the first such reply"))
      })
  }

  private func errorCode(of failure: Failure) -> Int64? {
    guard let number: Int = failure.operation else { return errorReply(of: failure)?.code }
    return index.operations[number].errorCode
  }

  /// Reads an error from the journal if that is complete or the only source; otherwise from the history.
  private func errorReply(of failure: Failure) -> ErrorReply? {
    if let call: Call = failure.call, journal.isComplete || failure.operation == nil {
      return errorReply(to: call)
    }
    return details(of: failure).map { ErrorReply($0.error) }
  }

  private func errorReply(to call: Call) -> ErrorReply? {
    call.reply.flatMap(journal.line).flatMap { ErrorReply($0) }
  }
}
