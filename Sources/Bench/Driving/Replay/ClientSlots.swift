/// Assigns clients to as few slots as possible; each slot belongs to one node.
package struct ClientSlots {
  let nodeCount: Int
  private var slots: [Int: Int] = [:]
  private var counts: [Int: Int] = [:]

  package init(nodeCount: Int) { self.nodeCount = nodeCount }

  /// The slot of a client that sends requests to `node`.
  package mutating func slot(of client: Int, node: Int) -> Int {
    if let slot = slots[client] { return slot }
    let slot = node + counts[node, default: 0] * nodeCount
    counts[node, default: 0] += 1
    slots[client] = slot
    return slot
  }
}
