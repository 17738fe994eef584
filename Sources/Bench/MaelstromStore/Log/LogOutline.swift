import MKPlatform

/// The few records of `jepsen.log` that describe the run, and the number of operations among the others.
package struct LogOutline {
  /// How many operations were invoked.
  package private(set) var operationCount: Int = 0
  /// The options, the phases, the starts of nodes, the failures to read a node's stdout, and the crashes.
  package private(set) var records: [LogRecord] = []

  /// Reads the whole log.
  package init(_ file: TextFile) throws(TextFileError) {
    var reader: LogRecords = LogRecords(file)
    while let record: LogRecord = try reader.next() {
      let message: ArraySlice<UInt8> = record.message
      if message.starts(with: LogReader.operationPrefix.utf8) {
        if message.prefix(40).drop(while: { $0 != 0x09 }).starts(with: "\t:invoke".utf8) {
          operationCount += 1
        }
      } else if Self.describesRun(record) {
        records.append(record)
      }
    }
  }

  private static func describesRun(_ record: LogRecord) -> Bool {
    let message: ArraySlice<UInt8> = record.message
    if record.milliseconds == nil || message.starts(with: "jepsen.core: ".utf8) { return true }
    if record.isInformational {
      return message.starts(with: "maelstrom.db: ".utf8) || record.launchedNode != nil
    }
    return record.thread.hasSuffix(" stdout")
      || message.indices.contains { message[$0...].starts(with: " crashed with exit status ".utf8) }
  }
}
