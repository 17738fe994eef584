import FastJSON
import LogStore
import MKPlatform

// A node that stops does not wait for its peers. It sends what it has not sent yet, regardless of the
// interval and the window, and reports which peers may still lack its data.

extension Replica {
  /// After this many unanswered probes, or about five seconds, a peer's backlog does not delay the exit.
  ///
  /// A peer that has been silent for less time may only be busy with a large message.
  private static var probeCountOfDeadPeer: Int { 10 }

  /// Emits one more message for each peer that has updates.
  ///
  /// - Returns: whether the node may exit; otherwise a live peer has further updates.
  mutating func emitLastMessages(
    at now: Instant, of table: borrowing LogTable, into lines: inout JSONEmitter
  ) -> Bool {
    guard membership != .conflicted else { return true }
    var isDone: Bool = true
    for index in peers.indices where isStarted {
      peers[index].sendImmediately(at: now, from: local, state, table, into: &lines)
      if peers[index].hasUpdates, peers[index].probeCount < Self.probeCountOfDeadPeer {
        isDone = false
      }
    }
    guard isDone else { return false }
    let names: [String] = peers.filter { unreplicatedLogCount(for: $0, of: table) > 0 }
      .map(\.displayName)
    if !names.isEmpty {
      errors.append(
        "exiting with records or commits that \(names.joined(separator: ", ")) did not "
          + "acknowledge; with its journal, this node sends them again after a restart; without "
          + "it, those that reach no other node are lost")
    }
    return true
  }

  /// Returns the number of logs with records or a commit of this node that a peer has not acknowledged.
  ///
  /// Floors do not count, because they keep rising while other nodes accept sends.
  ///
  /// - Complexity: O(n) in the logs, and in the records above the acknowledged floors.
  func unreplicatedLogCount(for peer: Peer, of table: borrowing LogTable) -> Int {
    (0..<state.logCount).count { number in
      let log: LogIndex = LogIndex(number: number)
      let known: LogProgress = peer.mode == .replicating ? peer.progress[log] : LogProgress()
      let first: OwnRecords = state.forEachOwnRange(
        of: log, from: known.acknowledgedFloor, byteLimit: 0, of: table
      ) { _ in }
      let commit: SentMessage.Part = .init(
        log: log, floor: .first, commit: state.ownCommit(of: log))
      return first.recordCount > 0 || !known.hasAcknowledged(commit)
    }
  }
}
