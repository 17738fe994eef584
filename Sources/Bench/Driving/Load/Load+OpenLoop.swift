import Platform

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

extension Load {
  /// The maximum number of queued operations; further due operations are generated once there is room.
  ///
  /// A stalled node must not fill the bench's memory.
  private static let waitingCountMax = 1_000_000

  /// How many upcoming operations are searched for one whose client is free.
  private static let lookAheadCount = 64

  /// When the next operation can begin; `nil` if there is none.
  ///
  /// An operation of a busy client begins when the pending reply arrives, and needs no timer. O(1), because
  /// the search through upcoming operations is bounded.
  var nextDueTime: Instant? {
    if let pacer { return mayBegin && !pacer.isBlocked ? pacer.dueAt : nil }
    guard let rate = options.ratePerSecond, rate > 0, mayDraw else { return nil }
    var next = drawnCount
    let last = next + min(Self.lookAheadCount, clients.count) - 1
    while next < last, clients[next % clients.count].request != nil { next += 1 }
    let due = dueTime(ofOperation: next, rate: rate)
    return due < endsAt ? due : nil
  }

  /// Generates the operations that are due, and begins those whose client is free.
  mutating func drawDue(rate: Double) {
    while rate > 0, mayDraw {
      let dueAt = dueTime(ofOperation: drawnCount, rate: rate)
      guard dueAt <= now, dueAt < endsAt else { return }
      let slot = drawnCount % clients.count
      drawnCount += 1
      var crashCount = 0
      while !workload.draw(slot, Int64(clamping: dueAt.nanoseconds)) { crashCount += 1 }
      let operation = DueOperation(dueAt: dueAt, crashCount: crashCount)
      // The queue is usually empty, because a client takes its next queued operation as soon as it is free.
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

  /// Begins the first queued operation of a free client.
  mutating func beginWaiting(_ slot: Int) {
    guard mayBegin, let operation = clients[slot].waiting.removeFirst() else { return }
    waitingCount -= 1
    begin(operation, slot)
  }

  /// Begins the oldest operation that was generated for a client.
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
