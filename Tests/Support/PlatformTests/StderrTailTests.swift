import Testing

@testable import MKPlatform

@Suite struct StderrTailTests {
  @Test(arguments: [0, 1, 50])
  func theEndOfAPythonTracebackIsShownHoweverMuchFollows(laterCount: Int) {
    let trace = ["Exception in thread Thread-1:", "Traceback (most recent call last):"]
    let lines =
      trace + Array(repeating: "  File", count: 20) + ["KeyError: 1"]
      + Array(repeating: "log", count: laterCount)
    let shown = StderrTail.lines(of: (lines.joined(separator: "\n") + "\n").utf8, countMax: 8)
    #expect(shown.count == 8 && shown.contains("KeyError: 1") && shown.last == lines.last)
  }

  private func shown(_ lines: [String], countMax: Int = 4) -> [String] {
    StderrTail.lines(of: (lines.joined(separator: "\n") + "\n").utf8, countMax: countMax)
  }

  @Test func theLastLinesAreShown() {
    #expect(shown(["1", "2", "3", "4", "5", "6"]) == ["3", "4", "5", "6"])
    #expect(shown(["1"]) == ["1"])
    #expect(StderrTail.lines(of: [], countMax: 3) == [])
    #expect(StderrTail.lines(of: "a\nb".utf8, countMax: 3) == ["a", "b"])
  }

  @Test func aCrashIsShownFromItsBeginning() {
    let trace = (1...100).map { "goroutine \($0) [running]:" }
    let fault = "fatal error: concurrent map writes"
    #expect(
      shown(["panic: an earlier one"] + (0..<9).map { "\($0)" } + [fault, ""] + trace)
        == [fault, "", "goroutine 1 [running]:", "goroutine 2 [running]:"])
    #expect(shown(["ready", "panic: oh"]) == ["panic: oh"])
  }

  @Test func aCrashThatIsReportedTwiceIsShownFromTheFirstReport() {
    let lines = [
      "main.swift:7: Fatal error: Index out of range", "", "*** Signal 4: Backtracing ***", "",
      "*** Program crashed: Illegal instruction ***", "",
    ]
    #expect(shown(["ready"] + lines + (0..<50).map { "\($0)" }, countMax: 6) == lines)
  }

  @Test func tabsAreSpaces() {
    #expect(shown(["\tmain.go:23"]) == ["    main.go:23"])
  }
}
