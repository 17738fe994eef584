import FastJSON
import LogStore
import MKPlatform

extension Replica {
  /// Returns the statistics of replication: the node's state and memory, and each peer's lag and
  /// traffic.
  ///
  /// - Complexity: that of `lag(of:in:)` for each peer.
  func report(of table: borrowing LogTable) -> String {
    var text: String =
      " state=\(membership) waiting_bytes=\(state.waitingByteCount) "
      + "charged_bytes=\(fixedByteCount + charge(with: table))"
    for peer in peers {
      let counts: PeerCounts = peer.counts
      let lag: PeerLag = lag(of: peer, in: table)
      let reachability: String = peer.nextProbe == nil ? "answers" : "silent"
      text += """
         \(peer.displayName)=\(reachability) \(describe(lag, of: table)) \
        lacks_logs=\(peer.progress.dirtyCount + peer.oversizedLogs.count) \
        unacknowledged_bytes=\(peer.byteCountInFlight) sent_messages=\(counts.sentMessages) \
        sent_bytes=\(counts.sentBytes) heard_messages=\(counts.receivedMessages) \
        heard_bytes=\(counts.receivedBytes) given_up=\(counts.lostMessages) \
        held_bytes=\(peer.heldByteCount) unreplicated_logs=\(lag.unreplicatedLogCount)
        """
    }
    return text
  }

  /// Describes how many logs wait for a node's floor before they show more records, and which lags most.
  private func describe(_ lag: PeerLag, of table: borrowing LogTable) -> String {
    guard let worst = lag.worst else { return "lag_logs=0 lag_offsets=0" }
    let key: String = table.quotedKey(of: worst.log)
    return "lag_logs=\(lag.logCount) lag_offsets=\(worst.offsetCount) lag_key=\(key)"
  }
}

extension LogTable {
  /// Returns the key of a log as a JSON string for standard error; a long key is truncated.
  func quotedKey(of log: LogIndex) -> String {
    var key: [UInt8] = []
    appendKey(of: log, to: &key)
    var quoted: JSONEmitter = JSONEmitter(capacity: key.count + 16)
    quoted.string(utf8: key.bytes)
    return PrintableText.of(quoted.bytes, byteCountMax: 200)
  }
}
