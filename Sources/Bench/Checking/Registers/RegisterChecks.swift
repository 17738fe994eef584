import MKPlatform

// Each key is checked separately, as with Jepsen's `independent`: the order of one key's operations does
// not constrain another's.
//
//     RegisterHistory ─▶ OperationsByKey ─▶ Linearizer ─▶ Counterexample ─▶ Findings
//
// Sources: `maelstrom.workload.lin-kv`, jepsen.tests.linearizable-register, `cas-register` in knossos.model.

/// One occurrence of a lin-kv anomaly; operations are indices in the history.
package enum RegisterFinding {
  /// These operations, in completion order, have no valid order; see `Counterexample`.
  case noOrder([Int], needsUnsetStart: Bool, RegisterWrites)
  /// The search gave up on a key; `openCount` of its operations have an unknown outcome.
  case tooManyOrders(key: UInt32, operationCount: Int, openCount: Int)
  /// A read returned null after a write had completed.
  case nullRead(Int, after: Int)
}

/// The other writes that could have produced the value that an operation observed.
package struct RegisterWrites {
  /// Whether a write of any value to the operation's key had been acknowledged when it began.
  package var isKeyWritten: Bool = false
  /// Whether the value was written to this key without being refused, and whether to another key.
  package var isOnKey: Bool = false
  package var isOnOtherKey: Bool = false
  /// When a write of the value to this key was last refused.
  package var lastRefused: Int64?

  /// - Complexity: O(operations).
  fileprivate init(seenBy number: Int, in history: RegisterHistory) {
    let observer: RegisterOperation = history.operations[number]
    for (other, write) in history.operations.enumerated()
    where write.kind != .read && write.invoked <= observer.completed && other != number {
      if write.key == observer.key, write.outcome == .ok, write.completed < observer.invoked {
        isKeyWritten = true
      }
      guard write.newValue == observer.detail.first else { continue }
      if write.key != observer.key {
        isOnOtherKey = true
      } else if write.outcome != .fail {
        isOnKey = true
      } else {
        lastRefused = write.completed
      }
    }
  }
}

package typealias RegisterFindings = Findings<RegisterAnomaly, RegisterFinding>

extension RegisterHistory {
  /// Checks that the operations of every key are linearizable, and that no written key reads as null.
  package func check() -> RegisterFindings {
    var findings: RegisterFindings = Findings(HistorySummary(operations))
    let byKey: OperationsByKey = OperationsByKey(self)
    var linearizer: Linearizer = Linearizer()
    for key in 0..<keyCount {
      let operations: [KeyOperation] = byKey.operations(of: key)
      switch linearizer.run(operations, from: [Self.unset]) {
      case .linearizable: break
      case .stuck(let index): findings.add(.notLinearizable, noOrder(operations, stuckAt: index))
      case .undecided:
        let openCount: Int = operations.count { !$0.isRequired }
        findings.add(
          .undecided,
          .tooManyOrders(key: key, operationCount: operations.count, openCount: openCount))
      }
      findNullReads(operations, &findings)
    }
    return findings
  }

  private func noOrder(_ operations: [KeyOperation], stuckAt index: Int) -> RegisterFinding {
    let example: Counterexample = Counterexample(operations, stuckAt: index)
    let numbers: [Int] = example.indices.sorted { operations[$0].ended }
      .map { Int(operations[$0].number) }
    let writes: RegisterWrites = RegisterWrites(seenBy: numbers[numbers.count - 1], in: self)
    return .noOrder(numbers, needsUnsetStart: example.needsUnsetStart, writes)
  }

  /// Finds reads of null that were invoked after a write had definitely taken effect.
  private func findNullReads(_ operations: [KeyOperation], _ findings: inout RegisterFindings) {
    var first: KeyOperation?
    for operation in operations where operation.kind != .read && operation.isRequired {
      if operation.ended < first?.ended ?? .max { first = operation }
    }
    guard let first else { return }
    for read in operations
    where read.kind == .read && read.first == Self.unset && first.ended < read.invoked {
      findings.add(.nullRead, .nullRead(Int(read.number), after: Int(first.number)))
    }
  }
}
