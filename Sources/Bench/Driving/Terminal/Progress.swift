import Libc
import Checking
import Cluster

/// Says on standard error how the run is going: one line, rewritten each second, on a terminal, and
/// a line each second elsewhere.
///
/// A fault is told at once, also when progress is not wanted.
package struct Progress: Sendable {
  /// What one line says.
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
  /// Whether not even faults are told.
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

  /// Tells a fault in full.
  mutating func report(_ fault: ProtocolFault) {
    if isMute { return }
    finish()
    ErrorStream.write(Self.text(fault, columnCount: TerminalColumns.ofTerminal(2)) + "\n")
  }

  /// Leaves the line that was rewritten as it is.
  package mutating func finish() {
    if isLineOpen { ErrorStream.write("\n") }
    isLineOpen = false
  }

  /// The line of one second, cut where it would be longer than a terminal is wide.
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

  /// A fault in words; if the width of a terminal is given, sentences are broken at spaces.
  package static func text(_ fault: ProtocolFault, columnCount: Int? = nil) -> String {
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
