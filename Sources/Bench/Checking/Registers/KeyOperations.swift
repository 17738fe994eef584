import Platform

// The operations of one key, ready to be put in order.
//
// Failed operations and unanswered reads have no effect and are left out. An ok operation is
// *required*: it takes effect between its beginning and its end. One with an unknown outcome is
// *optional*: it takes effect at any time after its beginning, or never.

/// One operation on a register, as far as an order is concerned.
struct KeyOperation {
  let number: UInt32
  let kind: RegisterOperationKind
  let first: RegisterValue
  let second: RegisterValue
  let invoked: Int64
  /// When it had taken effect; `Int64.max` if that is unknown.
  var ended: Int64

  var isRequired: Bool { ended != .max }

  /// The value after it; nil if it cannot take effect.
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

/// The operations that can matter, grouped by key.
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

  /// The operations of a key, in the order of their beginnings.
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
