import Platform

/// Events in the order of their times, and of their insertion if times are equal.
struct EventQueue<Event> {
  private struct Entry: Comparable {
    let due: Instant
    let order: Int
    let event: Event

    static func == (left: Entry, right: Entry) -> Bool { left.order == right.order }
    static func < (left: Entry, right: Entry) -> Bool {
      left.due == right.due ? left.order < right.order : left.due < right.due
    }
  }

  private var entries = MinHeap<Entry>()
  private var addedCount = 0

  /// What comes next; nil: nothing is to happen.
  var next: (event: Event, due: Instant)? { entries.first.map { ($0.event, $0.due) } }

  mutating func add(_ event: Event, at due: Instant) {
    addedCount += 1
    entries.insert(Entry(due: due, order: addedCount, event: event))
  }

  /// Takes out what comes next if it is due at `now`; nil if nothing is.
  mutating func takeDue(at now: Instant) -> (event: Event, due: Instant)? {
    guard let first = entries.first, first.due <= now else { return nil }
    return entries.popFirst().map { ($0.event, $0.due) }
  }
}
