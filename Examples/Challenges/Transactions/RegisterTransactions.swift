import Maelstrom

// Each node executes a transaction at once, on what it has, and tells the others later what has changed:
//
//     n0   txn ─▶ registers ─┐ news: registers 5 and 7, changes 12...15   ┌─▶ registers   n1
//          txn ◀─            └────────────────────────────────────────────┘
//
// 1. All writes of a transaction get one stamp, and the later stamp wins on every node. So the order
//    and repetition of messages do not matter, and all nodes converge.
// 2. News holds the current values of the registers that have changed since the peer's last
//    confirmation. So however long a peer is cut off, at most one value for each register is kept for
//    it.
// 3. News is merged atomically, and only if there is no gap before it. So a node has all writes of a
//    transaction that were not overwritten, or none.
// 4. Nodes forward news, so it also reaches nodes that do not hear its writer, as in a one-way ring.
//
// A node says something to one other at a time, and all together forty times a second at most, however
// many transactions there are.

/// Challenge 6, txn-rw-register: transactions on registers, which every node answers at once, whatever is
/// cut off.
enum RegisterTransactions {
  /// What a node tells another, and what it has heard from that one.
  private struct News: Codable {
    /// The life of the sender: a node that was started anew counts its changes from zero.
    let life: Int
    /// These are all changes of the sender after the first number, up to the second.
    let after: Int
    let last: Int
    let registers: [StampedValue]
    /// The last change that the sender has heard of, and of which life of the receiver it was.
    let heardLife: Int
    let heard: Int
  }

  /// What is known of another node.
  private struct Neighbour {
    let name: String
    /// Its last change that was heard of, and of which life.
    var heardLife = 0
    var heard = 0
    /// The last change here that it has heard of.
    var told = 0
    /// Whether it waits for a confirmation; true at first, to tell it that this node has nothing.
    var isOwedAnswer = true
    /// When it is told again what it has not confirmed.
    var due = Duration.zero
  }

  private static let pausePerNode = Duration.milliseconds(25)
  private static let patience = Duration.milliseconds(500)

  static func program(_ node: isolated Node) {
    let life = Int.random(in: 1..<1 << 53, using: &node.random)
    var registers = StampedRegisters()
    var place = 0
    var neighbours: [Neighbour] = []

    node.on("txn") { message in
      var steps = try [Step](of: message)
      guard !steps.contains(where: { $0.function == .append }) else {
        throw RPCError(.notSupported, "registers cannot be appended to")
      }
      try message["txn"].requireTellable()
      try registers.execute(&steps, at: node.microseconds, place: place)
      return Reply(steps.answer)
    }

    node.onNews("news") { (news: News, sender) in
      guard let index = neighbours.firstIndex(where: { $0.name == sender }) else { return }
      if neighbours[index].heardLife != news.life {
        neighbours[index].heardLife = news.life
        neighbours[index].heard = 0
      }
      if news.after <= neighbours[index].heard, news.last > neighbours[index].heard {
        try registers.merge(news.registers, at: node.microseconds)
        neighbours[index].heard = news.last
      }
      let told = news.heardLife == life ? news.heard : 0
      if told != neighbours[index].told {
        neighbours[index].told = told
        neighbours[index].due = .zero
      }
      if !news.registers.isEmpty { neighbours[index].isOwedAnswer = true }
    }

    /// Tells a neighbour what it has not heard; returns whether there was anything to say.
    func tell(_ neighbour: inout Neighbour) -> Bool {
      guard neighbour.isOwedAnswer || neighbour.due <= node.time else { return false }
      let changes = registers.changes(since: neighbour.told)
      guard neighbour.isOwedAnswer || !changes.isEmpty else { return false }
      let news = News(
        life: life, after: neighbour.told, last: registers.changeCount, registers: changes,
        heardLife: neighbour.heardLife, heard: neighbour.heard)
      node.send(Body("news", of: news), to: neighbour.name)
      neighbour.isOwedAnswer = false
      neighbour.due = node.time + patience
      return true
    }

    node.onInit {
      place = node.names.firstIndex(of: node.name) ?? 0
      neighbours = node.peers.map { Neighbour(name: $0) }
      guard !neighbours.isEmpty else { return }
      node.every(pausePerNode * node.names.count) {
        // A neighbour that was told something goes to the end of the line.
        guard !node.isOutputWaiting(),
          let index = neighbours.indices.first(where: { tell(&neighbours[$0]) })
        else { return }
        neighbours.append(neighbours.remove(at: index))
      }
    }
  }
}

extension Node {
  /// The wall clock, in microseconds since 1970.
  fileprivate var microseconds: Int { Int(timeSince1970 / .microseconds(1)) }
}
