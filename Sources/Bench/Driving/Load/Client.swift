import Checking
import Platform

/// One client: a name, and the operation that it has under way.
///
/// A client is synchronous, as Maelstrom's are: it has at most one request under way. An operation
/// is one request, or two.
struct Client {
  /// Where it stands in the final phase.
  enum FinalStanding: Equatable {
    case takesNoPart, underWay, done
  }

  /// The number in its name: 7 for `c7`.
  ///
  /// A client that comes back after a crash has a new one.
  let name: Int
  /// The number of the node that it asks.
  let node: Int
  /// The `msg_id` of its latest request.
  var messageID = 0
  /// What it waits for; `nil` while it is idle.
  var request: ClientRequest?
  /// When that request was made.
  var requestedAt: Instant = 0

  /// When its operation was due, and when it began.
  var dueAt: Instant = 0
  var invokedAt: Int64 = 0
  /// The lines of its operation: its request's, and those of a second that may follow.
  var lines = Exchange()
  var laterLines: Exchange?

  /// Of a written run, the number of the last operation that begins before its own has ended.
  var overlapEnd = 0

  /// Whether it gave up and does nothing more: another takes its place at the next operation.
  var isGone = false
  var finalStanding = FinalStanding.takesNoPart
  /// When it goes on in the final phase, after a pause.
  var resumesAt: Instant?
  /// In an open loop, the operations that became due while it was busy.
  var waiting = Backlog<DueOperation>()

  /// The client that takes this one's place when its life has ended.
  func successor(named name: Int) -> Client {
    Client(
      name: name, node: node, finalStanding: finalStanding, resumesAt: resumesAt, waiting: waiting)
  }

  /// Counts the next request.
  mutating func nextSender() -> RequestSender {
    messageID += 1
    return RequestSender(name: name, node: node, messageID: messageID)
  }

  /// The history's record of its operation.
  func ended(_ outcome: Outcome, at time: Int64) -> EndedOperation {
    EndedOperation(
      client: UInt32(truncatingIfNeeded: name), node: UInt16(truncatingIfNeeded: node),
      outcome: outcome, invoked: invokedAt, completed: time, lines: lines, laterLines: laterLines)
  }

  /// The history's record of an operation that takes no time and makes no request.
  func moment(_ outcome: Outcome, at time: Int64) -> EndedOperation {
    EndedOperation(
      client: UInt32(truncatingIfNeeded: name), node: UInt16(truncatingIfNeeded: node),
      outcome: outcome, invoked: time, completed: time, lines: nil)
  }
}

/// Identifies a request by its client's name and its `msg_id`.
struct RequestID: Hashable {
  let client: Int
  let messageID: Int64
}

/// All clients, found by slot and by name.
///
/// A client that is replaced leaves its slot to the next.
struct Clients {
  private(set) var slotOfName: [Int32]
  private var clients: [Client]

  /// The first clients after those that sent `init`, which were as many as there are nodes: c1, c2, …
  /// of one node, c3, c4, … of three.
  ///
  /// - Parameter hasSetup: whether as many again send a request after it.
  ///
  /// Client i goes to node i modulo the number of nodes, as Maelstrom's do, and so do its
  /// successors.
  init(count: Int, nodeCount: Int, hasSetup: Bool = false) {
    let firstName = hasSetup ? 2 * nodeCount : nodeCount
    clients = (0..<count).map { Client(name: firstName + $0, node: $0 % nodeCount) }
    slotOfName = Array(repeating: -1, count: firstName) + (0..<Int32(count))
  }

  var count: Int { clients.count }

  subscript(slot: Int) -> Client {
    _read { yield clients[slot] }
    _modify { yield &clients[slot] }
  }

  /// The slot of a client; `nil` when it is gone or never was.
  func slot(named name: Int) -> Int? {
    guard name < slotOfName.count, slotOfName[name] >= 0 else { return nil }
    return Int(slotOfName[name])
  }

  /// Whether a client of this name lives or has lived.
  func haveSeen(name: Int) -> Bool { name < slotOfName.count }

  /// A new name for a client that has no slot: one that does nothing but send `init`.
  mutating func nameOfPassingClient() -> Int {
    slotOfName.append(-1)
    return slotOfName.count - 1
  }

  /// Ends a client's life and puts one with a new name in its place.
  mutating func replace(_ slot: Int) {
    slotOfName[clients[slot].name] = -1
    clients[slot] = clients[slot].successor(named: slotOfName.count)
    slotOfName.append(Int32(slot))
  }
}
