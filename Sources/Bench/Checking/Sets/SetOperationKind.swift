/// The kinds of operations of the grow-only set workloads.
package enum SetOperationKind: UInt8, OperationKind {
  case add, read

  package var name: String { self == .add ? "add" : "read" }
}

/// The names in which broadcast and g-set differ.
package struct SetWireNames: Sendable {
  /// The operation that adds an element.
  package let add: StaticString
  /// The member of an add's request that holds the element.
  package let elementMember: StaticString
  /// The member of a read's reply that lists the elements.
  package let listMember: StaticString

  package static let broadcast = SetWireNames(
    add: "broadcast", elementMember: "message", listMember: "messages")
  package static let growOnlySet = SetWireNames(
    add: "add", elementMember: "element", listMember: "value")

  /// Maelstrom's name of a kind of operation.
  package func name(of kind: SetOperationKind) -> String { kind == .add ? "\(add)" : kind.name }
}
