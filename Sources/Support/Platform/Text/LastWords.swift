// A program that crashes says why first, and where it was after that: in Go in hundreds of lines, in Python and
// Java in a few. So the end alone may not tell why.
//
//     fatal error: concurrent map writes        this is told,
//                                               and what follows,
//     goroutine 19 [running]:                   as far as there is room
//     …

/// What a program wrote on its standard error before it ended.
package enum LastWords {
  /// How much of the end of a program's output is worth keeping.
  package static let byteCountMax = 256 << 10
  /// A line that is longer is cut here.
  private static let lineByteCountMax = 4096

  /// The most useful lines: the beginning of a crash report, or else the last ones.
  package static func lines(of text: some Collection<UInt8>, countMax: Int) -> [String] {
    let lines = text.split(separator: 0x0A, omittingEmptySubsequences: false).map { Array($0) }
    let end = lines.last?.isEmpty ?? true ? lines.dropLast() : lines[...]
    let last = end.suffix(countMax)
    var crash = end.lastIndex(where: isHeadline)
    // One crash may be told in two steps: by the language, and by what catches its signal.
    if let second = crash {
      crash = end[..<second].suffix(Self.gapMax).firstIndex(where: isHeadline) ?? second
    }
    let told = crash.map { $0 < last.startIndex ? end[$0...].prefix(countMax) : end[$0...] } ?? last
    return told.map { line in
      PrintableText.of(
        line.flatMap { $0 == 0x09 ? Array("    ".utf8) : [$0] }, byteCountMax: lineByteCountMax)
    }
  }

  /// How many lines stand between the steps at most.
  private static let gapMax = 8

  private static func isHeadline(_ line: [UInt8]) -> Bool {
    headlines.contains { line.starts(with: $0) } || line.firstRange(of: fatalError) != nil
  }

  /// The first words of crash reports whose end lacks the cause: Go, Rust, Java and Swift.
  private static let headlines = [
    "panic: ", "fatal error: ", "thread '", "Exception in thread ", "*** Program crashed: ",
  ].map { Array($0.utf8) }
  /// Swift names the place first: `main.swift:7: Fatal error: …`.
  private static let fatalError = Array(": Fatal error: ".utf8)
}
