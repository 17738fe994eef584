/// The kinds of operations of the lin-kv workload.
package enum RegisterOperationKind: UInt8, OperationKind {
  case read, write, compareAndSet

  package var name: String {
    switch self {
    case .read: "read"
    case .write: "write"
    case .compareAndSet: "cas"
    }
  }
}

/// The number of a register's value: the generator's own, `RegisterHistory.unset`, or one of
/// `RegisterHistory.inventedValue(_:)`.
package typealias RegisterValue = UInt32

/// The workload-specific data of a register operation.
package struct RegisterDetail: OperationDetail {
  package typealias Kind = RegisterOperationKind

  let key: UInt32
  /// The result of a read, the value of a write, or the expected value of a cas.
  let first: RegisterValue
  /// The new value of a cas.
  let second: RegisterValue
}

/// One operation of one client of the lin-kv workload.
package typealias RegisterOperation = Operation<RegisterDetail>

extension RegisterOperation {
  /// The register's number.
  package var key: UInt32 { detail.key }
  /// The result of a read that was ok.
  package var readValue: RegisterValue { detail.first }
  /// The new value of a write or a cas.
  package var newValue: RegisterValue { kind == .write ? detail.first : detail.second }
  /// The expected value of a cas.
  package var expectedValue: RegisterValue { detail.first }
}
