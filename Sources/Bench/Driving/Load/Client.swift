import Explaining
import Checking
import Platform

/// A client, with its name and its operation in progress.
///
/// A client is synchronous, as in Maelstrom: it has at most one outstanding request. An operation consists of
/// one or two requests.
struct Client {
  /// A client's state in the final phase.
  enum FinalStanding: Equatable {
    case takesNoPart, underWay, done
  }

  /// The number in its name: 7 for `c7`.
  ///
  /// The client that replaces a crashed one has a new number.
  let name: Int
  /// The index of the node that it sends requests to.
  let node: Int
  /// The `msg_id` of its latest request.
  var messageID = 0
  /// Its outstanding request; `nil` while it is idle.
  var request: ClientRequest?
  /// When that request was made.
  var requestedAt: Instant = 0

  /// When its operation was due, and when it began.
  var dueAt: Instant = 0
  var invokedAt: Int64 = 0
  /// The spool positions of its operation's first request and reply, and of the second pair, if any.
  var lines = Exchange()
  var laterLines: Exchange?

  /// In a replay, the index of the last operation that may begin before this client's operation completes.
  var overlapEnd = 0

  /// Whether it has crashed with an indeterminate outcome; it is replaced before the next operation.
  var isGone = false
  var finalStanding = FinalStanding.takesNoPart
  /// When it resumes after a pause in the final phase.
  var resumesAt: Instant?
  /// In an open loop, the operations that became due while it was busy.
  var waiting = Backlog<DueOperation>()

  /// Returns the client that replaces this one after a crash.
  func successor(named name: Int) -> Client {
    Client(
      name: name, node: node, finalStanding: finalStanding, resumesAt: resumesAt, waiting: waiting)
  }

  /// Increments `msg_id`, and returns the sender of the next request.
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

/// All clients, indexed by slot and by name.
///
/// A client that is replaced passes its slot on to its successor.
struct Clients {
  private(set) var slotOfName: [Int32]
  private var clients: [Client]

  /// Creates the first clients, numbered after those that sent `init`, of which there is one per node.
  ///
  /// Their names are c1, c2, … with one node, and c3, c4, … with three. Client i and its successors use node
  /// i modulo the number of nodes, as in Maelstrom.
  ///
  /// - Parameter hasSetup: whether another client per node sends a setup request after `init`.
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

  /// The slot of a client; `nil` if it was replaced or never had one.
  func slot(named name: Int) -> Int? {
    guard name < slotOfName.count, slotOfName[name] >= 0 else { return nil }
    return Int(slotOfName[name])
  }

  /// Whether a client with this name exists or has existed.
  func haveSeen(name: Int) -> Bool { name < slotOfName.count }

  /// Allocates a name for a client that has no slot and only sends `init`.
  mutating func nameOfPassingClient() -> Int {
    slotOfName.append(-1)
    return slotOfName.count - 1
  }

  /// Replaces a client with one that has a new name.
  mutating func replace(_ slot: Int) {
    slotOfName[clients[slot].name] = -1
    clients[slot] = clients[slot].successor(named: slotOfName.count)
    slotOfName.append(Int32(slot))
  }
}
