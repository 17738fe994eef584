import MKPlatform

/// A handle to a node's timer, used to cancel it.
public struct NodeTimer: Hashable, Sendable {
  let number: Int
}

/// The pending timers of a node.
struct NodeTimers {
  /// The work to perform when a timer fires.
  enum Event {
    /// Releases the buffered messages to other nodes and services.
    case releaseMessages
    case once(Action)
    case repeating(Action, every: UInt64)
    /// Ends a call's timeout or backoff.
    case call(PendingCall)
    /// Resumes a sleeping task.
    case wake(Waiter<Void>)
  }

  /// Timer numbers by due time; outdated entries stay until they reach the front.
  private var queue = EventQueue<Int>()
  private var events: [Int: (event: Event, due: Instant)] = [:]
  private var lastNumber = 0
  /// Timers that start at `init`, with their delays in nanoseconds.
  private var initial: [(number: Int, event: Event, delay: UInt64)] = []
  private var hasBegun = false
  /// Repeating timers whose action is running.
  var running: Set<Int> = []

  /// The due time of the earliest timer; `nil` if there is none.
  ///
  /// It is cached because the node reads it after every message, and querying the queue is much slower.
  private(set) var nextDeadline: Instant?

  /// Allocates a timer without setting it.
  mutating func makeTimer() -> NodeTimer {
    lastNumber += 1
    return NodeTimer(number: lastNumber)
  }

  /// Sets a new timer.
  @discardableResult
  mutating func set(_ event: Event, to due: Instant) -> NodeTimer {
    let timer = makeTimer()
    set(timer.number, event, to: due)
    return timer
  }

  /// Sets a timer that is due after a delay; before `init`, the delay starts at `init`.
  mutating func set(_ event: Event, after delay: UInt64, from now: Instant) -> NodeTimer {
    guard !hasBegun else { return set(event, to: now + delay) }
    let timer = makeTimer()
    initial.append((timer.number, event, delay))
    return timer
  }

  mutating func set(_ number: Int, _ event: Event, to due: Instant) {
    events[number] = (event, due)
    queue.add(number, at: due)
    dropOutdated()
  }

  /// Gives a timer its event but no due time, so that it can be removed before it is set.
  mutating func hold(_ timer: NodeTimer, _ event: Event) {
    events[timer.number] = (event, .distantFuture)
  }

  /// Sets the timers that were created before `init`.
  mutating func begin(at now: Instant) {
    hasBegun = true
    for (number, event, delay) in initial { set(number, event, to: now + delay) }
    initial = []
  }

  /// Removes a timer.
  ///
  /// - Returns: the timer's event, or `nil` if it was not set.
  @discardableResult
  mutating func remove(_ timer: NodeTimer) -> Event? {
    initial.removeAll { $0.number == timer.number }
    defer { dropOutdated() }
    return events.removeValue(forKey: timer.number)?.event
  }

  /// Removes and returns the earliest timer if it is due.
  mutating func popDue(at now: Instant) -> (number: Int, event: Event, due: Instant)? {
    guard let (number, due) = queue.popDue(at: now), let entry = events.removeValue(forKey: number)
    else { return nil }
    dropOutdated()
    return (number, entry.event, due)
  }

  private mutating func dropOutdated() {
    while let (number, due) = queue.next, events[number]?.due != due { _ = queue.popDue(at: due) }
    nextDeadline = queue.next?.due
  }
}
