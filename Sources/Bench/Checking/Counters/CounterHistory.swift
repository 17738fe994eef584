// The history of a g-counter or pn-counter run takes 48 bytes per operation. A g-counter is a pn-counter
// whose deltas are never negative.

/// The history of a counter run, which the load generator records and the checker reads.
package struct CounterHistory {
  package private(set) var operations = Operations<CounterDetail>()
  /// Whether a negative delta is among the adds.
  package private(set) var canDecrease = false
  /// Final reads before this index count as ordinary reads.
  private(set) var finalPhaseStart: Int = 0

  package init() {}

  package var count: Int { operations.count }

  /// Appends an add.
  ///
  /// - Precondition: the magnitude of `delta` is below one million; generated deltas are below 6.
  package mutating func appendAdd(_ ended: EndedOperation, delta: Int64) {
    precondition(delta.magnitude < 1_000_000, "deltas are small")
    if delta < 0 { canDecrease = true }
    operations.append(ended, .add, CounterDetail(value: delta, isFinal: false))
  }

  /// Lets the final reads so far count as ordinary reads, because another final phase begins.
  package mutating func supersedeFinalReads() { finalPhaseStart = count }

  /// Appends a read; the value of one that was not ok is ignored.
  package mutating func appendRead(_ ended: EndedOperation, value: Int64, isFinal: Bool) {
    operations.append(ended, .read, CounterDetail(value: value, isFinal: isFinal))
  }
}
