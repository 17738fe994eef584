/// The kinds of operations of the g-counter and pn-counter workloads.
package enum CounterOperationKind: UInt8, OperationKind {
  case add, read

  package var name: String { self == .add ? "add" : "read" }
}

/// The workload-specific data of a counter operation.
package struct CounterDetail: OperationDetail {
  package typealias Kind = CounterOperationKind

  /// An add's delta; the value of a read that was ok.
  let value: Int64
  /// Whether this is a read of the final phase; Maelstrom checks only those.
  let isFinal: Bool
}

/// One operation of one client of a counter workload.
package typealias CounterOperation = Operation<CounterDetail>

extension CounterOperation {
  /// The delta of an add.
  package var delta: Int64 { detail.value }
  /// The value of a read that was ok.
  package var value: Int64 { detail.value }
  package var isFinalRead: Bool { kind == .read && detail.isFinal }
}
