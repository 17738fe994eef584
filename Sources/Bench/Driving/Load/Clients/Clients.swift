import MKChecking
import MKPlatform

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
  /// The names of the clients that send the workload's setup request.
  let setupNames: Range<Int>
  /// For each node, whether it is temporarily down, so that its clients begin no operations.
  var suspendedNodes: [Bool]
  /// The number of clients with an outstanding request.
  private(set) var outstandingCount: Int = 0
  /// The requests that have timed out and have not been answered since.
  var timedOutRequests: Set<RequestID> = []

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
    setupNames = nodeCount..<firstName
    suspendedNodes = Array(repeating: false, count: nodeCount)
  }

  var count: Int { clients.count }

  subscript(slot: Int) -> Client {
    // With `_read` in an unoptimised build, an optimised caller used the value after the coroutine had freed it.
    get { clients[slot] }
    _modify { yield &clients[slot] }
  }

  /// The slots of the clients that send their requests to a node.
  func slots(of node: Int) -> StrideTo<Int> {
    stride(from: node, to: count, by: suspendedNodes.count)
  }

  /// Whether a client can begin an operation: it is idle, and its node is up.
  func isFree(_ slot: Int) -> Bool {
    clients[slot].request == nil && !suspendedNodes[clients[slot].node]
  }

  /// Makes a request outstanding, and returns its sender.
  ///
  /// - Parameters:
  ///   - position: the request's position in the spool.
  ///   - time: the current time by the timeout clock.
  mutating func beginRequest(
    _ request: ClientRequest, by slot: Int, position: Int64, at time: Instant
  ) -> RequestSender {
    if request.isLater {
      clients[slot].laterLines = Exchange(request: position)
    } else {
      clients[slot].lines = Exchange(request: position)
    }
    clients[slot].request = request
    clients[slot].requestedAt = time
    outstandingCount += 1
    return clients[slot].nextSender()
  }

  /// Ends a client's outstanding request.
  mutating func endRequest(by slot: Int) {
    clients[slot].request = nil
    outstandingCount -= 1
  }

  /// The slot of a client; `nil` if it was replaced or never had one.
  func slot(named name: Int) -> Int? {
    guard name < slotOfName.count, slotOfName[name] >= 0 else { return nil }
    return Int(slotOfName[name])
  }

  /// Whether a client with this name exists or has existed.
  func haveSeen(name: Int) -> Bool { name < slotOfName.count }

  /// Allocates a name for a client that has no slot and only sends `init`.
  mutating func allocateName() -> Int {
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
