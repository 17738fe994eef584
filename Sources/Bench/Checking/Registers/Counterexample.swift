import MKPlatform

// Finds the shortest sequence of operations that is not linearizable from any initial value.
//
// The linearizer may fail at an operation that follows thousands of unrelated ones, so the counterexample
// is minimized:
//
// 1. Only the last n required operations, by completion, up to the failing one stay required, and the
//    register may initially hold any value that could have been written. n is doubled until linearization
//    fails and is then narrowed by binary search. More operations are never easier to linearize, so this
//    finds the least n.
// 2. Each of these operations is then removed in turn, and stays removed if linearization still fails.
//
// An operation that is no longer required becomes optional if it overlaps the sequence, because a removed
// write may take effect within it. So no other operation can make the result linearizable. A removed read
// has no effect and is dropped.

/// A minimized set of operations on one key that is not linearizable.
struct Counterexample {
  /// Their indices among the key's operations, in invocation order.
  private(set) var indices: [Int]
  /// Whether the operations fail to linearize only because the register was initially unset.
  private(set) var needsUnsetStart: Bool

  /// Longer sequences skip step 2, which is quadratic.
  private static let minimizedCountMax = 200

  private let operations: [KeyOperation]
  private let end: Int64
  private let values: [RegisterValue]

  /// Finds the sequence that ends with the operation at which the linearizer failed.
  init(_ operations: [KeyOperation], stuckAt index: Int) {
    self.operations = operations
    let end = operations[index].ended
    self.end = end
    var values: Set = [RegisterHistory.unset]
    for operation in operations where operation.invoked <= end && operation.kind != .read {
      values.insert(operation.kind == .write ? operation.first : operation.second)
    }
    self.values = values.sorted(on: \.self)
    indices = []
    needsUnsetStart = false

    let all = operations.indices.filter {
      operations[$0].isRequired && (operations[$0].ended, $0) <= (end, index)
    }
    minimize(all.sorted { operations[$0].ended })
  }

  private mutating func minimize(_ all: [Int]) {
    var count = 1
    while count < all.count, !hasNoOrder(all.suffix(count)) { count *= 2 }
    if count >= all.count {
      count = all.count
      needsUnsetStart = !hasNoOrder(all[...])
    }
    if !needsUnsetStart {
      count = lowerBound(in: count / 2 + 1..<count) { !hasNoOrder(all.suffix($0)) }
    }
    var remaining = Array(all.suffix(count))
    if remaining.count <= Self.minimizedCountMax {
      for index in remaining.dropLast() {
        let rest = remaining.filter { $0 != index }
        if hasNoOrder(rest[...]) { remaining = rest }
      }
    }
    indices = remaining.sorted(on: \.self)
  }

  /// Whether these operations are not linearizable when all others are optional.
  private func hasNoOrder(_ required: ArraySlice<Int>) -> Bool {
    let isRequired = Set(required.map { operations[$0].number })
    let start = required.map { operations[$0].invoked }.min() ?? end
    var chosen: [KeyOperation] = []
    for index in operations.indices where operations[index].invoked <= end {
      var operation = operations[index]
      if !isRequired.contains(operation.number) {
        // A write that ended before the start only produces one of the possible initial values.
        guard operation.kind != .read, needsUnsetStart || operation.ended >= start else { continue }
        operation.ended = .max
      }
      chosen.append(operation)
    }
    // This runs up to a few hundred times, and giving up only makes the counterexample longer.
    var linearizer: Linearizer = Linearizer(baseBudget: 2_000_000)
    let result = linearizer.run(chosen, from: needsUnsetStart ? [RegisterHistory.unset] : values)
    if case .stuck = result { return true }
    return false
  }
}
