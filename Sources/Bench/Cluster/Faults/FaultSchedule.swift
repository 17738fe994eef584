import Platform

/// The times and targets of faults; they depend on the seed, and not on the cluster's behaviour.
///
/// Each kind has a schedule of its own and random numbers of its own, so that asking for one more does
/// not move the others. (Jepsen has one schedule for kills and pauses together, which takes one or the
/// other in turn.)
package struct FaultSchedule: Sendable {
  private var flipFlops: [FlipFlop]

  /// The schedule of a load that starts at `start`, when the first fault of each kind begins.
  package init(_ options: FaultOptions, nodeCount: Int, start: Instant, seed: UInt64) {
    precondition(nodeCount > 0, "faults of no nodes")
    var seeds = SplitMix64(seed: seed)
    flipFlops = []
    for kind in FaultKind.allCases {
      // Seeds are drawn for every kind, so that each has its own whichever are wanted.
      let flipFlop = FlipFlop(kind, options, nodeCount: nodeCount, start: start, seeds: &seeds)
      if let flipFlop, options.kinds.contains(kind) { flipFlops.append(flipFlop) }
    }
  }

  /// When the next event is due; `nil` when none ever is.
  package var nextTime: Instant? { flipFlops.map(\.nextTime).min() }

  /// The next event that is due by a time, in the order of time; `nil` when there is none yet.
  package mutating func next(until time: Instant) -> FaultEvent? {
    guard
      let place = flipFlops.indices.min(by: { flipFlops[$0].nextTime < flipFlops[$1].nextTime }),
      flipFlops[place].nextTime <= time
    else { return nil }
    return flipFlops[place].next()
  }

  /// Schedules no more events of these kinds; the caller ends the faults that are under way.
  package mutating func end(_ kinds: Set<FaultKind>) {
    flipFlops.removeAll { kinds.contains($0.kind) }
  }
}
