import MaelstromStore
import Platform

/// Infers the workload from the operations of a history, since no file names it reliably.
package struct WorkloadDetector {
  package private(set) var workload: WorkloadName?
  private var hasAdd = false

  package init() {}

  /// Examines a line, unless the workload is already known.
  package mutating func examine(_ line: HistoryLine, _ bytes: RawSpan) {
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
    case .read where line.outcome == .ok && hasAdd: workload = isList ? .gSet : .pnCounter
    case .txn:
      let text = String(decoding: value.copy, as: UTF8.self)
      if text.contains("[:append ") { workload = .txnListAppend }
      if text.contains("[:w ") { workload = .txnRWRegister }
    default: break
    }
  }
}
