import MKCluster
import MKPlatform

/// Decides when the operations of the main phase begin, and which client performs each.
protocol Schedule {
  /// Removes an operation that can begin now from the schedule, and returns it.
  ///
  /// - Parameter freedSlot: the client whose operation has just ended; `nil` at the start of a turn of the
  ///   event loop.
  mutating func next(for clients: Clients, freedSlot: Int?, at now: Instant) -> ScheduleStep?

  /// When the event loop must wake up for the next operation; `nil` if a reply will wake it.
  func nextDueTime(for clients: Clients, at now: Instant) -> Instant?

  /// How many operations have been due by now, or by the end of the load, and were not begun.
  ///
  /// The result follows from the rate alone, so it includes operations beyond `--count`.
  func missedCount(at now: Instant, begunCount: Int) -> Int

  /// Removes a fault event that is due from the schedule, and returns it.
  mutating func nextFaultEvent(for clients: Clients, at now: Instant) -> FaultEvent?
}

extension Schedule {
  func nextDueTime(for clients: Clients, at now: Instant) -> Instant? { nil }
  func missedCount(at now: Instant, begunCount: Int) -> Int { 0 }
  mutating func nextFaultEvent(for clients: Clients, at now: Instant) -> FaultEvent? { nil }
}

/// What a schedule asks the load to do.
enum ScheduleStep {
  /// Generate an operation, and begin it.
  case generate(slot: Int)
  /// Begin the oldest operation that was generated for a client.
  case dequeue(slot: Int, DueOperation)
  /// Begin the operation with this index in the replay.
  case replay(index: Int)
  /// End the main phase.
  case end
}

/// The closed loop: each client begins its next operation as soon as its last one has ended.
struct ClosedLoopSchedule: Schedule {
  /// How many clients have begun their first operation.
  private var startedCount: Int = 0

  mutating func next(for clients: Clients, freedSlot: Int?, at now: Instant) -> ScheduleStep? {
    if let freedSlot { return clients.isFree(freedSlot) ? .generate(slot: freedSlot) : nil }
    while startedCount < clients.count {
      startedCount += 1
      if clients.isFree(startedCount - 1) { return .generate(slot: startedCount - 1) }
    }
    return nil
  }
}

extension Options {
  /// Creates the schedule of a main phase that lasts for the given time.
  func makeSchedule(
    of workload: AnyWorkload, during time: Range<Instant>, seeds: RandomSchedule.Seeds
  ) -> any Schedule {
    if let replay { return ReplaySchedule(replay, nodeCount: nodeCount, clientCount: clientCount) }
    guard let rate: Double = ratePerSecond else { return ClosedLoopSchedule() }
    guard rate > 0, pacing != .even else {
      return EvenSchedule(
        workload, rate: rate, clientCount: clientCount, countMax: operationCount ?? .max,
        during: time)
    }
    return RandomSchedule(rate: rate, hasBursts: pacing == .bursts, during: time, seeds: seeds)
  }
}
