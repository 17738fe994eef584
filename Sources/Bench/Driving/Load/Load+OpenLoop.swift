import Platform

// The open loop with even pacing: operations are due at fixed times, whatever the node does.
//
// Operation n is due n / rate seconds after the start, is drawn then, and belongs to client n modulo
// the number of clients. So which client does what, and when that is due, depends on the seed and on
// nothing that happens: a seed repeats it. (What a poll asks for does depend on what was polled
// before, a commit on its poll, and the keys that one assign in three adds on what has not been
// polled yet.)
//
// A client is synchronous. While it waits for a reply, what is due for it waits in a queue, and its
// latency counts from when it was due; so does that of an operation whose client waits for a reply
// that never comes. With clients that are taken as they become free, as Jepsen does it, the others
// would take those over, and a stall of one client would not be seen.

/// An operation that is due for a client that is busy; the workload knows which.
struct DueOperation {
  let dueAt: Instant
  /// How often the client crashes before.
  let crashCount: Int
}

extension Load {
  /// How many operations may wait for their clients; what is due beyond is drawn once there is room.
  ///
  /// A node that stands still must not fill the bench's memory.
  private static let waitingCountMax = 1_000_000

  /// How many operations are looked through for one whose client is free.
  private static let lookAheadCount = 64

  /// When there is something to begin next; `nil` when there is nothing.
  ///
  /// What is due for a client that is busy begins with the reply that it waits for, and needs no
  /// timer. O(1): of the operations to come, a bounded number are looked at.
  var nextDueTime: Instant? {
    if let pacer { return mayBegin && !pacer.isBlocked ? pacer.dueAt : nil }
    guard let rate = options.ratePerSecond, rate > 0, mayDraw else { return nil }
    var next = drawnCount
    let last = next + min(Self.lookAheadCount, clients.count) - 1
    while next < last, clients[next % clients.count].request != nil { next += 1 }
    let due = dueTime(ofOperation: next, rate: rate)
    return due < endsAt ? due : nil
  }

  /// Draws what is due by now, and begins what the clients are free for.
  mutating func drawDue(rate: Double) {
    while rate > 0, mayDraw {
      let dueAt = dueTime(ofOperation: drawnCount, rate: rate)
      guard dueAt <= now, dueAt < endsAt else { return }
      let slot = drawnCount % clients.count
      drawnCount += 1
      var crashCount = 0
      while !workload.draw(slot, Int64(clamping: dueAt.nanoseconds)) { crashCount += 1 }
      let operation = DueOperation(dueAt: dueAt, crashCount: crashCount)
      // As a rule nothing waits: a client that was free took up what waited for it.
      if clients[slot].request == nil, clients[slot].waiting.isEmpty,
        !suspendedNodes[clients[slot].node]
      {
        begin(operation, slot)
      } else {
        clients[slot].waiting.append(operation)
        waitingCount += 1
      }
    }
  }

  /// Begins the first operation that waits for a client, which is free.
  mutating func beginWaiting(_ slot: Int) {
    guard mayBegin, let operation = clients[slot].waiting.removeFirst() else { return }
    waitingCount -= 1
    begin(operation, slot)
  }

  /// Begins the first operation that was drawn for a client.
  private mutating func begin(_ operation: DueOperation, _ slot: Int) {
    replaceIfGone(slot)
    for _ in 0..<operation.crashCount { crash(slot) }
    begunCount += 1
    let time = stamp()
    begin(workload.beginDrawn(slot, time), slot, dueAt: operation.dueAt, at: time)
  }

  /// How many operations have been due by now, or by the end of the load, and were not begun.
  var neverBegunCount: Int {
    if let pacer { return pacer.lostCount(at: now) }
    guard let rate = options.ratePerSecond else { return 0 }
    let dueCount = min(now, endsAt).seconds(since: startedAt) * rate
    let count = Int(exactly: dueCount.rounded(.down)) ?? .max
    return max(min(count, options.operationCount ?? .max) - begunCount, 0)
  }

  private var mayDraw: Bool {
    mayBegin && drawnCount < options.operationCount ?? .max && waitingCount < Self.waitingCountMax
  }

  private func dueTime(ofOperation index: Int, rate: Double) -> Instant {
    startedAt + .nanoseconds(inSeconds: Double(index) / rate)
  }
}
