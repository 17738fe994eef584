/// Which faults are injected into a cluster, and how often.
package struct FaultOptions: Equatable, Sendable {
  package var kinds: Set<FaultKind>
  /// The mean duration of a fault, and the mean time between faults, in seconds (`--nemesis-interval`).
  package var interval: Double
  /// Whether faults that have no effect are skipped.
  ///
  /// With two nodes, half of Maelstrom's partitions block no link.
  package var onlyEffective: Bool

  /// - Precondition: `interval` is positive and finite.
  package init(kinds: Set<FaultKind> = [], interval: Double = 10, onlyEffective: Bool = false) {
    precondition(interval > 0 && interval.isFinite, "the interval must be positive and finite")
    self.kinds = kinds
    self.interval = interval
    self.onlyEffective = onlyEffective
  }
}
