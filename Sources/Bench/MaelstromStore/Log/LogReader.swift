// Maelstrom writes each line of the history to jepsen.log as it happens, with tabs between the fields:
//
//     2026-12-22 08:48:34,331{GMT}⇥INFO⇥[jepsen worker 1] jepsen.util: 1⇥:invoke⇥:cas⇥[0 [3 3]]
//
// The only times are those of the wall clock, in milliseconds.

/// Finds the operations in `jepsen.log`.
struct LogReader {
  /// The start of the message of a record that is an operation.
  static let operationPrefix: String = "jepsen.util: "

  /// The time of the first operation.
  private var startMilliseconds: Int64?

  /// Returns the operation in a record, or `nil` if the record is something else.
  mutating func operation(in record: LogRecord) -> HistoryLine? {
    let message: ArraySlice<UInt8> = record.message
    guard message.starts(with: Self.operationPrefix.utf8) else { return nil }
    // The last field is the error, which may contain tabs and further lines.
    let fields: [ArraySlice<UInt8>] = message.dropFirst(Self.operationPrefix.utf8.count)
      .split(separator: 0x09, maxSplits: 4, omittingEmptySubsequences: false)
    guard fields.count >= 4, let time: Int64 = record.milliseconds else { return nil }
    let texts: [String] = fields.prefix(3).map { String(decoding: $0, as: UTF8.self) }
    let name: OperationName? = OperationName(
      String(texts[2].dropFirst()), isNemesis: texts[0] == ":nemesis")
    guard let name,
      let (outcome, process) = try? (
        HistoryLine.outcome(String(texts[1].dropFirst())), HistoryLine.process(texts[0])
      )
    else { return nil }
    let start: Int64 = startMilliseconds ?? time
    startMilliseconds = start
    let elapsed: Int64 = min(max(0, time - start), DataLimits.timeMax / 1_000_000)
    return HistoryLine(
      outcome: outcome, process: process, name: name, time: elapsed * 1_000_000,
      value: fields[3].indices, error: fields.count > 4 ? fields[4].indices : nil)
  }
}
