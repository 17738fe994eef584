/// Changes that must be stored, on disk for instance, before the replies in the same outbox are written.
///
/// The pipeline calls `keep` in a stage of its own between serving and writing: one block after the
/// other, in the order in which they were served, and while the next one is being served. So a service
/// that is shared by two threads has a ledger in each outbox, and adds to the one that it is given.
package protocol Ledger: AnyObject {
  /// Stores the changes and empties the ledger; called after each block, even if there are none.
  ///
  /// - Throws: why it cannot be kept. Nothing is written from then on, and the pipeline ends.
  func keep() throws(ServiceFailure)
}

/// Why a service cannot go on.
@usableFromInline
package struct ServiceFailure: Error, Equatable, Sendable {
  /// A sentence without a full stop, for the operator.
  package let reason: String

  package init(_ reason: String) {
    self.reason = reason
  }
}
