// Transactions are numbered in completion order. A dependency goes forward if it leads to a higher number,
// as nearly all do. It goes backward if a value was read or replaced before its write was acknowledged.
//
//     numbers   1   2   3   4   5   6   7   8   9
//                   ◀───────────┘                       5 before 2, and 6 before 4:
//                           ◀───────┘                   together the interval 2...6
//
// A cycle returns from its highest number to its lowest through backward dependencies, whose intervals
// overlap or touch. So it lies within one merged interval, and everything else can be ignored. Real-time
// dependencies always go forward; a time node has the position of its transaction.

/// The intervals of a history that can contain a cycle.
struct BackwardIntervals {
  private static let none = UInt32.max

  /// For each transaction, the start of its interval.
  private var starts: [UInt32] = []
  /// The transactions whose completions are time nodes, in order.
  private var ended: [UInt32] = []
  private let transactionCount: Int
  /// Whether there is any dependency other than a real-time one.
  private(set) var hasDependencies = false

  var isEmpty: Bool { starts.isEmpty }

  /// - Complexity: O(transactions + dependencies).
  init(_ source: some DependencySource) {
    let history = source.history
    transactionCount = history.count
    // For each transaction, the highest number from which a dependency leads back to it.
    var reach: [UInt32] = []
    var hasDependencies = false
    let count = history.count
    source.forEachDataDependency { dependency in
      hasDependencies = true
      guard dependency.to < dependency.from else { return }
      if reach.isEmpty { reach = Array(repeating: 0, count: count) }
      reach[Int(dependency.to)] = max(reach[Int(dependency.to)], dependency.from)
    }
    self.hasDependencies = hasDependencies
    guard !reach.isEmpty else { return }
    starts = Array(repeating: Self.none, count: count)
    var start: UInt32 = 0
    var end: UInt32 = 0
    for number in 0..<UInt32(count) {
      if number > end || number == 0 { start = number }
      end = max(end, reach[Int(number)])
      if number < end || number == end && start < number { starts[Int(number)] = start }
    }
    guard source.nodeCount > count else { return }
    for (number, operation) in history.operations.enumerated() where operation.outcome == .ok {
      ended.append(UInt32(number))
    }
  }

  /// Whether two nodes lie in the same interval.
  func areTogether(_ first: UInt32, _ second: UInt32) -> Bool {
    let start = start(of: first)
    return start != Self.none && start == self.start(of: second)
  }

  private func start(of node: UInt32) -> UInt32 {
    let number = Int(node)
    return starts[number < transactionCount ? number : Int(ended[number - transactionCount])]
  }
}
