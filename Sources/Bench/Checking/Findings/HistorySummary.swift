/// What the judgement of any workload needs to know about a whole history.
package struct HistorySummary {
  /// The outcomes of each kind of operation, indexed by the kind's raw value.
  package private(set) var counts: [OperationCounts]
  /// With several nodes, this assumes that they sent messages and that some were lost.
  package private(set) var circumstances: Circumstances = []

  /// - Complexity: O(operations).
  init<Detail>(_ operations: Operations<Detail>) {
    counts = Array(repeating: OperationCounts(), count: Detail.Kind.allCases.count)
    let isUpdate: [Bool] = Detail.Kind.allCases.map { ["send", "add"].contains($0.name) }
    var latestEnd: Int64 = .min
    let firstNode: UInt16? = operations.first?.node
    for operation in operations {
      counts[Int(operation.kind.rawValue)].add(operation.outcome)
      if operation.node != firstNode {
        circumstances.formUnion([.severalNodes, .nodeMessages, .lostMessages])
      }
      if operation.outcome == .fail { circumstances.insert(.refusals) }
      guard isUpdate[Int(operation.kind.rawValue)] else { continue }
      if operation.invoked < latestEnd { circumstances.insert(.overlap) }
      latestEnd = max(latestEnd, operation.completed)
    }
  }
}
