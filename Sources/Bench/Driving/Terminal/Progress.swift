import MKCluster
import MKExplaining
import MKLibc

/// Shows progress on standard error each second, rewriting one line on a terminal and adding lines elsewhere.
package struct Progress: Sendable {
  private let isQuiet: Bool
  private let isTerminal: Bool
  private var isLineOpen = false
  private var announcedKinds: [ProtocolViolationKind] = []

  package init(isQuiet: Bool) {
    self.isQuiet = isQuiet
    isTerminal = isatty(2) == 1
  }

  /// Shows the figures of the second that has just ended.
  mutating func show(_ timeline: Timeline, outstandingCount: Int, errorCount: Int) {
    guard let second: Timeline.Interval = timeline.intervals.last else { return }
    write(
      ProgressLine.text(
        elapsedSeconds: timeline.intervals.count, operationCount: second.operationCount,
        p50: second.p50, p99: second.p99, outstandingCount: outstandingCount,
        errorCount: errorCount,
        columnCount: TerminalColumns.available(on: 2)))
  }

  /// Shows what the bench is doing while there is no load.
  package mutating func showStatus(_ text: String) {
    write(TerminalColumns.truncated(text, to: TerminalColumns.available(on: 2)))
  }

  /// Names the first protocol violation of each kind; the summary has the details.
  mutating func announce(_ violation: ProtocolViolation) {
    if announcedKinds.contains(violation.kind) { return }
    announcedKinds.append(violation.kind)
    showStatus(violation.title)
    finish()
  }

  /// Ends the progress line, so that it stays on the screen.
  package mutating func finish() {
    if isLineOpen { ErrorStream.write("\n") }
    isLineOpen = false
  }

  private mutating func write(_ text: String) {
    guard !isQuiet else { return }
    if isTerminal { ErrorStream.replaceLine(with: text) } else { ErrorStream.write(text + "\n") }
    isLineOpen = isTerminal
  }
}
