import MKPlatform

// Prepares the operations of one key for linearization.
//
// Failed operations and unanswered reads have no effect and are left out. An ok operation is *required*: it
// takes effect between its invocation and its completion. One with an unknown outcome is *optional*: it
// takes effect at any time after its invocation, or never.

/// The fields of a register operation that linearization needs.
struct KeyOperation {
  let number: UInt32
  let kind: RegisterOperationKind
  let first: RegisterValue
  let second: RegisterValue
  let invoked: Int64
  /// The time by which the operation had taken effect; `Int64.max` if that is unknown.
  var ended: Int64

  var isRequired: Bool { ended != .max }

  /// The register's value after the operation; `nil` if it cannot take effect on `value`.
  func apply(to value: RegisterValue) -> RegisterValue? {
    switch kind {
    case .read:
      // Knossos's cas-register lets a read of nil pass in every state.
      value == first || first == RegisterHistory.unset ? value : nil
    case .write: first
    case .compareAndSet: value == first ? second : nil
    }
  }
}

/// The required and optional operations, grouped by key.
struct OperationsByKey {
  private let groups: OperationGroups
  private let history: RegisterHistory

  /// - Complexity: O(operations).
  init(_ history: RegisterHistory) {
    self.history = history
    groups = history.operations.grouped {
      $0.outcome == .ok || $0.outcome == .info && $0.kind != .read ? Int($0.key) : nil
    }
  }

  /// The operations of a key, in invocation order.
  func operations(of key: UInt32) -> [KeyOperation] {
    let operations = groups[Int(key)].map { number in
      let operation = history.operations[Int(number)]
      return KeyOperation(
        number: number, kind: operation.kind, first: operation.detail.first,
        second: operation.detail.second, invoked: operation.invoked,
        ended: operation.outcome == .ok ? operation.completed : .max)
    }
    return operations.sorted(on: \.invoked)
  }
}
