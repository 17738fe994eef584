import MKExplaining

/// The parameters of the transaction workloads, and the consistency models to check.
package struct TransactionOptions: Equatable, Sendable {
  /// The maximum number of reads and writes in a transaction.
  package var lengthMax = 4
  package var models = ConsistencyModels.default
}
