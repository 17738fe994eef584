/// Changes that must be persisted before the replies in the same outbox are written.
///
/// The pipeline calls `persist` in a stage of its own between executing and writing: block by block, in the
/// order of execution, while the next block executes. A service that two threads share therefore has
/// pending writes in each outbox, and adds to those of the outbox that it is given.
package protocol PendingWrites: AnyObject {
  /// Persists the changes and clears them; called after each block, even if there are none.
  ///
  /// - Throws: the reason for a failure. The pipeline then writes no more replies and ends.
  func persist() throws(ServiceFailure)
}

/// Why a service cannot continue.
@usableFromInline
package struct ServiceFailure: Error, Equatable, Sendable {
  /// A sentence without a full stop, for the operator.
  package let reason: String

  package init(_ reason: String) {
    self.reason = reason
  }
}
