// Checks on each value that was read (`G1a`, `G1c-realtime`, `no-writer-of`), and on keys from which no
// value was read (`empty-list`). `lost-write-cases` in jepsen.tests.kafka looks for the highest index read
// of each key that a poll named, and fails if there is none.
//
// Jepsen delegates `G1c` and related anomalies to Elle. Elle builds a graph of operations with an edge from
// the send of a value to each poll that read it (wr), and from each operation to those invoked after it
// completed (real time, which includes each client's own order). A cycle is an anomaly. Maelstrom does not
// request edges between sends (`:ww-deps` is not set), and its operations have one micro-operation each.
// Such a graph has a cycle if and only if some value was read before its send was invoked, so no graph is
// needed:
//
// 1. If a poll completed before the send of a value that it read was invoked, wr and real time form a cycle
//    of length two.
// 2. Otherwise, assign every send its invocation time and every poll its completion time. A wr edge then
//    never goes back in time, because (1) does not occur. A real-time edge goes strictly forward, because
//    its source completed before its target was invoked. A cycle needs a real-time edge (wr edges only lead
//    from sends to polls), so it would have to go forward in time and return, which is impossible.
//
// With edges between sends in offset order (ww), the argument still holds if each send is assigned the
// latest invocation at or below its offset; `LogChecks.findRealtimeWriteCycles` counts the sends that had
// completed by then. Where Jepsen looks for these, it reports them as `G0-realtime` and never treats them
// as violations.
//
// Sources: `g1a-cases`, `wr-graph`, `cycles!` and `allowed-error-types` in jepsen.tests.kafka;
// `realtime-graph` in elle.core.

/// Checks each value that was read.
struct ReadChecks {
  let history: KafkaHistory
  let table: ValueTable

  /// Checks every value of every key.
  ///
  /// - Complexity: O(values), and O(polled records) only if there is an aborted read.
  func run(into findings: inout KafkaFindings) {
    var aborted: Set<ValueID> = []
    for key in 0..<KeyNumber(history.keyNames.count) {
      if let poll: Int = table.emptyPoll(ofUnread: key) {
        findings.add(.emptyList, .emptyList(key, poll: poll))
      }
    }
    for id in 0..<ValueID(table.count) {
      // If the first poll to complete does not precede the send, no poll does.
      guard let poll: Int = table.firstPoll(of: id) else { continue }
      guard let send: KafkaOperation = table.send(of: id).map({ history.operations[$0] }) else {
        findings.add(.noWriter, .neverSent(id, poll: poll))
        continue
      }
      if history.operations[poll].completed < send.invoked {
        findings.add(.realtimeCycle, .readBeforeSend(id, poll: poll))
      }
      if send.outcome == .fail { aborted.insert(id) }
    }
    if !aborted.isEmpty { findAbortedReads(of: aborted, &findings) }
  }

  /// Counts every read of every value whose send failed.
  private func findAbortedReads(of aborted: Set<ValueID>, _ findings: inout KafkaFindings) {
    for (number, operation) in history.operations.enumerated()
    where operation.kind == .poll && operation.outcome == .ok {
      for run in history.runs[operation.polled.range] {
        for id in table.observedIDs[table.slots(of: run)] where aborted.contains(id) {
          findings.add(.abortedRead, .refusedButRead(id, poll: number))
        }
      }
    }
  }
}
