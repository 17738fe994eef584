import Platform

/// Reports problems on stderr, which Maelstrom keeps as the node's log.
///
/// Each problem gets one line, but only a few lines are printed each second: a flood of bad input must
/// neither fill a disk nor slow the node down. A line is also left out if writing it would block. The number
/// of omitted problems is printed later.
package struct Diagnostics {
  static let problemCountMaxPerSecond = 10
  /// How much of a line is shown, in bytes.
  static let shownByteCountMax = 120

  private let isQuiet: Bool
  /// The second, of the host's clock, in which problems were last told.
  private var second: UInt64?
  private var toldCount = 0
  private var leftOutCount = 0

  init(isQuiet: Bool) {
    self.isQuiet = isQuiet
  }

  /// Prints a problem and the start of its line, unless there were too many in this second.
  mutating func tell(
    _ problem: LineProblem, line: RawSpan?, at now: Instant, say: (String) -> Bool
  ) {
    guard !isQuiet else { return }
    let current = now.nanoseconds / 1_000_000_000
    if current != second {
      second = current
      toldCount = 0
      tellLeftOut(say: say)
    }
    guard toldCount < Self.problemCountMaxPerSecond else {
      leftOutCount += 1
      return
    }
    toldCount += 1
    var text = "\(problem)"
    if let line { text += ": \(PrintableText.of(line, byteCountMax: Self.shownByteCountMax))" }
    if !say(text) { leftOutCount += 1 }
  }

  /// Tells how many problems were left out since the last time, if any were.
  mutating func tellLeftOut(say: (String) -> Bool) {
    guard leftOutCount > 0 else { return }
    if say("\(leftOutCount) more problems were not printed") { leftOutCount = 0 }
  }
}
