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
  case noOrder([Int], needsUnsetStart: Bool)
  /// The search gave up on a key; `openCount` of its operations have an unknown outcome.
  case tooManyOrders(key: UInt32, operationCount: Int, openCount: Int)
  /// A read returned null after a write had completed.
  case nullRead(Int, after: Int)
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
    return .noOrder(numbers, needsUnsetStart: example.needsUnsetStart)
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
