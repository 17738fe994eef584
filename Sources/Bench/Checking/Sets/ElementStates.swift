import Platform

// What set-full knows of each element at the end of a run.
//
// Jepsen goes through all elements at each read. Here the reads of one node are gone through after those
// of another, and only where an element comes or vanishes something is done for it:
//
//     reads of n0     r0   r1   r2   r3   r4   r5
//     element 7       ·    ─────────────    ·     ·      listed by r1 to r3, missing in r0 and in r4 on
//
// - *known*: the first operation, by completion, that acknowledged or listed it: an add, or a read in
//   which it came.
// - *last present*, *last absent*: of all reads that listed it, or lacked it though it had been made, the
//   one that began last. For each stretch of reads in which nothing changed for the element that is the
//   read of the stretch that began last (`LatestReads`).
//
// Two reads that began at one time are taken to have begun in the order in which they ended.

/// For each element: what made it known, and which reads found it, and missed it, last.
struct ElementStates {
  static let none = UInt32.max

  private(set) var known: [UInt32]
  private(set) var lastPresent: [UInt32]
  private(set) var lastAbsent: [UInt32]

  /// Reads a whole history.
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
        note(operation.element()..<operation.element() + 1, knownBy: number)
        continue
      }
      for index in operation.changes() where !history.changes[index].hasVanished {
        note(history.changes[index].elements, knownBy: number)
      }
    }
  }

  private mutating func note(_ elements: Range<SetElement>, knownBy number: Int) {
    for element in elements where known[Int(element)] == Self.none {
      known[Int(element)] = UInt32(number)
    }
  }

  /// Goes through the reads of one node.
  private mutating func findLast(_ history: SetHistory, _ reads: [UInt32]) {
    var stretches = [Stretch](repeating: Stretch(start: 0, isListed: false), count: known.count)
    var madeCount = 0
    var latest = LatestReads()
    for (place, number) in reads.enumerated() {
      let read = history.operations[Int(number)]
      for element in madeCount..<max(madeCount, Int(read.detail.createdCount)) {
        stretches[element] = Stretch(start: place, isListed: false)
      }
      madeCount = max(madeCount, Int(read.detail.createdCount))
      for index in read.changes() {
        let change = history.changes[index]
        for element in change.elements {
          let stretch = stretches[Int(element)]
          if stretch.start < place { note(Int(element), stretch, latest, history) }
          stretches[Int(element)] = Stretch(start: place, isListed: !change.hasVanished)
        }
      }
      latest.append(place, number, invoked: read.invoked)
    }
    for element in 0..<madeCount { note(element, stretches[element], latest, history) }
  }

  /// Reads one after another, of one node, that all list an element or all lack it.
  private struct Stretch {
    private let startAndSide: UInt32

    init(start: Int, isListed: Bool) { startAndSide = UInt32(start) << 1 | (isListed ? 1 : 0) }

    var start: Int { Int(startAndSide >> 1) }
    var isListed: Bool { startAndSide & 1 == 1 }
  }

  /// Notes a stretch that ends with the latest of the reads.
  private mutating func note(
    _ element: Int, _ stretch: Stretch, _ latest: LatestReads, _ history: SetHistory
  ) {
    let read = latest.latest(from: stretch.start)
    if stretch.isListed {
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

/// Says which of the latest reads, from any one on, began last.
///
/// Only a read that began later than all after it is ever the answer, and the others are dropped: what
/// stays is as long as there are clients that read at once.
struct LatestReads {
  struct Read {
    let place: Int
    let number: UInt32
    let invoked: Int64
  }

  private var reads: [Read] = []

  /// Appends a read, whose place is higher than all before it.
  mutating func append(_ place: Int, _ number: UInt32, invoked: Int64) {
    while let last = reads.last, (last.invoked, last.number) < (invoked, number) {
      reads.removeLast()
    }
    reads.append(Read(place: place, number: number, invoked: invoked))
  }

  /// Of the reads from a place on, the one that began last.
  ///
  /// - Precondition: there is one.
  func latest(from place: Int) -> Read {
    reads[lowerBound(in: reads.indices) { reads[$0].place < place }]
  }
}
