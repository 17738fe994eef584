import Platform

// The order of time would be a dependency for each two transactions that did not overlap. Instead there
// is a chain of nodes, one for each end of a transaction in the order of the ends:
//
//     T1 ──▶ e1 ──▶ e2 ──▶ e3 ──▶         a transaction leads to its own end,
//                    └──▶ T4               and the last end before it began leads to it
//
// so that there is a way from T1 to T4 exactly if T1 had ended before T4 began.

/// What the order of time shows: a dependency on what had ended before.
struct TimeDependencies {
  private let history: TransactionHistory
  /// The ends of the transactions that were ok, in their order; empty if time does not matter.
  private let ends: [Int64]

  init(_ history: TransactionHistory) {
    self.history = history
    let matters = history.model == .strictSerializable
    ends = matters ? history.operations.compactMap { $0.outcome == .ok ? $0.completed : nil } : []
  }

  /// How many nodes there are beside the transactions; they come after them.
  var nodeCount: Int { ends.count }

  /// Whether any transaction had ended before another one began.
  ///
  /// - Complexity: O(transactions).
  var areAny: Bool {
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
