import MKPlatform

// The real-time order would need an edge for every pair of transactions that did not overlap. Instead, the
// graph has a chain of time nodes, one for each completion, in completion order:
//
//     T1 ──▶ e1 ──▶ e2 ──▶ e3 ──▶         a transaction leads to its own completion, and the
//                    └──▶ T4               last completion before its invocation leads to it
//
// So there is a path from T1 to T4 if and only if T1 completed before T4 was invoked.

/// The real-time dependencies of each transaction on those that completed before it began.
struct TimeDependencies {
  private let history: TransactionHistory
  /// The completion times of the ok transactions, in order; empty if the model ignores real time.
  private let ends: [Int64]

  init(_ history: TransactionHistory) {
    self.history = history
    let matters = history.model == .strictSerializable
    ends = matters ? history.operations.compactMap { $0.outcome == .ok ? $0.completed : nil } : []
  }

  /// The number of time nodes, which are numbered after the transactions.
  var nodeCount: Int { ends.count }

  /// Whether any transaction had ended before another one began.
  ///
  /// - Complexity: O(transactions).
  var hasDependencies: Bool {
    guard let first = ends.first else { return false }
    return history.operations.contains { $0.outcome != .fail && first < $0.invoked }
  }

  func forEach(_ body: (Dependency) -> Void) {
    guard !ends.isEmpty else { return }
    let firstNode = UInt32(history.count)
    var endedCount: UInt32 = 0
    for (number, operation) in history.operations.enumerated() where operation.outcome != .fail {
      let earlier = UInt32(lowerBound(in: ends.indices) { ends[$0] < operation.invoked })
      if earlier > 0 {
        body(
          Dependency(from: firstNode + earlier - 1, to: UInt32(number), kinds: .realtime))
      }
      guard operation.outcome == .ok else { continue }
      let node = firstNode + endedCount
      body(Dependency(from: UInt32(number), to: node, kinds: .realtime))
      if endedCount > 0 { body(Dependency(from: node - 1, to: node, kinds: .realtime)) }
      endedCount += 1
    }
  }
}
