import MKChecking

// A replay lists which client sends which request to which node, and after which replies. It makes the same
// requests every time, whereas a seed produces different ones as soon as replies arrive in another order.
//
// Operations begin in the order of the list. Each waits for the replies to all earlier ones, except those
// that it overlaps:
//
//     0  c1  send 1   overlap 2     ├──────────┤
//     1  c2  send 2                   ├──┤
//     2  c3  poll                          ├─────┤      after the reply to 1, not to 0
//     3  c1  poll                                  ├─┤
//
// Whatever follows from replies can be omitted: the offsets of a poll, the commits, and the final phase.
// Injected faults are listed between the operations, along with the time that passed.

/// The operations and faults of a replay, in order.
package struct Replay: Equatable, Sendable {
  package struct Operation: Equatable, Sendable {
    /// The slot of its client, whose node is the slot modulo the number of nodes.
    package var client: Int
    package var body: ReplayBody
    /// How many of the following operations may begin before it completes.
    package var overlap: Int
    /// How many milliseconds it waits once nothing else blocks it.
    package var pause: Int
    /// The messages that it causes and that are held back.
    package var held: [HeldMessage]

    package init(
      client: Int, body: ReplayBody, overlap: Int = 0, pause: Int = 0, held: [HeldMessage] = []
    ) {
      self.client = client
      self.body = body
      self.overlap = overlap
      self.pause = pause
      self.held = held
    }
  }

  package var operations: [Operation] = []
  package var faults: [ReplayFault] = []

  package init(operations: [Operation] = []) { self.operations = operations }

  /// Whether a step follows the last operation: trailing faults, or the wait of an empty replay.
  package var hasTrailingStep: Bool { hasTrailingFaults || operations.isEmpty }

  /// The number of clients, which is at least the number of nodes.
  package func clientCount(nodeCount: Int) -> Int {
    max((operations.map(\.client).max() ?? 0) + 1, nodeCount)
  }
}

/// The parts of a history's operation that are common to all workloads.
package struct RecordedOperation {
  package let client: UInt32
  package let node: UInt16
  package let outcome: Outcome
  package let invoked: Int64
  package let completed: Int64
  /// Its first request, and the reply; `nil` if it made none.
  package let lines: Exchange?
}
