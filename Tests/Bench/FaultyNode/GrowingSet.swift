/// A set of values that every node passes on to all others at once, for broadcast and g-set; without
/// faults of its own it is right as long as no message is lost.
///
/// Of the values one in twenty suffers the fault.
struct GrowingSet {
  let fault: Fault
  private var values: [Int] = []
  private var known: Set<Int> = []
  /// How often values were read that are to vanish.
  private var readCounts: [Int: Int] = [:]

  init(fault: Fault) { self.fault = fault }

  private func isFaulty(_ value: Int) -> Bool { value % 20 == 7 }

  /// Takes a value from a client; returns whether the others are to hear of it.
  mutating func add(_ value: Int, isOddOne: Bool) -> Bool {
    if fault == .loseValue, isFaulty(value) { return false }
    hear(value, isOddOne: isOddOne)
    return true
  }

  /// Takes a value from another node.
  ///
  /// With `neverOnOne` the odd one keeps no faulty value, from no sender: if it kept those of its own
  /// clients, a run in which all faulty ones happen to be theirs would show nothing.
  mutating func hear(_ value: Int, isOddOne: Bool) {
    if fault == .neverOnOne, isOddOne, isFaulty(value) { return }
    insert(value)
  }

  /// Takes a value for one that is there already.
  mutating func ignore(_ value: Int) { known.insert(value) }

  private mutating func insert(_ value: Int) {
    if known.insert(value).inserted { values.append(value) }
  }

  /// What a read lists.
  mutating func list() -> [Int] {
    switch fault {
    case .forgetValue:
      // Found three times, and then no more.
      for value in values where isFaulty(value) { readCounts[value, default: 0] += 1 }
      return values.filter { readCounts[$0, default: 0] <= 3 }
    case .inventValue where values.count % 5 == 3: return values + [1_000_000]
    case .listTwice where values.count % 5 == 3: return values + [values[0]]
    default: return values
    }
  }
}
