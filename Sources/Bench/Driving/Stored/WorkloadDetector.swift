import MKMaelstromStore
import MKPlatform

/// Infers the workload from the operations of a history, if the log does not name it.
///
/// An operation that only one workload has identifies it; otherwise the values decide.
package struct WorkloadDetector {
  /// The workloads that have each kind of operation.
  private static let owners: [String: [WorkloadName]] = Dictionary(
    WorkloadName.allCases.flatMap { workload in workload.kindNames.map { ($0, [workload]) } },
    uniquingKeysWith: +)

  package private(set) var workload: WorkloadName?
  private var hasAdd = false

  package init() {}

  /// Examines a line, unless the workload is already known.
  package mutating func examine(_ line: HistoryLine, _ bytes: RawSpan) {
    guard workload == nil else { return }
    let value = bytes.extracting(line.value)
    let isList = value.byteCount > 0 && value.byte(at: 0) == UInt8(ascii: "[")
    switch line.name.rawValue {
    case "crash": workload = .kafka
    // Only register reads have a key in their invocation.
    case "read" where line.outcome == nil && isList: workload = .linKV
    case "add": hasAdd = true
    // Both kinds of counters are judged in the same way.
    case "read" where line.outcome == .ok && hasAdd: workload = isList ? .gSet : .pnCounter
    case "txn":
      let text = String(decoding: value.copy, as: UTF8.self)
      if text.contains("[:append ") { workload = .txnListAppend }
      if text.contains("[:w ") { workload = .txnRWRegister }
    default: workload = Self.owners[line.name.rawValue].flatMap { $0.count == 1 ? $0[0] : nil }
    }
  }
}
