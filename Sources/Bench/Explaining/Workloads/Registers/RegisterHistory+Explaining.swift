import MKChecking
import MKPlatform

extension RegisterHistory: ExplainedHistory {
  /// An explanation shows at most this many operations.
  private static let shownCountMax: Int = 8

  package func judgement(by explainer: Explainer) -> Judgement {
    explainer.judge(check(), describe)
  }

  private func describe(_ finding: RegisterFinding) -> Example {
    switch finding {
    case .noOrder(let numbers, let needsUnsetStart):
      describeNoOrder(numbers, needsUnsetStart: needsUnsetStart)
    case .tooManyOrders(let key, let operationCount, let openCount):
      Example(
        summary: "Key \(key) has too many overlapping operations: \(operationCount) in all, "
          + "\(openCount) with an unknown outcome.",
        symptoms: [openCount >= 10 ? .unanswered : .concurrent])
    case .nullRead(let read, let write):
      Example(
        summary:
          "\(client(read)) read null from key \(operations[read].key) on \(node(read)), after "
          + "the key had been written.", evidence: lines(of: write) + lines(of: read))
    }
  }

  private func describeNoOrder(_ numbers: [Int], needsUnsetStart: Bool) -> Example {
    let shown: [Int] = numbers.suffix(Self.shownCountMax).sorted().sorted { operations[$0].invoked }
    let last: RegisterOperation = operations[numbers[numbers.count - 1]]
    let what: String = "\(phrase(last)) by c\(last.client) on n\(last.node)"
    let before: String =
      needsUnsetStart ? "starting from an empty key" : "whatever the key held before"
    var summary: String =
      numbers.count == 1
      ? "Key \(last.key): the \(what) is impossible, because no operation that had begun could have "
        + "left \(name(last.readValue)) there."
      : "Key \(last.key): \(numbers.count) operations have no valid order, \(before); the last to end "
        + "is the \(what)."
    if shown.count < numbers.count { summary += " The last \(shown.count) are shown." }
    return Example(
      summary: summary, evidence: shown.flatMap(lines),
      symptoms: symptoms(of: numbers[numbers.count - 1], among: shown),
      cause: last.kind == .read ? ChangedForm.cause(of: inventedValues[last.readValue]) : nil,
      intervals: shown.map { interval(of: operations[$0]) })
  }

  /// Classifies the likely origin of a value that an operation observed although no order allows it.
  ///
  /// - Parameters:
  ///   - number: the operation.
  ///   - shown: the operations that have no valid order, including this one, by invocation.
  private func symptoms(of number: Int, among shown: [Int]) -> Set<Symptom> {
    let last: RegisterOperation = operations[number]
    let writes: RegisterWrites = RegisterWrites(seenBy: number, in: self)
    let isAlone: Bool = shown.count == 1
    var symptoms: Set<Symptom> = last.kind == .compareAndSet ? [.compareAndSet] : []
    let isDefault: Bool =
      last.kind == .read && Symptom.ofUnwritten(name(last.readValue)) == .placeholder
    if isDefault, !writes.isKeyWritten {
      // Clients write 0 too, so some other key or refused write nearly always has it.
      if isAlone { return [.placeholder] }
      symptoms.insert(.placeholder)
    }
    if last.kind == .read, isAlone {
      // Clients write few distinct values, so a changed one is likely to occur elsewhere too.
      symptoms.insert(.malformed)
      if writes.isOnOtherKey { symptoms.insert(.misplaced) }
      // A node that lacks the write may answer with a default value.
      if isDefault { symptoms.insert(.stale) }
    }
    if writes.isOnKey, !isAlone { symptoms.insert(.stale) }
    if let time: Int64 = writes.lastRefused, isAlone || time >= operations[shown[0]].invoked {
      symptoms.insert(.refused)
    }
    return symptoms.isEmpty ? [.malformed] : symptoms
  }

  private func interval(of operation: RegisterOperation) -> ExplainedInterval {
    let text: String =
      switch operation.kind {
      case .read: "reads \(name(operation.readValue))"
      case .write: "writes \(name(operation.newValue))"
      case .compareAndSet: "sets \(name(operation.expectedValue)) to \(name(operation.newValue))"
      }
    return ExplainedInterval(
      text: text, client: operation.client, node: operation.node, start: operation.invoked,
      end: operation.completed)
  }

  private func phrase(_ operation: RegisterOperation) -> String {
    switch operation.kind {
    case .read: "read of \(name(operation.readValue))"
    case .write: "write of \(name(operation.newValue))"
    case .compareAndSet: "cas from \(name(operation.expectedValue)) to \(name(operation.newValue))"
    }
  }

  /// The request and the reply of an operation, which took effect between the two.
  private func lines(of number: Int) -> [Evidence] {
    let phrase: String = phrase(operations[number])
    switch operations[number].kind {
    case .read:
      return [
        Evidence(number, .request(), "a read begins"),
        Evidence(number, .reply(.member("value")), "it returns this"),
      ]
    case .write:
      return [
        Evidence(number, .request(.member("value")), "a write of this begins"),
        Evidence(number, .reply(), "the \(phrase) has ended"),
      ]
    case .compareAndSet:
      return [
        Evidence(number, .request(.member("to")), "a \(phrase) begins"),
        Evidence(number, .reply(), "the \(phrase) has succeeded"),
      ]
    }
  }

  /// The printable form of a value.
  package func name(_ value: RegisterValue) -> String { inventedValues.text(of: value) }

  package func reconstructLine(_ location: LineLocation, of number: Int) -> String {
    let operation: RegisterOperation = operations[number]
    let isRead: Bool = operation.kind == .read
    if location.direction == .request {
      return "\(isRead ? "read" : phrase(operation)) on key \(operation.key)"
    }
    guard operation.outcome == .ok else { return "error" }
    return isRead ? "read_ok with \(name(operation.readValue))" : "\(operation.kind.name)_ok"
  }
}
