import Checking
import Cluster
import Platform

// A run can be written down: who asks what of which node, and after which replies. Such a list makes the
// same requests each time, where a seed makes others as soon as a reply comes in another order.
//
// Operations begin in the order of the list. Each waits for the replies to all before it, but for those that
// it overlaps:
//
//     0  c1  send 1   overlap 2     ├──────────┤
//     1  c2  send 2                   ├──┤
//     2  c3  poll                          ├─────┤      after the reply to 1, not to 0
//     3  c1  poll                                  ├─┤
//
// What follows from replies need not be written down: which offsets a poll asks for, what is committed,
// and the final phase. If faults struck, they stand between the operations, and so does the time that passed.

/// The operations of a run, one after the other.
package struct WrittenRun: Equatable, Sendable {
  package struct Operation: Equatable, Sendable {
    /// The slot of its client, which asks the node of the slot modulo the number of nodes.
    package var client: Int
    package var body: WrittenBody
    /// How many of those that follow begin before it has ended.
    package var overlap: Int
    /// How many milliseconds it waits when nothing else hinders it.
    package var pause: Int

    package init(client: Int, body: WrittenBody, overlap: Int = 0, pause: Int = 0) {
      self.client = client
      self.body = body
      self.overlap = overlap
      self.pause = pause
    }
  }

  package var operations: [Operation] = []
  package var faults: [WrittenFault] = []

  package init(operations: [Operation] = []) { self.operations = operations }

  /// How many clients there are, each node with at least one.
  package func clientCount(nodeCount: Int) -> Int {
    max((operations.map(\.client).max() ?? 0) + 1, nodeCount)
  }
}

/// What the history has of an operation of any workload.
package struct RecordedOperation {
  package let client: UInt32
  package let node: UInt16
  package let invoked: Int64
  package let completed: Int64
  /// Its first request, and the reply; `nil` if it made none.
  package let lines: Exchange?
}

extension Load {
  /// Begins the operations of a written run whose turn has come.
  mutating func beginWritten(_ run: WrittenRun) {
    while mayBegin {
      let number = begunCount
      guard number < run.operations.count else {
        // The trailing faults follow the last reply.
        if outstandingCount == 0, !isWaiting(run) { stopBeginning() }
        return
      }
      let operation = run.operations[number]
      let isBlocked: Bool =
        outstandingCount > 0
        && (0..<clients.count).contains { slot in
          clients[slot].request != nil
            && (slot == operation.client || clients[slot].overlapEnd < number)
        }
      guard !isBlocked, !isWaiting(run) else { return }
      replaceIfGone(operation.client)
      let isPoll: Bool = operation.body.type == "poll"
      let positions: [KeyPosition] = isPoll ? pollPositions(of: operation.client) : []
      guard let request = workload.beginWritten(operation.client, stamp(), operation.body) else {
        preconditionFailure("ReplayReader has validated the request")
      }
      if !positions.isEmpty { recordSeek(by: operation.client, from: positions) }
      begunCount += 1
      clients[operation.client].overlapEnd = number + operation.overlap
      begin(request, operation.client, dueAt: now, at: stamp())
    }
  }
}
