import Checking

/// What transactions are made of, and what is asked of them.
package struct TransactionOptions: Equatable, Sendable {
  /// How many reads and writes one has at most.
  package var lengthMax = 4
  package var models = ConsistencyModels.default
}
