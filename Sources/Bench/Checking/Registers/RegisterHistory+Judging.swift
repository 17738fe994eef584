// Each key is checked separately, as with Jepsen's `independent`: the order of one key's operations does
// not constrain another's.
//
//     RegisterHistory ─▶ OperationsByKey ─▶ Linearizer ─▶ UnorderableStretch ─▶ Findings ─▶ Judgement
//
// Sources: `maelstrom.workload.lin-kv`, jepsen.tests.linearizable-register, `cas-register` in knossos.model.

typealias RegisterFindings = Findings<RegisterAnomaly>

extension RegisterHistory {
  /// Judges a run of the lin-kv workload with Maelstrom's checks and stricter ones.
  package func judge(
    requests: (any RecordedLines)? = nil, replies: (any RecordedLines)? = nil,
    isCutShort: Bool = false
  ) -> Judgement {
    var findings = RegisterFindings()
    RegisterChecks(history: self).run(into: &findings)
    return findings.judgement(
      on: self, requests: requests, replies: replies, isCutShort: isCutShort)
  }
}

/// Checks the operations of every key.
struct RegisterChecks {
  /// An explanation shows at most this many operations.
  private static let shownCountMax: Int = 8

  let history: RegisterHistory

  func run(into findings: inout RegisterFindings) {
    let byKey = OperationsByKey(history)
    var linearizer = Linearizer()
    for key in 0..<history.keyCount {
      let operations = byKey.operations(of: key)
      switch linearizer.run(operations, from: [RegisterHistory.unset]) {
      case .orderly: break
      case .undecided:
        findings.add(.undecided, describeUndecided(operations, key))
      case .stuck(let place):
        findings.add(
          .notLinearizable,
          describe(UnorderableStretch(operations, stuckAt: place), of: operations, key))
      }
      findNullReads(operations, key, &findings)
    }
  }

  /// Finds reads of null that were invoked after a write had definitely taken effect.
  private func findNullReads(
    _ operations: [KeyOperation], _ key: UInt32, _ findings: inout RegisterFindings
  ) {
    var first: KeyOperation?
    for operation in operations where operation.kind != .read && operation.isRequired {
      if operation.ended < first?.ended ?? .max { first = operation }
    }
    guard let first else { return }
    for read in operations
    where read.kind == .read && read.first == RegisterHistory.unset && first.ended < read.invoked {
      findings.add(.nullRead, describeNullRead(read, first, key))
    }
  }

  // MARK: Explanations

  private func describe(
    _ stretch: UnorderableStretch, of operations: [KeyOperation], _ key: UInt32
  ) -> Finding {
    let byEnd: [Int] = stretch.places.sorted { operations[$0].ended }
    let shown: [Int] = byEnd.suffix(Self.shownCountMax).sorted(on: \.self)
      .map { Int(operations[$0].number) }
    let culprit: KeyOperation = operations[byEnd[byEnd.count - 1]]
    let last: RegisterOperation = history.operations[Int(culprit.number)]
    let what: String = "\(describe(last)) by c\(last.client) on n\(last.node)"
    let before: String =
      stretch.isFromTheStart ? "starting from an empty key" : "whatever the key held before"
    var summary: String =
      byEnd.count == 1
      ? "Key \(key): the \(what) is impossible, because no operation that had begun could have "
        + "left \(history.name(culprit.first)) there."
      : "Key \(key): \(byEnd.count) operations have no valid order, \(before); the last to end is "
        + "the \(what)."
    if shown.count < byEnd.count { summary += " The last \(shown.count) are shown." }
    return Finding(
      summary: summary, evidence: shown.flatMap { lines(of: $0) },
      symptoms: symptoms(of: last, among: shown),
      cause: last.kind == .read ? history.causeOfChangedForm(last.readValue) : nil,
      intervals: shown.map { interval(of: history.operations[$0]) })
  }

