import MKPlatform

// The open loop with even pacing: operations are due at fixed times, whatever the node does.
//
// Operation n is due n / rate seconds after the start, is generated then, and belongs to client n modulo the
// number of clients. So which client does what, and when, depends only on the seed, and a seed reproduces it.
// (A poll's offsets do depend on earlier polls, a commit on its poll, and the keys that one assign in three
// adds on what has not been polled yet.)
//
// A client is synchronous. While it waits for a reply, even one that never comes, its due operations are
// queued, and their latency counts from when they were due. If any free client took the next operation, as in
// Jepsen, the other clients would take those over and hide the stall.

/// An operation that is due for a busy client; the workload stores its contents.
struct DueOperation {
  let dueAt: Instant
  /// How many times the client crashes before the operation.
  let crashCount: Int
}

/// The schedule of an open loop with equal gaps.
struct EvenSchedule: Schedule {
  /// The maximum number of queued operations; further due operations are generated once there is room.
  ///
  /// A stalled node must not fill the bench's memory.
  private static let waitingCountMax: Int = 1_000_000

  /// How many upcoming operations are searched for one whose client is free.
  private static let lookAheadCount: Int = 64

  private let workload: AnyWorkload
  private let rate: Double
  private let countMax: Int
  private let time: Range<Instant>
  /// For each client, the operations that became due while it was busy.
  private var queues: [Backlog<DueOperation>]
  private var generatedCount: Int = 0
  /// The number of operations in all queues.
  private(set) var waitingCount: Int = 0

  /// - Parameter countMax: the number of operations after which the schedule ends.
  init(
    _ workload: AnyWorkload, rate: Double, clientCount: Int, countMax: Int,
    during time: Range<Instant>
  ) {
    self.workload = workload
    self.rate = rate
    self.countMax = countMax
    self.time = time
    queues = Array(repeating: Backlog(), count: clientCount)
  }

  mutating func next(for clients: Clients, freedSlot: Int?, at now: Instant) -> ScheduleStep? {
    guard let slot: Int = freedSlot else { return generateDue(for: clients, at: now) }
    guard clients.isFree(slot), let operation: DueOperation = queues[slot].removeFirst() else {
      return nil
    }
    waitingCount -= 1
    return .dequeue(slot: slot, operation)
  }

  /// Skips the operations of busy clients, which begin when the pending reply arrives and need no timer.
  func nextDueTime(for clients: Clients, at now: Instant) -> Instant? {
    guard mayGenerate else { return nil }
    var next: Int = generatedCount
    let last: Int = next + min(Self.lookAheadCount, clients.count) - 1
    while next < last, clients[next % clients.count].request != nil { next += 1 }
    let due: Instant = dueTime(ofOperation: next)
    return due < time.upperBound ? due : nil
  }

  func missedCount(at now: Instant, begunCount: Int) -> Int {
    let dueCount: Double = min(now, time.upperBound).seconds(since: time.lowerBound) * rate
    let count: Int = Int(exactly: dueCount.rounded(.down)) ?? .max
    return max(count - begunCount, 0)
  }

  /// Generates and queues the operations that are due, up to the first one whose client is free.
  private mutating func generateDue(for clients: Clients, at now: Instant) -> ScheduleStep? {
    while mayGenerate {
      let dueAt: Instant = dueTime(ofOperation: generatedCount)
      guard dueAt <= now, dueAt < time.upperBound else { break }
      let slot: Int = generatedCount % clients.count
      generatedCount += 1
      var crashCount: Int = 0
      while !workload.draw(slot, at: Int64(clamping: dueAt.nanoseconds)) { crashCount += 1 }
      let operation: DueOperation = DueOperation(dueAt: dueAt, crashCount: crashCount)
      if clients.isFree(slot), queues[slot].isEmpty { return .dequeue(slot: slot, operation) }
      queues[slot].append(operation)
      waitingCount += 1
    }
    return nil
  }

  private var mayGenerate: Bool {
    rate > 0 && generatedCount < countMax && waitingCount < Self.waitingCountMax
  }

  private func dueTime(ofOperation index: Int) -> Instant {
    time.lowerBound + .nanoseconds(inSeconds: Double(index) / rate)
  }
}
