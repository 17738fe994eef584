/// One occurrence of a transaction anomaly.
///
/// Transactions are indices in `TransactionHistory.operations`, and reads and writes are indices in its `steps`.
package enum TransactionFinding {
  // One read.

  /// A read returned a value that was never written to its key. `isKeyUnwritten` is set if no write of that
  /// key is known to have reached the reader's node.
  case neverWritten(read: Int, TransactionValue, isKeyUnwritten: Bool)
  /// A read returned a value from a transaction that was refused.
  case refusedWrite(read: Int, TransactionValue, writer: Int)
  /// A read returned a value from a transaction that began after the reader had ended.
  case laterWrite(read: Int, TransactionValue, writer: Int)
  /// A read returned a value from a transaction that wrote the key again.
  case intermediateWrite(read: Int, TransactionValue, writer: Int)
  /// A read contradicts an earlier step of its own transaction.
  case contradiction(read: Int, earlierStep: Int)
  /// A read returned what its own transaction appends later.
  case ownLaterWrite(read: Int, write: Int)
  /// A list has an element twice.
  case repeatedElement(read: Int, TransactionValue)
  /// A list differs, at an index, from the longest read of its key.
  case divergence(read: Int, longestRead: Int, index: Int)

  // Several transactions.

  /// Two reads of one transaction saw one write of another, and missed a second one.
  case fracture(seenBy: Int, missedBy: Int, writer: Int)
  /// A transaction read the same value as an earlier one, and both then wrote the key.
  case lostUpdate(read: Int, earlierUpdater: Int)
  /// Each of these writes replaced the value of the one before it, and the first that of the last.
  case versionCycle(writes: [Int])
  /// Each dependency leads to the transaction at which the next begins, and the last to the first.
  case cycle([Dependency])
  /// Two transactions wrote the same value to a key.
  case doubleWrite(Int, Int, key: UInt32, TransactionValue)

  // The whole run.

  /// The steps of a reply are not those of its request.
  case altered(transaction: Int)
  /// No transaction depends on another.
  case noDependencies
  /// These nodes only ever returned their own writes.
  case isolated(nodes: [UInt32])
}
