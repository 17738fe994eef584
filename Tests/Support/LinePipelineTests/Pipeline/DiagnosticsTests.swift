import MKPlatform
import Testing

@testable import MKLinePipeline

/// What is shown of a line that is wrong, and how often problems are reported.
@Suite final class DiagnosticsTests {
  private var printed = [String]()

  private func print(_ text: String) -> Bool {
    printed.append(text)
    return true
  }

  @Test(arguments: [
    ("{\"a\":1}", "{\"a\":1}"), ("\u{1B}[31m\n", #"\u001b[31m\n"#),
    (String(repeating: "x", count: 120), String(repeating: "x", count: 120)),
    (String(repeating: "x", count: 121), String(repeating: "x", count: 120) + "… (1 byte more)"),
    (
      String(repeating: "é", count: 5_000),
      String(repeating: "é", count: 60) + "… (9880 bytes more)"
    ),
  ])
  func aProblemIsReportedWithTheBeginningOfItsLine(line: String, shown: String) {
    var diagnostics = Diagnostics(isQuiet: false)
    let bytes = Array(line.utf8)
    diagnostics.report(.noSource, line: bytes.span.bytes, at: Instant(nanoseconds: 0), print: print)
    #expect(printed == ["\(LineProblem.noSource): \(shown)"])
  }

  @Test func quietOnePrintsNothing() {
    var diagnostics = Diagnostics(isQuiet: true)
    diagnostics.report(.noSource, line: nil, at: Instant(nanoseconds: 0), print: print)
    diagnostics.reportOmitted(print: print)
    #expect(printed.isEmpty)
  }

  @Test func linesThatWouldBlockAreCountedAsOmitted() {
    var diagnostics = Diagnostics(isQuiet: false)
    let time = Instant(nanoseconds: 0)
    diagnostics.report(.noSource, line: nil, at: time) { _ in false }
    diagnostics.report(.notAnObject, line: nil, at: time) { _ in false }
    diagnostics.reportOmitted { _ in false }
    diagnostics.reportOmitted(print: print)
    #expect(printed == ["2 more problems were not printed"])
  }
}
