// Maelstrom writes each line of the history to jepsen.log as it happens, with tabs between the fields:
//
//     2026-12-22 08:48:34,331{GMT}⇥INFO⇥[jepsen worker 1] jepsen.util: 1⇥:invoke⇥:cas⇥[0 [3 3]]
//
// If a client throws, as those of the counters and of g-set do at each timeout and error, the log has the
// exception instead of the completion:
//
//     2026-12-22 08:48:39,340{GMT}⇥WARN⇥[jepsen worker 1] jepsen.generator.interpreter: Process 1 crashed
//     clojure.lang.ExceptionInfo: Client read timeout
//
// The only times are those of the wall clock, in milliseconds.

/// Finds the operations in `jepsen.log`.
struct LogReader {
  /// The start of the message of a record that is an operation.
  static let operationPrefix: String = "jepsen.util: "
  /// The start of the message of a record that reports a client's exception.
  private static let crashPrefix: String = "jepsen.generator.interpreter: Process "
  /// The start of the message of the record that precedes kafka's final polls.
  private static let finalPollsPrefix: String = "jepsen.tests.kafka: Polling up to offsets"

  /// A line of the history, and the bytes to which its ranges refer.
  typealias Entry = (line: HistoryLine, bytes: [UInt8])

  /// The time of the first operation.
  private var startMilliseconds: Int64?
  /// The invocation of each process that has an open operation.
  private var invocations: [Int32: Entry] = [:]
  /// Whether kafka's final polls have begun.
  ///
  /// From then on, every assign seeks to the beginning, which its own record does not show.
  private var haveFinalPollsBegun: Bool = false

  /// Returns the line of the history for a record, or `nil` if the record is something else.
  mutating func entry(for record: LogRecord) -> Entry? {
    if record.message.starts(with: Self.finalPollsPrefix.utf8) { haveFinalPollsBegun = true }
    guard let line: HistoryLine = operation(in: record) else { return completion(forCrash: record) }
    if let process: Int32 = line.process {
      invocations[process] = line.outcome == nil ? (line, record.bytes) : nil
    }
    return (line, record.bytes)
  }

  private mutating func operation(in record: LogRecord) -> HistoryLine? {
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
    return HistoryLine(
      outcome: outcome, process: process, name: name, time: historyTime(ofMilliseconds: time),
      value: fields[3].indices, error: fields.count > 4 ? fields[4].indices : nil,
      seeksToBeginning: haveFinalPollsBegun && name == .assign)
  }

  /// Returns the completion that Jepsen puts into the history for an exception.
  ///
  /// It is indeterminate, has the value of the invocation, and has the exception's message in its error.
  private mutating func completion(forCrash record: LogRecord) -> Entry? {
    guard record.message.starts(with: Self.crashPrefix.utf8) else { return nil }
    // The parts are the process, "crashed", the class of the exception, and its message.
    let parts: [ArraySlice<UInt8>] = record.message.dropFirst(Self.crashPrefix.utf8.count)
      .split(maxSplits: 3) { $0 == 0x20 || $0 == 0x0A }
    guard parts.count == 4, parts[1].elementsEqual("crashed".utf8),
      let process: Int32 = Int32(String(decoding: parts[0], as: UTF8.self)),
      let time: Int64 = record.milliseconds,
      let invocation: Entry = invocations.removeValue(forKey: process)
    else { return nil }
    let bytes: [UInt8] = invocation.bytes + Array("indeterminate: ".utf8) + parts[3]
    let line = HistoryLine(
      outcome: .info, process: process, name: invocation.line.name,
      time: historyTime(ofMilliseconds: time), value: invocation.line.value,
      error: invocation.bytes.count..<bytes.count)
    return (line, bytes)
  }

  /// Converts the time of a record to nanoseconds since the first operation.
  private mutating func historyTime(ofMilliseconds time: Int64) -> Int64 {
    let start: Int64 = startMilliseconds ?? time
    startMilliseconds = start
    return min(max(0, time - start), DataLimits.timeMax / 1_000_000) * 1_000_000
  }
}
