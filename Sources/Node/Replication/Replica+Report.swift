import FastJSON
import LogStore
import Platform

extension Replica {
  /// The statistics of replication: the bytes of waiting records, and each peer's lag and traffic.
  ///
  /// - Complexity: O(logs × nodes).
  func report(of table: borrowing LogTable) -> String {
    var text = " waiting_bytes=\(logs.waitingByteCount)"
    for place in others {
      let (peer, counts) = (peers[place], peers[place].counts)
      let state = peer.nextProbe == nil ? "answers" : "silent"
      text += """
         \(String(decoding: peer.name, as: UTF8.self))=\(state) \(lag(behind: place, of: table)) \
        lacks_logs=\(peer.newsCount) \
        unacknowledged_bytes=\(peer.byteCountInFlight) sent_messages=\(counts.sentMessages) \
        sent_bytes=\(counts.sentBytes) heard_messages=\(counts.heardMessages) \
        heard_bytes=\(counts.heardBytes) given_up=\(counts.givenUp) held_bytes=\(peer.heldByteCount)
        """
    }
    return text
  }

  /// How many logs wait for a peer's promise before they show more records, and which one lags most.
  private func lag(behind place: Int, of table: borrowing LogTable) -> String {
    var logCount = 0
    var worst: (log: LogIndex, offsetCount: Int64)?
    for number in 0..<logs.logCount {
      let log = LogIndex(number: number)
      let offsetCount = logs.lag(behind: place, in: log)
      if offsetCount > 0 { logCount += 1 }
      if offsetCount > worst?.offsetCount ?? 0 { worst = (log, offsetCount) }
    }
    guard let worst else { return "lag_logs=0 lag_offsets=0" }
    var key: [UInt8] = []
    table.appendKey(of: worst.log, to: &key)
    // As JSON: it may hold spaces and line feeds.
    var quoted = JSONEmitter(capacity: key.count + 16)
    quoted.string(utf8: key.bytes)
    let name = String(decoding: quoted.bytes.copy, as: UTF8.self)
    return "lag_logs=\(logCount) lag_offsets=\(worst.offsetCount) lag_key=\(name)"
  }
}
