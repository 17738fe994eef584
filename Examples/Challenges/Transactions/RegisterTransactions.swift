import Maelstrom

// Each node executes a transaction immediately on its local state, and sends the changes to its
// peers later:
//
//     n0   txn ─▶ registers ─┐ update: registers 5 and 7, changes 12...15 ┌─▶ registers   n1
//          txn ◀─            └────────────────────────────────────────────┘
//
// 1. All writes of a transaction get one stamp, and the later stamp wins on every node. So the order
//    and repetition of messages do not matter, and all nodes converge.
// 2. An update holds the current values of the registers that have changed since the peer's last
//    acknowledgement. However long a partition lasts, at most one value per register is stored.
// 3. An update is merged atomically, and only if there is no gap before it. A node therefore has
//    either all writes of a transaction that were not overwritten, or none.
// 4. Nodes forward changes, so these also reach nodes that the writer cannot, as in a one-way ring.
//
// A node sends to one peer at a time. All nodes together send at most forty messages per second,
// however many transactions there are.

/// Challenge 6, `txn-rw-register`: transactions on registers, which every node answers immediately,
/// even during a partition.
enum RegisterTransactions {
  /// The message that nodes exchange: the sender's changes, and an acknowledgement of the
  /// receiver's.
  private struct Update: Codable {
    /// The sender's incarnation; a restarted node numbers its changes from zero.
    let incarnation: Int
    /// The update covers all of the sender's changes after `after`, up to and including `last`.
    let after: Int
    let last: Int
    let registers: [StampedValue]
    /// The incarnation of the receiver, and the last of its changes that the sender has received.
    let receivedIncarnation: Int
    let received: Int

    private enum CodingKeys: String, CodingKey {
      case incarnation = "life"
      case after, last, registers
      case receivedIncarnation = "heardLife"
      case received = "heard"
    }
  }

  /// The state that a node tracks for one peer.
  private struct Peer {
    let name: String
    /// The peer's incarnation, and the last of its changes that this node has received.
    var receivedIncarnation = 0
    var received = 0
    /// The last change of this node that the peer has acknowledged.
    var acknowledged = 0
    /// Whether the peer is owed an acknowledgement; initially true, to announce that this node is
    /// empty.
    var needsAcknowledgement = true
    /// The time at which unacknowledged changes are retransmitted.
    var due = Duration.zero
  }

  private static let intervalPerNode = Duration.milliseconds(25)
  private static let retransmissionInterval = Duration.milliseconds(500)

  static func program(_ node: isolated Node) {
    let incarnation = Int.random(in: 1..<1 << 53, using: &node.random)
    var registers = StampedRegisters()
    var nodeIndex = 0
    var peers: [Peer] = []

    node.on("txn") { message in
      var steps = try [Step](of: message)
      guard !steps.contains(where: { $0.function == .append }) else {
        throw RPCError(.notSupported, "registers cannot be appended to")
      }
      try message["txn"].requireReplicable()
      try registers.execute(&steps, at: node.microseconds, nodeIndex: nodeIndex)
      return Reply(steps.reply)
    }

    node.onPeerMessage("news") { (update: Update, sender) in
      guard let index = peers.firstIndex(where: { $0.name == sender }) else { return }
      if peers[index].receivedIncarnation != update.incarnation {
        peers[index].receivedIncarnation = update.incarnation
        peers[index].received = 0
      }
      if update.after <= peers[index].received, update.last > peers[index].received {
        try registers.merge(update.registers, at: node.microseconds)
        peers[index].received = update.last
      }
      let acknowledged = update.receivedIncarnation == incarnation ? update.received : 0
      if acknowledged != peers[index].acknowledged {
        peers[index].acknowledged = acknowledged
        peers[index].due = .zero
      }
      if !update.registers.isEmpty { peers[index].needsAcknowledgement = true }
    }

    /// Sends a peer its unacknowledged changes; returns whether there was anything to send.
    func send(_ peer: inout Peer) -> Bool {
      guard peer.needsAcknowledgement || peer.due <= node.time else { return false }
      let changes = registers.changes(since: peer.acknowledged)
      guard peer.needsAcknowledgement || !changes.isEmpty else { return false }
      let update = Update(
        incarnation: incarnation, after: peer.acknowledged, last: registers.changeCount,
        registers: changes,
        receivedIncarnation: peer.receivedIncarnation, received: peer.received)
      node.send(Body("news", of: update), to: peer.name)
      peer.needsAcknowledgement = false
      peer.due = node.time + retransmissionInterval
      return true
    }

    node.onInit {
      nodeIndex = node.names.firstIndex(of: node.name) ?? 0
      peers = node.peers.map { Peer(name: $0) }
      guard !peers.isEmpty else { return }
      node.every(intervalPerNode * node.names.count) {
        // The peer that was served moves to the end of the queue.
        guard !node.isOutputWaiting(),
          let index = peers.indices.first(where: { send(&peers[$0]) })
        else { return }
        peers.append(peers.remove(at: index))
      }
    }
  }
}

extension Node {
  /// The wall clock, in microseconds since 1970.
  fileprivate var microseconds: Int { Int(timeSince1970 / .microseconds(1)) }
}
