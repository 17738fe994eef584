import MKExplaining
import Testing

@testable import MKCluster

@Suite struct ProgressTests {
  private func line(
    seconds: Int = 7, operations: Int, p50: UInt64, p99: UInt64, outstanding: Int, errors: Int,
    columns: Int = 79
  ) -> String {
    ProgressLine.text(
      elapsedSeconds: seconds, operationCount: operations, p50: p50, p99: p99,
      outstandingCount: outstanding, errorCount: errors, columnCount: columns)
  }

  @Test func aSecondIsOneLine() {
    #expect(
      line(operations: 123_456, p50: 87_000, p99: 2_345_000, outstanding: 100, errors: 3)
        == "   7 s   123,456 ops/s  p50 87.0 µs  p99 2.35 ms  100 outstanding  3 errors")
  }

  @Test func aSecondWithoutOperationsHasNoLatency() {
    let line = line(operations: 0, p50: 0, p99: 0, outstanding: 5, errors: 0)
    #expect(line.contains("p50       –  p99       –  5 outstanding"))
  }

  @Test(arguments: [0, 1, 999, 100_000, 1_000_000_000], [1, 2_345_678, 999_000_000_000])
  func theLineFitsTheTerminal(count: Int, nanoseconds: UInt64) {
    let lines = [79, 50].map {
      line(
        seconds: 86_400, operations: min(count, 10_000_000), p50: nanoseconds, p99: nanoseconds,
        outstanding: min(count, 100_000), errors: count, columns: $0)
    }
    #expect(lines[0].count <= 79 && lines[0].hasSuffix(" errors") && lines[1].count == 50)
  }

  private let violation = ProtocolViolation(
    kind: .notJSON, node: "n1", time: 1_500_000, detail: "expected a value at byte 0",
    line: "got it")

  @Test func aViolationIsShownWithItsLineAndItsEffectInMaelstrom() {
    #expect(
      violation.text() == """
        not-json by n1 at 1.50 ms: A line on stdout is not JSON; log output belongs on stderr. \
        (expected a value at byte 0)
          got it
          Maelstrom stops reading the node's stdout until the node is restarted.
        """)
  }

  @Test func aViolationIsWordWrappedOnATerminal() {
    let lines = violation.text(columnCount: 49).split(separator: "\n")
    #expect(lines.count > 5 && lines.allSatisfy { $0.count <= 49 } && lines.contains("  got it"))
  }
}
