import MKPlatform

/// Reports problems on stderr, which Maelstrom saves as the node's log.
///
/// Each problem gets one line, but only a few lines are printed each second: a flood of bad input must
/// neither fill a disk nor slow the node down. A line is also omitted if writing it would block. The number
/// of omitted problems is printed later.
package struct Diagnostics {
  static let problemCountMaxPerSecond = 10
  /// The length at which a reported line is truncated, in bytes.
  static let printedByteCountMax = 120

  private let isQuiet: Bool
  /// The second, of the host's clock, in which problems were last printed.
  private var second: UInt64?
  private var printedCount = 0
  private var omittedCount = 0

  init(isQuiet: Bool) {
    self.isQuiet = isQuiet
  }

  /// Prints a problem and the start of its line, unless there were too many in this second.
  mutating func report(
    _ problem: LineProblem, line: RawSpan?, at now: Instant, print: (String) -> Bool
  ) {
    guard !isQuiet else { return }
    let current = now.nanoseconds / 1_000_000_000
    if current != second {
      second = current
      printedCount = 0
      reportOmitted(print: print)
    }
    guard printedCount < Self.problemCountMaxPerSecond else {
      omittedCount += 1
      return
    }
    printedCount += 1
    var text = "\(problem)"
    if let line { text += ": \(PrintableText.of(line, byteCountMax: Self.printedByteCountMax))" }
    if !print(text) { omittedCount += 1 }
  }

  /// Prints the number of problems omitted since the last report, if there were any.
  mutating func reportOmitted(print: (String) -> Bool) {
    guard omittedCount > 0 else { return }
    if print("\(omittedCount) more problems were not printed") { omittedCount = 0 }
  }
}
