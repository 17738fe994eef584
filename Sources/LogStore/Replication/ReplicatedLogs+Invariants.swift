/// A condition of the replication state that must always hold, but does not.
package struct BrokenInvariant: Error, CustomStringConvertible {
  package let description: String

  /// Throws unless a condition holds.
  package static func require(
    _ condition: Bool, _ invariant: StaticString
  ) throws(BrokenInvariant) {
    if !condition { throw BrokenInvariant(description: "it is not true that \(invariant)") }
  }
}

extension ReplicatedLogs {
  /// Checks the floors, the queues and the totals; the tests call this after each step.
  ///
  /// - Complexity: O(logs × nodes + waiting segments).
  package func checkInvariants(of table: borrowing LogTable) throws(BrokenInvariant) {
    var (byteCount, footprint): (Int, Int) = (0, 0)
    for number in 0..<logCount {
      let log: LogIndex = LogIndex(number)
      let highWatermark: Offset = highWatermark(of: log)
      var lowestFloor: Offset = ownFloor(in: log)
      for node in 0..<own.nodeCount {
        let index: Int = progressIndex(log, node)
        lowestFloor = min(lowestFloor, progress[index].floor)
        byteCount += progress[index].waiting.recordByteCount
        footprint += progress[index].waiting.footprint
        guard let first: Offset = progress[index].waiting.firstOffset,
          let last: Offset = progress[index].waiting.lastOffset
        else { continue }
        try BrokenInvariant.require(
          highWatermark <= first && last < progress[index].floor,
          "waiting records lie between the high watermark and the floor of their author")
      }
      try BrokenInvariant.require(
        highWatermark == lowestFloor && table.endOffset(of: log) <= highWatermark,
        "a log ends below its high watermark, which is the lowest floor")
      try BrokenInvariant.require(own.has(ownFloor(in: log)), "the own floor is an own offset")
    }
    for node in 0..<own.nodeCount {
      var sum: Int64 = 0
      for number in 0..<logCount { sum += floor(of: node, in: LogIndex(number)).floorSumTerm }
      try BrokenInvariant.require(sum == floorSum(of: node), "the floor sums are up to date")
    }
    try BrokenInvariant.require(
      byteCount == waitingByteCount && footprint == waitingFootprint,
      "the totals of the waiting records are the sums over all queues")
    try BrokenInvariant.require(
      table.segmentFootprint + waitingFootprint <= recordCharge + logCount * segmentChargePerLog,
      "the segments take no more memory than their charge")
  }
}
