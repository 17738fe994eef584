import Maelstrom

// Each node has a part of its own, to which no other node adds, and the counter is the sum
// of the parts. So parts can be passed on by any node, late, twice and in any order: of two states of a part
// the one with more additions is the newer.
//
//     n0 has   n0: 7   n1: 3            n1 has   n0: 5   n1: 4
//     n0 ── merge  n0: 7, n1: 3 ──▶ n1  which now has both, and says so
//     n0 ◀─ merged n0: 7, n1: 4 ─── n1
//
// Once a window, a node exchanges parts with a peer that may differ from it: the one whose last
// exchange is oldest. So lost messages do no harm, and nodes that agree are silent.

/// Challenge 4, and the workload `pn-counter`: additions that every node knows of soon.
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

  /// What nodes tell each other.
  private struct News: Decodable {
    let parts: [String: Part]
  }

  /// The parts, by the nodes that count them.
  private(set) var parts: [String: Part] = [:]

  /// What all have counted together.
  var value: Int { parts.values.reduce(0) { $0 &+ $1.sum } }

  /// Adds to the part of a node.
  mutating func add(_ delta: Int, to name: String) {
    parts[name, default: Part()].additionCount &+= 1
    parts[name, default: Part()].sum &+= delta
  }

  /// Takes the newer parts of two counters.
  mutating func merge(_ others: [String: Part]) {
    parts.merge(others) { $1.isNewer(than: $0) ? $1 : $0 }
  }

  /// The node's program.
  static func program(window: Duration) -> Challenge.Program {
    { node in
      var counter = Counter()
      // What others have, as far as they have said; those that were told least lately stand first.
      var others: [(name: String, parts: [String: Part]?)] = []
      // A node that was started again counts anew, and has its old part back from the others.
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

      func note(_ name: String, has parts: [String: Part]) {
        guard let place = others.firstIndex(where: { $0.name == name }) else { return }
        others[place].parts = parts
      }
      node.every(window) {
        guard !node.isOutputWaiting(),
          let place = others.firstIndex(where: { $0.parts != counter.parts })
        else { return }
        let other = others.remove(at: place)
        others.append(other)
        node.send("merge", ["parts": counter.parts], to: other.name)
      }
      node.onNews("merge", as: News.self) { news, sender in
        counter.merge(news.parts)
        // If this gets lost the other one asks again.
        note(sender, has: counter.parts)
        node.send("merged", ["parts": counter.parts], to: sender)
      }
      node.onNews("merged", as: News.self) { news, sender in
        counter.merge(news.parts)
        note(sender, has: news.parts)
      }
    }
  }
}
