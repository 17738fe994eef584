import FastJSON
import MKPlatform

/// Recovers the records of kafka polls that a history lacks.
///
/// In some published histories, the final polls complete with the value `[[:poll]]`. Their records are
/// in `jepsen.log` and in the network journal. The records of a poll whose commit failed are only in the journal.
package struct PollRecords {
  private static let valueWithoutRecords: [UInt8] = Array("[[:poll]]".utf8)

  /// The values from the log as JSON, by the index of their operation in the history.
  private var logged: [Int: [UInt8]] = [:]

  /// Whether a line completes a poll successfully and does not list its records.
  package static func areMissing(_ line: HistoryLine, _ bytes: RawSpan) -> Bool {
    line.name == .poll && line.outcome == .ok
      && bytes.extracting(line.value).isEqual(to: valueWithoutRecords.bytes)
  }

  /// Reads the polls in the log, if the history lacks any records.
  init(for index: HistoryIndex, log: TextFile?) {
    guard index.hasPollsWithoutRecords, let log else { return }
    // Processes interleave differently in the two files, but each has its operations in the same order.
    var remaining: [Int32: ArraySlice<Int>] = [:]
    for (number, operation) in index.operations.enumerated() {
      remaining[operation.process, default: []].append(number)
    }
    HistorySource(file: log, isLog: true).forEachLine { line, bytes in
      guard let process: Int32 = line.process, line.outcome != nil,
        let number: Int = remaining[process]?.popFirst(), index.operations[number].name == .poll,
        line.name == .poll, line.outcome == .ok, !Self.areMissing(line, bytes)
      else { return }
      var json: JSONEmitter = JSONEmitter()
      var scanner: EDNScanner = EDNScanner(bytes.extracting(line.value))
      if (try? scanner.convertValue(to: &json)) != nil { logged[number] = json.bytes.copy }
    }
  }

  /// Returns the value of a poll as JSON, or `nil` if no file has its records.
  package func value(of number: Int, in index: HistoryIndex, _ journal: NetJournal) -> [UInt8]? {
    if let value: [UInt8] = logged[number] { return value }
    let operation: IndexedOperation = index.operations[number]
    guard let call: Int = operation.calls.first,
      let reply: [UInt8] = journal.calls[operation.worker][call].reply.flatMap(journal.line),
      let document: JSONDocument = try? JSONDocument(reply.bytes),
      let records: JSONSlice = try? document["body"]["msgs"].slice
    else { return nil }
    return Array(#"[["poll","#.utf8) + reply[records.start..<records.end] + Array("]]".utf8)
  }
}
