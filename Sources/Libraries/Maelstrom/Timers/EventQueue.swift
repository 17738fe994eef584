import MKPlatform

/// A priority queue of events, ordered by due time and then by insertion.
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

  /// The earliest event; `nil` if the queue is empty.
  var next: (event: Event, due: Instant)? { entries.first.map { ($0.event, $0.due) } }

  mutating func add(_ event: Event, at due: Instant) {
    addedCount += 1
    entries.insert(Entry(due: due, order: addedCount, event: event))
  }

  /// Removes and returns the earliest event if it is due by `now`.
  mutating func popDue(at now: Instant) -> (event: Event, due: Instant)? {
    guard let first = entries.first, first.due <= now else { return nil }
    return entries.popFirst().map { ($0.event, $0.due) }
  }
}
