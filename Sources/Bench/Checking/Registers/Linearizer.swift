import MKPlatform

// Just-in-time linearization (Lowe, "Testing for linearizability", 2017) of one key.
//
// Invocations and completions are processed in time order, while tracking every possibility of which
// operations have taken effect so far:
//
//     w1  |-----------|             possibilities when r ends, if r read 1:
//     w2     |-----------|          {w1}   {w2, w1}
//     r         |---|
//
// 1. An invocation opens an operation, which occupies a slot (one bit) until it completes.
// 2. At its completion the operation must have taken effect. Possibilities in which it has are retained.
//    The others are extended by applying open operations, in every order, until it has. Nothing is applied
//    earlier than necessary, because the other open operations can still take effect later.
// 3. If no possibility is left, the history is not linearizable.
//
// There are three optimizations:
// - A read takes effect as soon as the register holds the value that it returned. It changes nothing, so
//   delaying it cannot help.
// - A possibility that is covered by one already seen is not explored (`PossibilitySet`).
// - Identical optional operations take effect in invocation order, since they all stay open forever.
//
// With n concurrent writes there are up to 2ⁿ possibilities, so this suits a few clients per key, as in the
// workload. The search gives up at a limit on the possibilities, and at a limit on its work that is linear
// in the operations.

/// Decides whether the operations of one key are linearizable.
struct Linearizer {
  enum Result: Equatable {
    case linearizable
    /// No linearization lets the operation at this index take effect before its completion.
    case stuck(at: Int)
    case undecided
  }

  /// The limits on simultaneous possibilities and open operations, beyond which the search gives up.
  private static let possibilityCountMax = 20_000
  private static let slotCount = 64

  /// How many comparisons of possibilities each operation adds to the budget of a run.
  private static let comparisonsPerOperation: Int = 100_000

  /// The comparisons that a run may make in addition to those; about a second's worth by default.
  private let baseBudget: Int
  /// The total number of comparisons at which the current run gives up.
  private var comparisonLimit: Int = 0
  private var current: [Possibility] = []
  private var seen = PossibilitySet()
  private var retained = PossibilitySet()
  private var unexplored: [Possibility] = []

  private var open: [KeyOperation?] = Array(repeating: nil, count: slotCount)
  private var openWrites: UInt64 = 0
  private var openReads: UInt64 = 0
  private var optional: [KeyOperation] = []

  init(baseBudget: Int = 300_000_000) { self.baseBudget = baseBudget }

  private var comparisonCount: Int { seen.comparisonCount + retained.comparisonCount }

  /// Searches for a linearization.
  ///
  /// - Parameters:
  ///   - operations: the operations in invocation order.
  ///   - values: the possible initial values of the register.
  mutating func run(_ operations: [KeyOperation], from values: [RegisterValue]) -> Result {
    current = values.map { Possibility(value: $0, done: 0, used: 0) }
    comparisonLimit = comparisonCount + baseBudget
    openWrites = 0
    openReads = 0
    optional.removeAll(keepingCapacity: true)
    var slots = [UInt8](repeating: 0, count: operations.count)
    let required = operations.indices.filter { operations[$0].isRequired }
    let ends = required.sorted { operations[$0].ended }

    var next = 0
    for index in ends {
      // Equal times prove no order, so an operation that begins at this end overlaps it.
      while next < operations.count, operations[next].invoked <= operations[index].ended {
        guard begin(operations[next], slot: &slots[next]) else { return .undecided }
        next += 1
      }
      comparisonLimit += Self.comparisonsPerOperation
      guard end(slot: UInt64(slots[index])) else { return .undecided }
      if current.isEmpty { return .stuck(at: index) }
    }
    return .linearizable
  }

  /// Opens an operation.
  ///
  /// - Returns: `false` if too many operations are open.
  private mutating func begin(_ operation: KeyOperation, slot: inout UInt8) -> Bool {
    guard operation.isRequired else {
      optional.append(operation)
      return optional.count <= Self.slotCount
    }
    let free = (~(openWrites | openReads)).trailingZeroBitCount
    guard free < Self.slotCount else { return false }
    slot = UInt8(free)
    open[free] = operation
    if operation.kind == .read {
      openReads |= 1 << UInt64(free)
      for index in current.indices where operation.apply(to: current[index].value) != nil {
        current[index].done |= 1 << UInt64(free)
      }
    } else {
      openWrites |= 1 << UInt64(free)
    }
    return true
  }

  /// Completes an operation and retains the possibilities in which it has taken effect.
  ///
  /// - Returns: `false` if the search exceeds its limits.
  private mutating func end(slot: UInt64) -> Bool {
    let bit: UInt64 = 1 << slot
    defer {
      openReads &= ~bit
      openWrites &= ~bit
    }
    // Fast path: the operation has already taken effect in every possibility.
    if current.allSatisfy({ $0.done & bit != 0 }) {
      for index in current.indices { current[index].done &= ~bit }
      return true
    }
    seen.removeAll()
    retained.removeAll()
    seen.reads = openReads & ~bit
    retained.reads = openReads & ~bit
    unexplored.removeAll(keepingCapacity: true)
    for possibility in current { reach(possibility, bit) }
    while let possibility = unexplored.popLast() {
      explore(possibility, bit)
      if seen.count + retained.count > Self.possibilityCountMax { return false }
      if comparisonCount > comparisonLimit { return false }
    }
    current.removeAll(keepingCapacity: true)
    current += retained.elements
    return true
  }

  private mutating func reach(_ possibility: Possibility, _ bit: UInt64) {
    if possibility.done & bit != 0 {
      var ended = possibility
      ended.done &= ~bit
      _ = retained.insert(ended)
    } else if seen.insert(possibility) {
      unexplored.append(possibility)
    }
  }

  /// Extends a possibility by each open operation that can take effect next.
  private mutating func explore(_ possibility: Possibility, _ bit: UInt64) {
    var rest = openWrites & ~possibility.done
    while rest != 0 {
      let slot = rest.trailingZeroBitCount
      rest &= rest - 1
      guard let value = open[slot]?.apply(to: possibility.value) else { continue }
      var next = possibility
      next.value = value
      next.done |= 1 << UInt64(slot)
      satisfyReads(&next)
      reach(next, bit)
    }
    for index in optional.indices where possibility.used & 1 << UInt64(index) == 0 {
      guard let value = optional[index].apply(to: possibility.value), value != possibility.value,
        !hasUnusedTwin(before: index, possibility)
      else { continue }
      var next = possibility
      next.value = value
      next.used |= 1 << UInt64(index)
      satisfyReads(&next)
      reach(next, bit)
    }
  }

  private func satisfyReads(_ possibility: inout Possibility) {
    var rest = openReads & ~possibility.done
    while rest != 0 {
      let slot = rest.trailingZeroBitCount
      rest &= rest - 1
      if open[slot]?.apply(to: possibility.value) != nil { possibility.done |= 1 << UInt64(slot) }
    }
  }

  private func hasUnusedTwin(before index: Int, _ possibility: Possibility) -> Bool {
    let operation = optional[index]
    return optional[..<index].indices.contains { earlier in
      let other = optional[earlier]
      return possibility.used & 1 << UInt64(earlier) == 0 && other.kind == operation.kind
        && other.first == operation.first && other.second == operation.second
    }
  }
}
