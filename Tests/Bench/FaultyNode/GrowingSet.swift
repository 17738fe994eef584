/// The set of broadcast and g-set, whose values each node sends to its peers once.
///
/// Without a fault it is correct as long as no message is lost. The fault affects one value in twenty.
struct GrowingSet {
  let fault: Fault
  private var values: [Int] = []
  private var known: Set<Int> = []
  /// How often each value that will vanish has been read.
  private var readCounts: [Int: Int] = [:]

  init(fault: Fault) { self.fault = fault }

  private func isFaulty(_ value: Int) -> Bool { value % 20 == 7 }

  /// Adds a value from a client; returns whether it must be sent to the peers.
  mutating func add(_ value: Int, isFaultyReplica: Bool) -> Bool {
    if fault == .loseValue, isFaulty(value) { return false }
    receive(value, isFaultyReplica: isFaultyReplica)
    return true
  }

  /// Adds a value from another node.
  ///
  /// With `neverOnOne` the faulty replica drops the affected values from every sender. If it stored those
  /// of its own clients, a run in which they happen to add all of them would show nothing.
  mutating func receive(_ value: Int, isFaultyReplica: Bool) {
    if fault == .neverOnOne, isFaultyReplica, isFaulty(value) { return }
    insert(value)
  }

  /// Marks a value as known without storing it.
  mutating func ignore(_ value: Int) { known.insert(value) }

  private mutating func insert(_ value: Int) {
    if known.insert(value).inserted { values.append(value) }
  }

  /// The result of a read.
  mutating func list() -> [Int] {
    switch fault {
    case .forgetValue:
      // The value is listed three times, and then vanishes.
      for value in values where isFaulty(value) { readCounts[value, default: 0] += 1 }
      return values.filter { readCounts[$0, default: 0] <= 3 }
    case .inventValue where values.count % 5 == 3: return values + [1_000_000]
    case .listTwice where values.count % 5 == 3: return values + [values[0]]
    default: return values
    }
  }
}
