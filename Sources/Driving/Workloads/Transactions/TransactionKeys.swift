import Checking

/// What the keys of a transaction workload hold; all else the two workloads have in common.
protocol TransactionKeys {
  /// Maelstrom's name of the workload.
  static var workloadName: String { get }
  static var style: TransactionStyle { get }
  /// How a write is called on the wire.
  static var writeName: StaticString { get }
  /// The same with the quote and the comma that follow it.
  static var guessedWriteName: StaticString { get }
}

/// One value each, which a write replaces: txn-rw-register.
enum RegisterKeys: TransactionKeys {
  static let workloadName = "txn-rw-register"
  static let style = TransactionStyle.registers
  static var writeName: StaticString { "w" }
  static var guessedWriteName: StaticString { "w\"," }
}

/// A list each, at whose end a write adds a value: txn-list-append.
enum ListKeys: TransactionKeys {
  static let workloadName = "txn-list-append"
  static let style = TransactionStyle.lists
  static var writeName: StaticString { "append" }
  static var guessedWriteName: StaticString { "append\"," }
}
