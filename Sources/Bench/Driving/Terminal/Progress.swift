import Checking
import Cluster
import Explaining
import Libc

/// Shows progress on standard error each second, rewriting one line on a terminal and adding lines elsewhere.
///
/// A protocol violation is reported at once, even if progress is turned off.
package struct Progress: Sendable {
  private let isQuiet: Bool
  /// Whether protocol violations are suppressed too.
  private let isSilent: Bool
  private let isTerminal: Bool
  private var isLineOpen = false

  package init(isQuiet: Bool, isSilent: Bool = false) {
    self.isQuiet = isQuiet
    self.isSilent = isSilent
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

  /// Reports a protocol violation in full.
  mutating func report(_ violation: ProtocolViolation) {
    if isSilent { return }
    finish()
    ErrorStream.write(violation.text(columnCount: TerminalColumns.ofTerminal(2)) + "\n")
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
