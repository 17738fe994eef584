import MKMaelstromStore
import MKPlatform

/// The evidence that `history.edn` does not have the whole run.
struct HistoryDamage {
  /// What is wrong, a sentence each.
  private(set) var sentences: [String] = []
  /// Whether operations are missing before the end.
  ///
  /// A checker can then find anomalies that did not occur, such as a read of a value whose write is
  /// missing.
  private(set) var hasGaps: Bool = false

  var isEmpty: Bool { sentences.isEmpty }

  init() {}

  /// Describes a history that could not be opened.
  init(_ error: TextFileError) { sentences = ["\(error)."] }

  /// Checks a history that was read.
  ///
  /// - Parameters:
  ///   - index: the history's operations.
  ///   - path: the history's file.
  ///   - otherCounts: how many operations the other files of the run have.
  init(_ index: HistoryIndex, path: String, otherCounts: [(file: String, count: Int)]) {
    let name: String = PrintableText.of(path)
    let defects: HistorySource.Defects = index.defects
    let count: Int = index.operations.count + defects.ignoredCount
    if let error: TextFileError = defects.error {
      sentences.append("\(error).")
    } else if let line: Int = defects.firstUnreadableLine {
      let others: String =
        defects.unreadableCount > 1 ? ", nor can \(defects.unreadableCount - 1) more" : ""
      sentences.append("Line \(line) of \(name) cannot be read as an operation\(others).")
    } else if let line: Int = defects.firstLineOutOfSequence {
      sentences.append("Lines of \(name) are missing or out of order at line \(line).")
    } else if count == 0 {
      sentences.append(
        "\(name) \(defects.isLastLineTruncated ? "has no complete operation" : "is empty").")
    } else if defects.isLastLineTruncated {
      sentences.append("\(name) is truncated: it ends within a line.")
    } else if let other = otherCounts.first(where: { $0.count > count }) {
      sentences.append(
        "\(name) is truncated: it has \(count) operations, and \(other.file) has \(other.count).")
    } else if index.openCount > 0 {
      sentences.append("\(name) is truncated: it ends while operations are in progress.")
    }
    hasGaps = defects.firstUnreadableLine != nil || defects.firstLineOutOfSequence != nil
  }

  /// Records operations whose values the checker cannot use.
  mutating func addUnreadableValues(count: Int, pollWithoutRecordsCount: Int) {
    if count > 0, !hasGaps {
      sentences.append(
        "The value of \(count == 1 ? "one operation" : "\(count) operations") cannot be read.")
    }
    if pollWithoutRecordsCount > 0 {
      sentences.append(
        "The history lacks the records of "
          + (pollWithoutRecordsCount == 1 ? "one poll" : "\(pollWithoutRecordsCount) polls")
          + ", and neither jepsen.log nor net-journal has them.")
    }
    if count + pollWithoutRecordsCount > 0 { hasGaps = true }
  }

  /// Records that a file lost operations after the first pass, so that only its beginning was judged.
  mutating func recordChange(of path: String) {
    sentences.append("\(PrintableText.of(path)) changed while it was read.")
  }

  /// Records that the operations come from the log, which has no gaps.
  mutating func recordFallbackToLog() {
    sentences.append("The operations were read from jepsen.log instead.")
    hasGaps = false
  }
}
