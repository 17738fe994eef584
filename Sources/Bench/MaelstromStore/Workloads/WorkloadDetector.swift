import Explaining
import Checking
import Platform

/// A workload of Maelstrom, by its name.
package enum StoredWorkload: String, CaseIterable, Sendable {
  case echo
  case uniqueIDs = "unique-ids"
  case broadcast
  case growOnlySet = "g-set"
  case growOnlyCounter = "g-counter"
  case counter = "pn-counter"
  case linKV = "lin-kv"
  case registers = "txn-rw-register"
  case lists = "txn-list-append"
  case kafka
}

/// Infers the workload from the operations of a history, since no file names it reliably.
struct WorkloadDetector {
  private(set) var workload: StoredWorkload?
  private var hasAdd = false

  /// Examines a line, unless the workload is already known.
  mutating func note(_ line: HistoryLine, _ bytes: RawSpan) {
    guard workload == nil else { return }
    let value = bytes.extracting(line.value)
    let isList = value.byteCount > 0 && value.byte(at: 0) == UInt8(ascii: "[")
    switch line.name {
    case .echo: workload = .echo
    case .generate: workload = .uniqueIDs
    case .broadcast: workload = .broadcast
    case .send, .poll, .assign, .crash: workload = .kafka
    case .write, .cas: workload = .linKV
    // Only register reads have a key in their invocation.
    case .read where line.outcome == nil && isList: workload = .linKV
    case .add: hasAdd = true
    // Both kinds of counters are judged in the same way.
    case .read where line.outcome == .ok && hasAdd: workload = isList ? .growOnlySet : .counter
    case .txn:
      let text = String(decoding: value.copy, as: UTF8.self)
      if text.contains("[:append ") { workload = .lists }
      if text.contains("[:w ") { workload = .registers }
    default: break
    }
  }
}
