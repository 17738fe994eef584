/// The kinds of operations of the unique-ids workload.
package enum UniqueIDsOperationKind: UInt8, OperationKind {
  case generate

  package var name: String { "generate" }
}

/// The workload-specific data of a unique-ids operation: the location of its id in `UniqueIDsHistory`.
package struct UniqueIDsDetail: OperationDetail {
  package typealias Kind = UniqueIDsOperationKind

  let firstWord: Int
  let byteCount: UInt32

  /// The detail of an operation without an id.
  package static let none = UniqueIDsDetail(firstWord: 0, byteCount: 0)
}

/// One operation of one client of the unique-ids workload.
package typealias UniqueIDsOperation = Operation<UniqueIDsDetail>
