import FastJSON
import LogStore
import MKPlatform

extension Replica {
  /// Returns the statistics of replication: the node's state and memory, and each peer's lag and
  /// traffic.
  ///
  /// - Complexity: O(logs × nodes), and that of `unreplicatedLogCount` for each peer.
  func report(of table: borrowing LogTable) -> String {
    var text: String =
      " state=\(membership) waiting_bytes=\(state.waitingByteCount) "
      + "charged_bytes=\(fixedByteCount + charge(with: table))"
    for peer in peers {
      let counts: PeerCounts = peer.counts
      let reachability: String = peer.nextProbe == nil ? "answers" : "silent"
      text += """
         \(peer.displayName)=\(reachability) \(lag(behind: peer.node, of: table)) \
        lacks_logs=\(peer.progress.dirtyCount + peer.oversizedLogs.count) \
        unacknowledged_bytes=\(peer.byteCountInFlight) sent_messages=\(counts.sentMessages) \
        sent_bytes=\(counts.sentBytes) heard_messages=\(counts.receivedMessages) \
        heard_bytes=\(counts.receivedBytes) given_up=\(counts.lostMessages) \
        held_bytes=\(peer.heldByteCount) \
        unreplicated_logs=\(unreplicatedLogCount(for: peer, of: table))
        """
    }
    return text
  }

  /// Describes how many logs wait for a node's floor before they show more records, and which lags most.
  private func lag(behind node: Int, of table: borrowing LogTable) -> String {
    var logCount: Int = 0
    var worst: (log: LogIndex, offsetCount: Int64)?
    for number in 0..<state.logCount {
      let log: LogIndex = LogIndex(number: number)
      let offsetCount: Int64 = state.lag(behind: node, in: log)
      if offsetCount > 0 { logCount += 1 }
      if offsetCount > worst?.offsetCount ?? 0 { worst = (log, offsetCount) }
    }
    guard let worst else { return "lag_logs=0 lag_offsets=0" }
    let key: String = table.quotedKey(of: worst.log)
    return "lag_logs=\(logCount) lag_offsets=\(worst.offsetCount) lag_key=\(key)"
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
