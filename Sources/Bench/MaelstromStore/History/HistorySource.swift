import MKPlatform

/// The file that lists the operations of a run: `history.edn`, or `jepsen.log` if the history is missing.
package struct HistorySource {
  /// The problems that were found in the lines of a file.
  package struct Defects {
    /// How many lines are not operations, and the number of the first.
    package var unreadableCount: Int = 0
    package var firstUnreadableLine: Int?
    /// Whether the last line is not an operation.
    ///
    /// It is not included in `unreadableCount`.
    package var isLastLineTruncated: Bool = false
    /// The first line whose `:index` does not follow that of the line before.
    package var firstLineOutOfSequence: Int?
    /// How many operations of clients were skipped because no checker looks at them.
    package var ignoredCount: Int = 0
    /// The error that ended the reading.
    package var error: TextFileError?
  }

  /// A file is abandoned if this many lines at its start are not operations.
  private static let leadingUnreadableCountMax: Int = 1000

  let file: TextFile
  let isLog: Bool

  package var path: String { file.path }

  package init(file: TextFile, isLog: Bool) {
    self.file = file
    self.isLog = isLog
  }

  /// Reads the whole file, and passes each line to `body` with its bytes.
  ///
  /// Times are adjusted to increase strictly, because Maelstrom's checkers use the order of the lines.
  @discardableResult
  func forEachLine(_ body: (HistoryLine, RawSpan) -> Void) -> Defects {
    var defects: Defects = Defects()
    var time: Int64 = -1
    func pass(_ line: HistoryLine, _ bytes: RawSpan) {
      var line: HistoryLine = line
      line.time = max(line.time, time + 1)
      time = line.time
      if line.name != .ignored { body(line, bytes) }
    }
    do throws(TextFileError) {
      if isLog { try readLog(pass) } else { try readHistory(&defects, pass) }
    } catch {
      defects.error = error
    }
    return defects
  }

  private func readLog(_ body: (HistoryLine, RawSpan) -> Void) throws(TextFileError) {
    var records: LogRecords = LogRecords(file)
    var reader: LogReader = LogReader()
    while let record: LogRecord = try records.next() {
      if let (line, bytes): LogReader.Entry = reader.entry(for: record) { body(line, bytes.bytes) }
    }
  }

  private func readHistory(
    _ defects: inout Defects, _ body: (HistoryLine, RawSpan) -> Void
  ) throws(TextFileError) {
    file.rewind()
    var lineCount: Int = 0
    var previousLineNumber: Int = 0
    while let bytes: ArraySlice<UInt8> = try file.nextNonblankLine() {
      if defects.isLastLineTruncated {
        defects.unreadableCount += 1
        defects.firstUnreadableLine = defects.firstUnreadableLine ?? previousLineNumber
      }
      if lineCount == Self.leadingUnreadableCountMax, defects.unreadableCount == lineCount {
        throw TextFileError(
          path: file.path,
          reason: "is not a history: its first \(lineCount) lines are not operations"
        )
      }
      let line: HistoryLine? = try? HistoryLine(bytes.bytes)
      defects.isLastLineTruncated = line == nil
      if let line {
        if line.index ?? lineCount != lineCount, defects.firstLineOutOfSequence == nil {
          defects.firstLineOutOfSequence = file.lineNumber
        }
        if line.name == .ignored, line.outcome == nil { defects.ignoredCount += 1 }
        body(line, bytes.bytes)
      }
      lineCount += 1
      previousLineNumber = file.lineNumber
      // If the file is growing, the rest of this line must not be read as another.
      if !file.isLineTerminated { return }
    }
  }
}
