// One wrong read usually breaks several rules. A read of a refused write also contradicts its own
// transaction, and puts that transaction on a cycle. So the checks run from the most specific rule
// to the most general one, and
//
// - a finding follows from an earlier one about the same key of the same transaction;
// - a cycle follows from an earlier finding about one of its transactions.
//
// Nothing follows from an anomaly that the model allows, since the report does not show it.

/// The findings of a transaction workload, each attributed to the first anomaly that accounts for it.
struct TransactionFindings {
  var all: Findings<TransactionAnomaly, TransactionFinding>

  private let history: TransactionHistory
  /// The first reported anomaly of each transaction; empty until there is one.
  private var origins: [TransactionAnomaly?] = []
  /// The transaction that is being checked, and the first reported anomaly of each of its keys.
  private var current: Int = -1
  private var keyOrigins: [UInt32: TransactionAnomaly] = [:]

  init(_ history: TransactionHistory) {
    self.history = history
    all = Findings(HistorySummary(history.operations))
  }

  /// Adds a finding about the reads of one key in one transaction.
  ///
  /// - Parameter origin: the anomaly that it follows from, if the caller knows of one.
  mutating func add(
    _ kind: TransactionAnomaly, of key: UInt32, in number: Int,
    following origin: TransactionAnomaly? = nil, _ finding: @autoclosure () -> TransactionFinding
  ) {
    if current != number {
      current = number
      if !keyOrigins.isEmpty { keyOrigins.removeAll(keepingCapacity: true) }
    }
    let isAltered: Bool = history.operations[number].detail.isAltered
    let origin: TransactionAnomaly? = isAltered ? .altered : origin ?? keyOrigins[key]
    all.add(kind, following: origin, finding())
    guard let root: TransactionAnomaly = origin ?? (isReported(kind) ? kind : nil) else { return }
    keyOrigins[key] = root
    blame(number, for: root)
  }

  /// Adds a finding about one read.
  mutating func add(
    _ kind: TransactionAnomaly, in read: StepChecks.Read,
    _ finding: @autoclosure () -> TransactionFinding
  ) {
    add(kind, of: read.step.key, in: read.number, finding())
  }

  /// Counts a cycle through the given transactions.
  ///
  /// - Returns: whether the cycle should be explained.
  mutating func countCycle(_ kind: TransactionAnomaly, through numbers: [Int]) -> Bool {
    let origin: TransactionAnomaly? = numbers.lazy.compactMap { [origins] in
      origins.isEmpty ? nil : origins[$0]
    }.first
    if origin == nil, isReported(kind) {
      for number in numbers { blame(number, for: kind) }
    }
    return all.count(kind, following: origin)
  }

  /// Records that a transaction has a reported anomaly.
  mutating func blame(_ number: Int, for kind: TransactionAnomaly) {
    if origins.isEmpty { origins = Array(repeating: nil, count: history.count) }
    if origins[number] == nil { origins[number] = kind }
  }

  /// Whether the report shows a kind under the model of this run.
  func isReported(_ kind: TransactionAnomaly) -> Bool { !history.model.allows(kind) }
}
