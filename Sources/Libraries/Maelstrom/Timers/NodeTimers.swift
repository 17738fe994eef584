import Platform

/// A timer of a node, by which it can be cancelled.
public struct NodeTimer: Hashable, Sendable {
  let number: Int
}

/// The pending timers of a node.
struct NodeTimers {
  /// What is done when a timer is due.
  enum Event {
    /// Other nodes and services are spoken to from now on.
    case speak
    case once(Action)
    case again(Action, every: UInt64)
    /// A call goes on: it is tried again, or given up.
    case call(PendingCall)
    /// A task that sleeps goes on.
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
  var underWay: Set<Int> = []

  /// When the next one is due; nil: there is none.
  ///
  /// A node asks for it after every message, and the queue would take hundreds of instructions to say it.
  private(set) var nextDeadline: Instant?

  /// A timer that has not been set.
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

  /// Sets the timers that begin with the node.
  mutating func begin(at now: Instant) {
    hasBegun = true
    for (number, event, delay) in initial { set(number, event, to: now + delay) }
    initial = []
  }

  /// Removes a timer.
  ///
  /// - Returns: its event; nil if it was not set.
  @discardableResult
  mutating func remove(_ timer: NodeTimer) -> Event? {
    initial.removeAll { $0.number == timer.number }
    defer { dropOutdated() }
    return events.removeValue(forKey: timer.number)?.event
  }

  /// Takes out a timer that is due.
  mutating func takeDue(at now: Instant) -> (number: Int, event: Event, due: Instant)? {
    guard let (number, due) = queue.takeDue(at: now), let entry = events.removeValue(forKey: number)
    else { return nil }
    dropOutdated()
    return (number, entry.event, due)
  }

  private mutating func dropOutdated() {
    while let (number, due) = queue.next, events[number]?.due != due { _ = queue.takeDue(at: due) }
    nextDeadline = queue.next?.due
  }
}
