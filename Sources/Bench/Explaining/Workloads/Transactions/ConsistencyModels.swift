import MKChecking

/// The consistency models that were requested together.
///
/// Each checked model forbids everything that the weaker ones forbid, so only the strongest matters.
package struct ConsistencyModels: Equatable, Sendable {
  /// The names as they were given.
  package let names: [String]
  package let strongest: ConsistencyModel

  package static let `default` = ConsistencyModels(
    names: [ConsistencyModel.strictSerializable.rawValue], strongest: .strictSerializable)

  private init(names: [String], strongest: ConsistencyModel) {
    self.names = names
    self.strongest = strongest
  }

  /// Parses comma-separated names, with or without spaces; `nil` if a name is unknown.
  ///
  /// Maelstrom requires a space on either side of a comma.
  package init?(_ text: String) {
    let names = text.split(separator: ",", omittingEmptySubsequences: false).map {
      $0.split(separator: " ").joined(separator: " ")
    }
    let models = names.compactMap { ConsistencyModel(rawValue: $0) ?? Self.model(impliedBy: $0) }
    guard models.count == names.count, let strongest = models.max() else { return nil }
    self.init(names: names, strongest: strongest)
  }

  /// The other names in `elle.consistency-model`, each with the strongest checked model that it implies.
  ///
  /// Single-object models forbid no transactional anomaly; here they map to the weakest model.
  private static let implied: [(model: ConsistencyModel, names: String)] = [
    (
      .readUncommitted,
      "PL-1 strong-PL-1 strong-session-PL-1 strong-read-uncommitted "
        + "strong-session-read-uncommitted linearizable sequential causal PRAM monotonic-reads "
        + "monotonic-writes read-your-writes writes-follow-reads"
    ),
    (
      .readCommitted,
      "PL-2 strong-PL-2 strong-session-PL-2 strong-read-committed strong-session-read-committed "
        + "PL-2L monotonic-view PL-MSR monotonic-snapshot-read PL-CS cursor-stability PL-2+ "
        + "consistent-view PL-FCV forward-consistent-view PL-3U update-serializable"
    ),
    (.monotonicAtomicView, "PL-2.99 repeatable-read"),
    (
      .readAtomic,
      "ROLA update-atomic causal-cerone prefix parallel-snapshot-isolation PL-SI snapshot-isolation "
        + "strong-session-snapshot-isolation strong-snapshot-isolation"
    ),
    (.serializable, "PL-3 conflict-serializable strong-session-serializable"),
    (.serializable, "view-serializable 1SR session-serializable"),
    (.strictSerializable, "PL-SS strong-serializable"),
  ]

  private static func model(impliedBy name: String) -> ConsistencyModel? {
    implied.first { $0.names.split(separator: " ").contains(name[...]) }?.model
  }
}
