import Platform

/// Where the operations of a run are told: in `history.edn`, or in the log of a run that never got so far as
/// to write one.
struct HistorySource {
  let file: StoreFile
  let isLog: Bool

  /// Reads the whole file, and hands over each line with its bytes.
  ///
  /// The times that are handed over rise from line to line, so that they tell the order of the lines, which
  /// Maelstrom goes by.
  ///
  /// - Returns: how many lines of a history could not be read.
  func forEachLine(_ body: (HistoryLine, RawSpan) -> Void) -> Int {
    var reader = LineReader(file)
    var log = LogReader()
    var unreadableCount = 0
    var time: Int64 = -1
    while let bytes = reader.next() {
      do throws(DataFault) {
        let read = try isLog ? log.operation(in: bytes) : HistoryLine(bytes.bytes)
        guard var line = read else { continue }
        line.time = max(line.time, time + 1)
        time = line.time
        body(line, bytes.bytes)
      } catch {
        unreadableCount += 1
      }
    }
    return unreadableCount
  }
}
