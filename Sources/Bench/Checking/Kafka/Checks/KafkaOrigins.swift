// A value at two offsets has the index of the higher one, so every reply that lists it at the lower
// one seems to jump forward and then back. A lost record makes every poll across it a skip. Jepsen
// counts all of these. They are counted here too, and attributed to the anomaly of the log.

/// The anomalies of the logs that account for anomalies of the clients.
struct KafkaOrigins {
  /// Consecutive offsets that each have an anomaly.
  struct Gap {
    /// The anomaly of the first of them.
    let origin: KafkaAnomaly
    /// The index after the last of them.
    let end: UInt32
  }

  /// The values whose index is meaningless, because they have several offsets or were never sent.
  var misplaced: [ValueID: KafkaAnomaly] = [:]
  /// The gap that directly follows a value in its log.
  var gaps: [ValueID: Gap] = [:]

  /// The anomaly that accounts for a wrong step from one value to another, if any does.
  ///
  /// - Parameter index: the index of each value in its log.
  func origin(from first: ValueID, to second: ValueID, index: [UInt32]) -> KafkaAnomaly? {
    if let origin: KafkaAnomaly = misplaced[first] ?? misplaced[second] { return origin }
    let target: UInt32 = index[Int(second)]
    guard let gap: Gap = gaps[first], index[Int(first)] < target, target <= gap.end else {
      return nil
    }
    return gap.origin
  }
}
