import MKPlatform

/// The times and targets of faults, which depend on the seed and not on the cluster's behaviour.
///
/// Each kind has its own schedule and its own random sequence, so enabling one kind does not shift the
/// others. (Jepsen has a single schedule for kills and pauses, which picks one of the two each time.)
package struct FaultSchedule: Sendable {
  private var flipFlops: [FlipFlop]

  /// Creates a schedule in which the first fault of each kind begins at `start`, the start of the load.
  package init(_ options: FaultOptions, nodeCount: Int, start: Instant, seed: UInt64) {
    precondition(nodeCount > 0, "faults need a node")
    var seeds = SplitMix64(seed: seed)
    flipFlops = []
    for kind in FaultKind.allCases {
      // Draw seeds for disabled kinds too, so that a kind's seeds do not depend on which are enabled.
      let flipFlop = FlipFlop(kind, options, nodeCount: nodeCount, start: start, seeds: &seeds)
      if let flipFlop, options.kinds.contains(kind) { flipFlops.append(flipFlop) }
    }
  }

  /// The time of the next event; `nil` if no more events are scheduled.
  package var nextTime: Instant? { flipFlops.map(\.nextTime).min() }

  /// Returns the earliest event that is due by `time`, or `nil` if none is due yet.
  package mutating func next(until time: Instant) -> FaultEvent? {
    guard
      let index = flipFlops.indices.min(by: { flipFlops[$0].nextTime < flipFlops[$1].nextTime }),
      flipFlops[index].nextTime <= time
    else { return nil }
    return flipFlops[index].next()
  }

  /// Stops scheduling events of these kinds; the caller ends the faults that are still active.
  package mutating func end(_ kinds: Set<FaultKind>) {
    flipFlops.removeAll { kinds.contains($0.kind) }
  }
}
