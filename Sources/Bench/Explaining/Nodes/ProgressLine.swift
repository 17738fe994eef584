/// The line that shows one second of the load.
package enum ProgressLine {
  /// Formats the line, truncated to a terminal's width.
  ///
  /// The operations and their latencies, in nanoseconds, are those of the latest second; the errors are a total.
  package static func text(
    elapsedSeconds: Int, operationCount: Int, p50: UInt64, p99: UInt64, outstandingCount: Int,
    errorCount: Int, columnCount: Int
  ) -> String {
    func latency(_ value: UInt64) -> String {
      (operationCount == 0 ? "–" : Quantity.duration(value)).leftPadded(to: 7)
    }
    func line(_ rate: String, gap: String) -> String {
      [
        "\(String(elapsedSeconds).leftPadded(to: 4)) s \(rate) ops/s", "p50 \(latency(p50))",
        "p99 \(latency(p99))", "\(Quantity.compact(outstandingCount)) outstanding",
        "\(Quantity.compact(errorCount)) errors",
      ].joined(separator: gap)
    }
    let wide: String = line(Quantity.grouped(operationCount).leftPadded(to: 9), gap: "  ")
    if wide.count <= columnCount { return wide }
    return TerminalColumns.truncated(
      line(Quantity.compact(operationCount), gap: " "), to: columnCount)
  }
}
