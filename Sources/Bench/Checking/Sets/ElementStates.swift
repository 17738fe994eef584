import MKPlatform

// The state that set-full tracks for each element, at the end of a run.
//
// Jepsen visits all elements at each read. Here the reads are processed one node at a time, and an element
// is visited only when it appears or vanishes:
//
//     reads of n0     r0   r1   r2   r3   r4   r5
//     element 7       ·    ─────────────    ·     ·      listed by r1 to r3, missing in r0 and from r4 on
//
// - *known*: the first operation, by completion, that acknowledged or listed the element: an add, or a read
//   in which it appeared.
// - *last present*, *last absent*: the last-invoked read that listed the element, or that lacked it after
//   it was created. Within a sequence of reads in which the element does not change, only the last-invoked
//   read is a candidate (`LatestReads`).
//
// Reads with equal invocation times are ordered by completion.

/// For each element: the operation that made it known, and the last reads that listed and lacked it.
struct ElementStates {
  static let none = UInt32.max

  private(set) var known: [UInt32]
  private(set) var lastPresent: [UInt32]
  private(set) var lastAbsent: [UInt32]

  /// Computes the states from a complete history.
  ///
  /// - Complexity: O(operations + changes + nodes * elements).
  init(_ history: SetHistory) {
    let count = Int(history.createdCount)
    known = Array(repeating: Self.none, count: count)
    lastPresent = known
    lastAbsent = known
    findKnown(history)
    for reads in history.readsByNode() where !reads.isEmpty { findLast(history, reads) }
  }

  private mutating func findKnown(_ history: SetHistory) {
    for (number, operation) in history.operations.enumerated() where operation.outcome == .ok {
      if operation.kind == .add {
        markKnown(operation.element()..<operation.element() + 1, by: number)
        continue
      }
      for index in operation.changes() where !history.changes[index].hasVanished {
        markKnown(history.changes[index].elements, by: number)
      }
    }
  }

  private mutating func markKnown(_ elements: Range<SetElement>, by number: Int) {
    for element in elements where known[Int(element)] == Self.none {
      known[Int(element)] = UInt32(number)
    }
  }

  /// Updates `lastPresent` and `lastAbsent` from the reads of one node.
  private mutating func findLast(_ history: SetHistory, _ reads: [UInt32]) {
    var streaks = [Streak](repeating: Streak(start: 0, isListed: false), count: known.count)
    var createdCount = 0
    var latest = LatestReads()
    for (ordinal, number) in reads.enumerated() {
      let read = history.operations[Int(number)]
      for element in createdCount..<max(createdCount, Int(read.detail.createdCount)) {
        streaks[element] = Streak(start: ordinal, isListed: false)
      }
      createdCount = max(createdCount, Int(read.detail.createdCount))
      for index in read.changes() {
        let change = history.changes[index]
        for element in change.elements {
          let streak = streaks[Int(element)]
          if streak.start < ordinal { endStreak(Int(element), streak, latest, history) }
          streaks[Int(element)] = Streak(start: ordinal, isListed: !change.hasVanished)
        }
      }
      latest.append(ordinal, number, invoked: read.invoked)
    }
    for element in 0..<createdCount { endStreak(element, streaks[element], latest, history) }
  }

  /// Consecutive reads of one node that all list an element or all lack it.
  private struct Streak {
    private let startAndSide: UInt32

    init(start: Int, isListed: Bool) { startAndSide = UInt32(start) << 1 | (isListed ? 1 : 0) }

    var start: Int { Int(startAndSide >> 1) }
    var isListed: Bool { startAndSide & 1 == 1 }
  }

  /// Records a streak that ends with the most recently appended one.
  private mutating func endStreak(
    _ element: Int, _ streak: Streak, _ latest: LatestReads, _ history: SetHistory
  ) {
    let read = latest.latest(from: streak.start)
    if streak.isListed {
      if Self.isLater(read, than: lastPresent[element], history) {
        lastPresent[element] = read.number
      }
    } else if Self.isLater(read, than: lastAbsent[element], history) {
      lastAbsent[element] = read.number
    }
  }

  private static func isLater(
    _ read: LatestReads.Read, than other: UInt32, _ history: SetHistory
  ) -> Bool {
    if other == none { return true }
    if other == read.number { return false }
    return (history.operations[Int(other)].invoked, other) < (read.invoked, read.number)
  }
}

/// Finds the last-invoked read in any suffix of a sequence of reads.
///
/// Only a read that was invoked later than all its successors can be the answer, so the others are dropped.
/// The stack is therefore no longer than the number of concurrent readers.
struct LatestReads {
  struct Read {
    let ordinal: Int
    let number: UInt32
    let invoked: Int64
  }

  private var reads: [Read] = []

  /// Appends a read, whose `ordinal` in the sequence must be higher than all previous ones.
  mutating func append(_ ordinal: Int, _ number: UInt32, invoked: Int64) {
    while let last = reads.last, (last.invoked, last.number) < (invoked, number) {
      reads.removeLast()
    }
    reads.append(Read(ordinal: ordinal, number: number, invoked: invoked))
  }

  /// The last-invoked read among those from `ordinal` on.
  ///
  /// - Precondition: such a read exists.
  func latest(from ordinal: Int) -> Read {
    reads[lowerBound(in: reads.indices) { reads[$0].ordinal < ordinal }]
  }
}
