/// What the network and the injected faults did in a run, which a history does not show.
///
/// All times are nanoseconds from the start of the run.
package struct RunConditions: Sendable {
  /// The circumstances that only the network shows.
  package var circumstances: Circumstances = []
  /// The periods from the arrival of a message until the next message that was lost, in order.
  package var connectedPeriods: [ClosedRange<Int64>] = []
  /// The longest time that a message took to arrive.
  package var longestDelay: Int64 = 0
  /// The periods in which a node was killed or paused.
  package var downtimes: [NodePeriod] = []

  package init() {}
}

/// A period of time on one node, in nanoseconds from the start of the run.
package struct NodePeriod: Equatable, Sendable {
  package let node: Int
  package let period: ClosedRange<Int64>

  package init(node: Int, period: ClosedRange<Int64>) {
    self.node = node
    self.period = period
  }
}

/// The conditions under which a correct node has an anomaly too, with the facts that decide it.
package enum Excuse: Sendable {
  /// Writes could not reach other nodes in time.
  ///
  /// Each of `chances` runs from a write to a read of its key on another node.
  case isolation(loadNanoseconds: Int64, chances: [ClosedRange<Int64>])
  /// The nodes were down while these requests waited for replies.
  case downtime(requests: [NodePeriod])

  /// How long a correct node may hold a write back, to send it in a batch.
  static let batchingNanoseconds: Int64 = 1_000_000_000
  /// How many reads must have had the chance to see another node's write.
  private static let chanceCountMin: Int = 20

  /// Whether the conditions of the run account for the anomaly.
  package func holds(under conditions: RunConditions) -> Bool {
    switch self {
    case .isolation(let loadNanoseconds, let chances):
      if conditions.circumstances.contains(.silence) {
        return loadNanoseconds < Self.batchingNanoseconds * 3 / 2
      }
      return Self.count(chances, under: conditions) < Self.chanceCountMin
    case .downtime(let requests):
      return requests.allSatisfy { request in
        conditions.downtimes.contains {
          $0.node == request.node && $0.period.overlaps(request.period)
        }
      }
    }
  }

  /// Counts the chances that left time for a batch and a round trip, without a lost message.
  private static func count(_ chances: [ClosedRange<Int64>], under conditions: RunConditions) -> Int
  {
    let needed: Int64 = batchingNanoseconds + 2 * min(conditions.longestDelay, .max / 4)
    let periods: [ClosedRange<Int64>] = conditions.connectedPeriods.filter {
      $0.upperBound - $0.lowerBound >= needed
    }
    return chances.count { chance in
      chance.upperBound - chance.lowerBound >= needed
        && periods.contains { $0.contains(chance.lowerBound) && $0.contains(chance.upperBound) }
    }
  }
}
