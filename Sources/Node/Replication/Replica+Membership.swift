import LogStore

// A node that starts without data cannot know whether it is new or has lost its data. It draws a new
// incarnation, greets all peers, and learns the answer from them:
//
//     joining ─── every peer has nothing to return ──────────────────────▶ member
//        └─────── a peer knows another incarnation ──▶ recovering ───────────┘
//
// A peer that sees the incarnation change returns all records, floors and commits that it has of that node.
// Each peer has a prefix of the node's records, so together they restore the longest one.
//
// A joining node accepts sends, because no request may wait for a peer. If it has lost its data, such a send
// may get an offset that is in use. Whoever receives a statement that contradicts its own records notices
// this conflict and reports it to the other side, and the node that assigned the offset stops serving.

/// Whether a node has all of its own records.
enum Membership: UInt8 {
  /// It has applied nothing from its peers, and does not know yet whether they have records of it.
  case joining = 0
  /// It has all of its own records that any peer has.
  case member = 1
  /// It is getting its own records back, and refuses sends.
  case recovering = 2
  /// It has contradicted an earlier incarnation, and refuses all requests.
  case conflicted = 3
}

extension Replica {
  /// Returns whether the updates in a message may be applied now.
  ///
  /// Only a member applies the records of its peers. They raise its floor, and with that floor it states that
  /// it has no other records below it.
  func acceptsUpdates(of message: ReplicateMessage, from index: Int) -> Bool {
    guard !peers[index].isHalted else { return false }
    return message.isReturning || membership == .member && peers[index].mode == .replicating
  }

  mutating func adoptIncarnation(of message: ReplicateMessage, from index: Int) {
    guard peers[index].incarnation != message.incarnation else { return }
    if peers[index].incarnation != nil {
      logLines.append(
        "\(peers[index].displayName) has restarted without its data; returning its records")
    }
    peers[index].adopt(message.incarnation, logCount: logs.logCount)
    journal.add(
      ReplicationEntry(.peerIncarnation, node: peers[index].node, value: message.incarnation))
    if membership == .conflicted {
      peers[index].begin(.halted(conflict: local.incarnation), logCount: 0)
    }
  }

  /// Updates the membership from what a message reports about this node's incarnation.
  mutating func updateMembership(after message: ReplicateMessage, from index: Int) {
    if let conflict: Int64 = message.conflict {
      if conflict == local.incarnation || conflict == message.incarnation {
        halt(conflict: conflict, with: index, key: nil)
      }
      return
    }
    guard membership != .conflicted, !peers[index].hasNothingToReturn else { return }
    if message.isReturning || message.receiverIncarnation ?? local.incarnation != local.incarnation
    {
      guard membership != .recovering else { return }
      setMembership(.recovering)
      logLines.append(
        "\(peers[index].displayName) knows another incarnation of this node, so this node has lost its "
          + "data; sends are refused until all nodes have returned its records")
      return
    }
    peers[index].hasNothingToReturn = true
    guard peers.allSatisfy(\.hasNothingToReturn) else { return }
    if membership == .recovering {
      setMembership(.member)
      logLines.append("all nodes have returned the records of this node; sends are accepted again")
    }
    // The end of `joining` needs no entry of its own: the first update from a peer implies it.
    membership = .member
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

  /// What the operator of a conflicted node needs to know.
  static var conflictDescription: String {
    "this node has lost data and assigned offsets twice, so it refuses all requests; restart it with its "
      + "original data directory or an empty one, which discards the records it has acknowledged since"
  }

  private mutating func setMembership(_ newMembership: Membership) {
    membership = newMembership
    journal.add(newMembership)
  }
}
