// A node that receives a statement which contradicts its own records has found a conflict: one
// incarnation has assigned offsets that an earlier one had used. It reports this to the other side,
// and the node that has assigned the offsets stops serving.

extension Replica {
  /// What the operator of a conflicted node needs to know.
  static var conflictDescription: String {
    "this node has lost data and assigned offsets twice, so it refuses all requests; if all other "
      + "nodes still have their data, stop it, move its directory out of the data directory and "
      + "start it again; it then recovers, but loses all records and commits that no other node has"
  }

  /// Processes the `conflict` of a message, if it has one.
  mutating func receiveConflict(of message: ReplicateMessage, from index: Int) {
    guard let conflict: Int64 = message.conflict,
      conflict == local.incarnation || conflict == message.incarnation
    else { return }
    halt(conflict: conflict, with: index, key: nil)
  }

  /// Stops the exchange of updates with an incarnation whose records contradict earlier ones.
  ///
  /// - Parameters:
  ///   - conflict: that incarnation: this node's own, or that of the peer at `index`.
  ///   - key: the key in which this node has found the conflict; nil if the peer has reported it.
  mutating func halt(conflict: Int64, with index: Int, key: String?) {
    let (name, location): (String, String) = (
      peers[index].displayName, key.map { " in key \($0)" } ?? ""
    )
    if conflict == local.incarnation {
      guard membership != .conflicted else { return }
      setMembership(.conflicted)
      haltAllPeers()
      errors.append("conflict with \(name)\(location): \(Self.conflictDescription)")
    } else if !peers[index].isHalted {
      peers[index].begin(.halted(conflict: conflict), logCount: 0)
      errors.append(
        "conflict with \(name)\(location): \(name) has lost data and assigned offsets twice, so it "
          + "stops serving; new records stay invisible until it is restarted with other data")
    }
  }

  mutating func haltAllPeers() {
    for index in peers.indices {
      peers[index].begin(.halted(conflict: local.incarnation), logCount: 0)
    }
  }
}
