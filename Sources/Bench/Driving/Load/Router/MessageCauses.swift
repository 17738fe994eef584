import MKCluster

// A node does not say why it sends a message, so the cause is inferred from what it has received:
//
// 1. A client's request belongs to its operation.
// 2. A message of a node or service belongs to the same operation as the last message that its
//    sender received, if that operation is still in progress.
// 3. Any other message, such as one sent by a timer, belongs to the operation that began last.
//
// This is exact while a node works on one operation at a time, as in the runs that the shrinker
// prefers: there an operation overlaps others only while one of its messages is held back.

/// Attributes the messages of nodes and services to operations, which it numbers as they begin.
struct MessageCauses {
  /// Identifies a message in the network.
  private struct Key: Hashable {
    let link: MessageLink
    let tag: UInt64
  }

  /// For each operation, whether it has not ended.
  private var isInProgress: [Bool] = []
  /// The latest operation of each client's slot.
  private var operationsOfSlots: [Int: Int] = [:]
  /// For each node and service, the operation of the last message that it received.
  private var latestReceived: [Endpoint: Int] = [:]
  private var inFlight: [Key: Int] = [:]

  /// Records that a client begins an operation, and returns the operation's index.
  mutating func begin(by slot: Int) -> Int {
    operationsOfSlots[slot] = isInProgress.count
    isInProgress.append(true)
    return isInProgress.count - 1
  }

  mutating func recordRequest(by slot: Int, to node: Int) {
    latestReceived[.node(node)] = operationsOfSlots[slot]
  }

  mutating func end(by slot: Int) {
    if let operation: Int = operationsOfSlots[slot] { isInProgress[operation] = false }
  }

  /// Records that a message is sent, and returns its operation; `nil` before the first one.
  mutating func recordSending(on link: MessageLink, tag: UInt64) -> Int? {
    let current: Int? = latestReceived[link.source].flatMap { isInProgress[$0] ? $0 : nil }
    let operation: Int? = current ?? isInProgress.indices.last
    inFlight[Key(link: link, tag: tag)] = operation
    return operation
  }

  mutating func recordDelivery(on link: MessageLink, tag: UInt64) {
    guard let operation: Int = inFlight.removeValue(forKey: Key(link: link, tag: tag)) else {
      return
    }
    latestReceived[link.destination] = operation
  }
}
