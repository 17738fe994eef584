/// The kinds of operations of the transaction workloads.
package enum TransactionOperationKind: UInt8, OperationKind {
  case txn

  package var name: String { "txn" }
}

/// What the keys of a transaction workload hold: txn-rw-register or txn-list-append.
package enum TransactionStyle: Sendable {
  case registers, lists
}

/// The number of a value that is written once to its key: the generator's own, counting up from 1, or
/// one of `TransactionHistory.inventedValue(_:)`.
package typealias TransactionValue = UInt32

/// The workload-specific data of a transaction: a range of `TransactionHistory.steps`.
package struct TransactionDetail: OperationDetail {
  package typealias Kind = TransactionOperationKind

  let firstStep: UInt32
  let stepCount: UInt32
  /// Whether the steps of the reply differ from those of the request.
  let isAltered: Bool
}

/// One transaction of one client.
package typealias TransactionOperation = Operation<TransactionDetail>

extension TransactionOperation {
  package var steps: Range<Int> {
    Int(detail.firstStep)..<Int(detail.firstStep) + Int(detail.stepCount)
  }
}

/// One read or write of a transaction: Elle's micro-operation.
package struct TransactionStep: Equatable, Sendable {
  /// The key's index in `TransactionHistory.keyNames`.
  package let key: UInt32
  /// The value written or read; for a list read, its start index in `TransactionHistory.elements`.
  package let value: UInt32
  private let countAndKind: UInt32

  init(key: UInt32, written value: TransactionValue) {
    self.key = key
    self.value = value
    countAndKind = 1 << 31
  }

  init(key: UInt32, read value: UInt32, count: UInt32) {
    self.key = key
    self.value = value
    countAndKind = count
  }

  /// Whether the step is a write or an append.
  package var isWrite: Bool { countAndKind >> 31 == 1 }

  var isNull: Bool { !isWrite && value == TransactionHistory.unset }

  /// The list that a read returned, as a range of `TransactionHistory.elements`.
  var list: Range<Int> {
    isNull ? 0..<0 : Int(value)..<Int(value) + Int(countAndKind & ~(1 << 31))
  }
}
