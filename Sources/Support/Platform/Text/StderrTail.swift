// A crashing program prints the cause first and then a stack trace, which takes hundreds of lines
// in Go and a few in Python and Java. The last lines alone may therefore omit the cause.
//
//     fatal error: concurrent map writes        this line is shown,
//                                               and the following ones,
//     goroutine 19 [running]:                   up to the limit
//     …

/// Selects the relevant lines from the end of a program's standard error.
package enum StderrTail {
  /// The number of trailing bytes of the output that callers should retain.
  package static let byteCountMax = 256 << 10
  /// Longer lines are truncated.
  private static let lineByteCountMax = 4096

  /// The most useful lines: the beginning of a crash report, or else the last ones.
  package static func lines(of text: some Collection<UInt8>, countMax: Int) -> [String] {
    let lines = text.split(separator: 0x0A, omittingEmptySubsequences: false).map { Array($0) }
    let end = lines.last?.isEmpty ?? true ? lines.dropLast() : lines[...]
    let last = end.suffix(countMax)
    var crash = end.lastIndex(where: isHeadline)
    // A crash may be reported twice: by the language runtime and by its signal handler.
    if let second = crash {
      crash = end[..<second].suffix(Self.gapMax).firstIndex(where: isHeadline) ?? second
    }
    var shown =
      crash.map { $0 < last.startIndex ? end[$0...].prefix(countMax) : end[$0...] } ?? last
    // Python names the cause after the stack trace, and keeps running if only a thread failed.
    if let start: Int = end.lastIndex(of: traceback), start < last.startIndex, start > crash ?? -1 {
      let cause: Int = end[(start + 1)...].firstIndex { $0.first != 0x20 } ?? end.endIndex - 1
      let later: ArraySlice<[UInt8]> = end[(cause + 1)...]
      let laterCount: Int = countMax / 4
      shown = end[start...cause]
      shown += later.count > laterCount ? [Array("…".utf8)] + later.suffix(laterCount) : later
      shown = shown.suffix(countMax)
    }
    return shown.map { line in
      PrintableText.of(
        line.flatMap { $0 == 0x09 ? Array("    ".utf8) : [$0] }, byteCountMax: lineByteCountMax)
    }
  }

  /// The maximum number of lines between those two reports.
  private static let gapMax = 8

  private static func isHeadline(_ line: [UInt8]) -> Bool {
    headlines.contains { line.starts(with: $0) } || line.firstRange(of: fatalError) != nil
  }

  /// The first words of crash reports whose end lacks the cause: Go, Rust, Java and Swift.
  private static let headlines = [
    "panic: ", "fatal error: ", "thread '", "Exception in thread ", "*** Program crashed: ",
  ].map { Array($0.utf8) }
  private static let traceback: [UInt8] = Array("Traceback (most recent call last):".utf8)
  /// Swift prints the source location first: `main.swift:7: Fatal error: …`.
  private static let fatalError = Array(": Fatal error: ".utf8)
}