  /// Classifies the likely origin of a value that an operation observed although no order allows it.
  ///
  /// - Parameter numbers: the operations that cannot be linearized, including this one.
  /// - Complexity: O(operations).
  private func symptoms(of last: RegisterOperation, among numbers: [Int]) -> Set<Symptom> {
    let found: RegisterValue = last.detail.first
    let start: Int64 = numbers.map { history.operations[$0].invoked }.min() ?? last.invoked
    var symptoms: Set<Symptom> = last.kind == .compareAndSet ? [.compareAndSet] : []
    var isWritten: Bool = false
    for other in history.operations where other.kind != .read && other.invoked <= last.completed {
      let isOfKey: Bool = other.key == last.key
      if isOfKey, other.outcome == .ok, other.completed < last.invoked { isWritten = true }
      guard other.newValue == found, other.client != last.client || other.invoked != last.invoked
      else { continue }
      if !isOfKey {
        if numbers.count == 1 { symptoms.insert(.misplaced) }
      } else if other.outcome != .fail {
        if numbers.count > 1 { symptoms.insert(.stale) }
      } else if numbers.count == 1 || other.completed >= start {
        symptoms.insert(.refused)
      }
    }
    guard last.kind == .read else { return symptoms }
    switch Symptom.ofUnwritten(history.name(found)) {
    case .placeholder where !isWritten: symptoms.insert(.placeholder)
    default: if symptoms.isEmpty { symptoms.insert(.malformed) }
    }
    return symptoms
  }

  private func interval(of operation: RegisterOperation) -> ExplainedInterval {
    let text =
      switch operation.kind {
      case .read: "reads \(history.name(operation.readValue))"
      case .write: "writes \(history.name(operation.newValue))"
      case .compareAndSet:
        "sets \(history.name(operation.expectedValue)) to \(history.name(operation.newValue))"
      }
    return ExplainedInterval(
      text: text, client: operation.client, node: operation.node, start: operation.invoked,
      end: operation.completed)
  }

  private func describe(_ operation: RegisterOperation) -> String {
    switch operation.kind {
    case .read: "read of \(history.name(operation.readValue))"
    case .write: "write of \(history.name(operation.newValue))"
    case .compareAndSet:
      "cas from \(history.name(operation.expectedValue)) to \(history.name(operation.newValue))"
    }
  }

  /// The request and the reply of an operation, which took effect between the two.
  private func lines(of number: Int) -> [Evidence] {
    let operation = history.operations[number]
    switch operation.kind {
    case .read:
      return [
        Evidence(number, .request(), "a read begins"),
        Evidence(number, .reply(.member("value")), "it returns this"),
      ]
    case .write:
      return [
        Evidence(number, .request(.member("value")), "a write of this begins"),
        Evidence(number, .reply(), "the write of \(history.name(operation.newValue)) has ended"),
      ]
    case .compareAndSet:
      return [
        Evidence(number, .request(.member("to")), "a \(describe(operation)) begins"),
        Evidence(number, .reply(), "the \(describe(operation)) has succeeded"),
      ]
    }
  }

  private func describeUndecided(_ operations: [KeyOperation], _ key: UInt32) -> Finding {
    let openCount: Int = operations.count { !$0.isRequired }
    return Finding(
      summary: "Key \(key) has too many overlapping operations: \(operations.count) in all, "
        + "\(openCount) with an unknown outcome.", evidence: [],
      symptoms: [openCount >= 10 ? .unanswered : .concurrent])
  }

  private func describeNullRead(_ read: KeyOperation, _ write: KeyOperation, _ key: UInt32)
    -> Finding
  {
    let operation = history.operations[Int(read.number)]
    return Finding(
      summary:
        "c\(operation.client) read null from key \(key) on n\(operation.node), after the key "
        + "had been written.",
      evidence: lines(of: Int(write.number)) + lines(of: Int(read.number)))
  }
}
