import MKCluster
import MKPlatform

/// The schedule of a replay: its operations and faults in the order of the list.
struct ReplaySchedule: Schedule {
  /// How long a replay without operations observes what the nodes write after `init`.
  private static let observationMilliseconds: Int = 500

  private let operations: [Replay.Operation]
  private let faultSteps: [Int: [Replay.FaultStep]]
  private let nodes: NodeNames
  /// The index of the next operation.
  private var index: Int = 0
  /// For each client, the index of the last operation that may begin before the client's completes.
  private var overlapEnds: [Int]
  /// When the pause before the next operation ends; `nil` while other operations block it.
  private var pauseEnd: Instant?
  /// The fault events to inject before the next operation begins.
  private var dueEvents: [FaultEvent] = []
  /// The restarted nodes that may not have answered `init` yet, and their deadline.
  private var restartedNodes: [Int] = []
  private var restartDeadline: Instant = 0

  init(_ replay: Replay, nodeCount: Int, clientCount: Int) {
    operations = replay.operations
    faultSteps = replay.faultSteps
    nodes = NodeNames(count: nodeCount)
    overlapEnds = Array(repeating: 0, count: clientCount)
  }

  mutating func next(for clients: Clients, freedSlot: Int?, at now: Instant) -> ScheduleStep? {
    guard freedSlot == nil, !isBlocked(by: clients) else { return nil }
    let end: Instant = pauseEnd ?? beginPause(at: now)
    guard dueEvents.isEmpty, !isAnyNodeRestarting(clients, at: now), end <= now else { return nil }
    guard index < operations.count else { return .end }
    overlapEnds[operations[index].client] = index + operations[index].overlap
    pauseEnd = nil
    index += 1
    return .replay(index: index - 1)
  }

  func nextDueTime(for clients: Clients, at now: Instant) -> Instant? {
    // While a node restarts, a time in the past would keep the event loop from sleeping.
    pauseEnd.flatMap { $0 > now ? $0 : nil }
  }

  mutating func nextFaultEvent(for clients: Clients, at now: Instant) -> FaultEvent? {
    guard !dueEvents.isEmpty, !isAnyNodeRestarting(clients, at: now) else { return nil }
    let event: FaultEvent = dueEvents.removeFirst()
    restartedNodes = []
    if case .restart(let nodes) = event {
      restartedNodes = nodes
      restartDeadline = now + Load.initTimeoutNanoseconds
    }
    return event
  }

  /// Whether the next operation waits for a reply; the faults after the last operation wait for all replies.
  private func isBlocked(by clients: Clients) -> Bool {
    guard clients.outstandingCount > 0 else { return false }
    guard index < operations.count else { return true }
    return (0..<clients.count).contains { slot in
      clients[slot].request != nil
        && (slot == operations[index].client || overlapEnds[slot] < index)
    }
  }

  /// Makes the faults before the next operation due, and returns when its pause ends.
  private mutating func beginPause(at now: Instant) -> Instant {
    dueEvents = (faultSteps[index] ?? []).compactMap { [nodes] step in
      let event: FaultEvent? = step.fault.event(between: nodes)
      return step.isBeginning ? event : event?.ending
    }
    let trailing: Int = operations.isEmpty ? Self.observationMilliseconds : 0
    let milliseconds: Int = index < operations.count ? operations[index].pause : trailing
    let end: Instant = now + UInt64(milliseconds) * 1_000_000
    pauseEnd = end
    return end
  }

  private func isAnyNodeRestarting(_ clients: Clients, at now: Instant) -> Bool {
    now < restartDeadline && restartedNodes.contains { clients.suspendedNodes[$0] }
  }
}
