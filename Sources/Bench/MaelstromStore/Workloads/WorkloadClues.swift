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

/// What the operations of a history say about its workload, which no file names for sure.
struct WorkloadClues {
  private(set) var workload: StoredWorkload?
  private var hasAdd = false

  /// Notes a line until it is certain which workload it is of.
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
    // Only registers are asked for by a key.
    case .read where line.outcome == nil && isList: workload = .linKV
    case .add: hasAdd = true
    // Counters of both kinds are judged in one way.
    case .read where line.outcome == .ok && hasAdd: workload = isList ? .growOnlySet : .counter
    case .txn:
      let text = String(decoding: value.copy, as: UTF8.self)
      if text.contains("[:append ") { workload = .lists }
      if text.contains("[:w ") { workload = .registers }
    default: break
    }
  }
}
