import Maelstrom

// The counter is a CRDT. Each node adds only to its own part, and the value is the sum of all
// parts. Any node can therefore forward parts late, twice or in any order: of two states of a part,
// the one with more additions is newer.
//
//     n0 has   n0: 7   n1: 3            n1 has   n0: 5   n1: 4
//     n0 ── merge  n0: 7, n1: 3 ──▶ n1  which now has both, and replies
//     n0 ◀─ merged n0: 7, n1: 4 ─── n1
//
// Once per window, a node exchanges parts with the least recently contacted peer that may differ
// from it. Lost messages therefore do no harm, and nodes that agree send nothing.

/// Challenge 4 and the `pn-counter` workload: an eventually consistent counter.
struct Counter {
  /// What one node has counted.
  struct Part: Codable, Equatable {
    var additionCount = 0
    var sum = 0

    /// Whether it has more additions than another state of the same part.
    ///
    /// The count may wrap around, so the sign of the difference decides.
    func isNewer(than other: Part) -> Bool { additionCount &- other.additionCount > 0 }
  }

  /// The message that nodes exchange.
  private struct Update: Decodable {
    let parts: [String: Part]
  }

  /// The parts, keyed by the node incarnation that owns them.
  private(set) var parts: [String: Part] = [:]

  /// The sum of all parts.
  var value: Int { parts.values.reduce(0) { $0 &+ $1.sum } }

  /// Adds to the part of a node.
  mutating func add(_ delta: Int, to name: String) {
    parts[name, default: Part()].additionCount &+= 1
    parts[name, default: Part()].sum &+= delta
  }

  /// Merges other parts into this counter, retaining the newer state of each.
  mutating func merge(_ others: [String: Part]) {
    parts.merge(others) { $1.isNewer(than: $0) ? $1 : $0 }
  }

  /// The node's program.
  static func program(window: Duration) -> Challenge.Program {
    { node in
      var counter = Counter()
      // The parts that each peer has reported, with the least recently contacted peer first.
      var others: [(name: String, parts: [String: Part]?)] = []
      // A restarted node starts a new part, and receives its old one from its peers.
      var part = ""
      node.onInit {
        part = "\(node.name)/\(Int.random(in: 0..<1_000_000, using: &node.random))"
        others = node.peers.map { ($0, nil) }
      }
      node.on("add") { message in
        counter.add(try message.value("delta"), to: part)
        return .reply("add_ok")
      }
      node.on("read") { _ in .reply("read_ok", ["value": counter.value]) }

      func record(_ name: String, has parts: [String: Part]) {
        guard let index = others.firstIndex(where: { $0.name == name }) else { return }
        others[index].parts = parts
      }
      node.every(window) {
        guard !node.isOutputWaiting(),
          let index = others.firstIndex(where: { $0.parts != counter.parts })
        else { return }
        let other = others.remove(at: index)
        others.append(other)
        node.send("merge", ["parts": counter.parts], to: other.name)
      }
      node.onPeerMessage("merge", as: Update.self) { update, sender in
        counter.merge(update.parts)
        // If the reply is lost, the peer sends its parts again.
        record(sender, has: counter.parts)
        node.send("merged", ["parts": counter.parts], to: sender)
      }
      node.onPeerMessage("merged", as: Update.self) { update, sender in
        counter.merge(update.parts)
        record(sender, has: update.parts)
      }
    }
  }
}
