import Explaining
import Libc
import Checking
import Cluster

/// Shows progress on standard error each second, rewriting one line on a terminal and adding lines elsewhere.
///
/// A protocol violation is reported at once, even if progress is turned off.
package struct Progress: Sendable {
  /// The figures of one progress line.
  struct Snapshot: Equatable, Sendable {
    var elapsedSeconds: Int
    /// Operations that ended in the latest second.
    var rate: Double
    /// Latencies of the latest second in nanoseconds.
    var p50: UInt64
    var p99: UInt64
    /// Clients that wait for a reply.
    var outstandingCount: Int
    /// Operations without success so far.
    var errorCount: Int
  }

  private let isQuiet: Bool
  /// Whether protocol violations are suppressed too.
  private let isMute: Bool
  private let isTerminal: Bool
  private var isLineOpen = false

  package init(isQuiet: Bool, isMute: Bool = false) {
    self.isQuiet = isQuiet
    self.isMute = isMute
    isTerminal = isatty(2) == 1
  }

  mutating func show(_ snapshot: Snapshot) {
    write(Self.line(snapshot, columnCount: TerminalColumns.available(on: 2)))
  }

  /// Shows what the bench is doing while there is no load.
  package mutating func note(_ text: String) {
    write(TerminalColumns.cut(text, to: TerminalColumns.available(on: 2)))
  }

  /// Reports a protocol violation in full.
  mutating func report(_ fault: ProtocolViolation) {
    if isMute { return }
    finish()
    ErrorStream.write(Self.text(fault, columnCount: TerminalColumns.ofTerminal(2)) + "\n")
  }

  /// Ends the progress line, so that it stays on the screen.
  package mutating func finish() {
    if isLineOpen { ErrorStream.write("\n") }
    isLineOpen = false
  }

  /// Formats the progress line, truncated to the terminal's width.
  static func line(_ snapshot: Snapshot, columnCount: Int = TerminalColumns.usual) -> String {
    let seconds = String(snapshot.elapsedSeconds).leftPadded(to: 4)
    let isQuietSecond = snapshot.rate == 0
    func latency(_ value: UInt64) -> String {
      (isQuietSecond ? LatencyRecorder.noText : Quantity.duration(value)).leftPadded(to: 7)
    }
    func parts(_ rate: String) -> [String] {
      [
        "\(seconds) s \(rate) ops/s", "p50 \(latency(snapshot.p50))",
        "p99 \(latency(snapshot.p99))",
        "\(Quantity.compact(snapshot.outstandingCount)) outstanding",
        "\(Quantity.compact(snapshot.errorCount)) errors",
      ]
    }
    let rate = Quantity.whole(snapshot.rate)
    let wide = parts(Quantity.grouped(rate).leftPadded(to: 9)).joined(separator: "  ")
    let line =
      wide.count <= columnCount ? wide : parts(Quantity.compact(rate)).joined(separator: " ")
    return TerminalColumns.cut(line, to: columnCount)
  }

  /// Describes a protocol violation, word-wrapped if a terminal's width is given.
  package static func text(_ fault: ProtocolViolation, columnCount: Int? = nil) -> String {
    func fitted(_ sentence: String, indent: Int) -> String {
      guard let columnCount else { return String(repeating: " ", count: indent) + sentence }
      return TerminalColumns.wrapped(
        sentence, head: "", indent: indent,
        columnCount: TerminalColumns.sentence(within: columnCount))
    }
    let detail = fault.detail.isEmpty ? "" : " (\(fault.detail))"
    let head = "\(fault.kind.name) by \(fault.node) at \(Quantity.duration(fault.time))"
    var lines = [fitted("\(head): \(fault.kind.rule)\(detail)", indent: 0)]
    if !fault.line.isEmpty { lines.append("  \(fault.line)") }
    lines.append(fitted(fault.kind.verdictOfMaelstrom, indent: 2))
    return lines.joined(separator: "\n")
  }

  private mutating func write(_ text: String) {
    guard !isQuiet else { return }
    if isTerminal { ErrorStream.replaceLine(with: text) } else { ErrorStream.write(text + "\n") }
    isLineOpen = isTerminal
  }
}
