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

  // MARK: Python

  private static let header = "Traceback (most recent call last):"
  private static let thread = "Exception in thread Thread-1:"
  private static let log = Array(repeating: "Received: {}", count: 20)

  private static func traceback(_ end: String..., frameCount: Int = 12) -> [String] {
    [header] + Array(repeating: "  File", count: frameCount) + end
  }

  @Test(arguments: [
    traceback("KeyboardInterrupt", frameCount: 2), traceback("KeyboardInterrupt"),
    traceback("asyncio.exceptions.CancelledError", "", "During handling", "")
      + traceback("KeyboardInterrupt"),
    traceback("Received: {}", "KeyboardInterrupt"), traceback(), [header], [thread],
    [thread] + traceback(frameCount: 2),
    traceback("KeyboardInterrupt") + [thread] + traceback("RuntimeError: shutdown", frameCount: 2),
  ])
  func anInterruptOrATruncatedTracebackHidesNoException(end: [String]) {
    for (start, log) in [([], []), ([Self.thread], Self.log), ([], Self.log)] {
      let lines = shown(start + Self.traceback("KeyError: 1") + log + end, countMax: 10)
      #expect(lines.count <= 10 && lines.joined(separator: "|").contains("  File|KeyError: 1"))
    }
  }

  @Test(arguments: 0...12, 0...12)
  func anExceptionIsNamedWhereverItsTracebackBegins(frameCount: Int, laterCount: Int) {
    let lines =
      [Self.thread] + Self.traceback("KeyError: 1", frameCount: frameCount)
      + Self.log.prefix(laterCount)
    #expect(shown(lines, countMax: 10).contains("KeyError: 1"))
  }

  @Test(arguments: 0...13, ["KeyError: 1", "Exception: no leader", "AssertionError"])
  func anotherThreadMayLogDuringATraceback(position: Int, exception: String) {
    var lines = Self.traceback(exception)
    lines.insert("Received: {}", at: position)
    #expect(shown(lines + Self.log, countMax: 10).contains(exception))
  }

  @Test(arguments: [[], traceback("KeyboardInterrupt", frameCount: 1)])
  func twoThreadsMayFailAtOnce(end: [String]) {
    let first = [Self.thread] + Self.traceback(frameCount: 2)
    let lines = first + [Self.thread] + Self.traceback("KeyError: 1", "KeyError: 2") + Self.log
    #expect(shown(lines + end, countMax: 10).contains("KeyError: 1"))
  }

  @Test func aTracebackMayHaveCRLF() {
    let lines = [Self.header, "  File", "sent", "AssertionError"] + Self.log
    #expect(shown(lines.map { $0 + "\r" }, countMax: 10).contains("AssertionError\\r"))
  }

  @Test func aTracebackWithPrefixesIsOrdinaryText() {
    let lines = (Self.traceback("KeyError: 1") + Self.log.prefix(3)).map { "[n0] " + $0 }
    #expect(shown(lines, countMax: 10) == lines.suffix(10))
  }

  @Test(arguments: ["KeyboardInterrupt", "asyncio.exceptions.CancelledError", "_queue.Empty"])
  func theOnlyTracebackIsShownWhateverItNames(exception: String) {
    let lines = Self.traceback(exception) + Self.log + ["RPCError: no route"]
    #expect(shown(lines) == ["  File", exception, "…", "RPCError: no route"])
  }

  @Test func anExceptionAtTheExitDoesNotReplaceThatOfAThread() {
    let first = [Self.thread] + Self.traceback("KeyError: 1", frameCount: 2)
    let lines = first + Self.log + Self.traceback("EOFError", frameCount: 2)
    #expect(shown(lines, countMax: 10).starts(with: first))
  }

  @Test func aLaterCrashIsShownInPlaceOfATraceback() {
    #expect(shown(Self.traceback("KeyError: 1") + ["panic: oh"]) == ["panic: oh"])
  }

  /// An exception group with one member, which is itself a group if `depth` is above 1.
  private static func group(_ exception: String, depth: Int = 1) -> [String] {
    (1...depth).flatMap { level in
      let indent = String(repeating: "  ", count: level)
      return [
        "\(level == 1 ? "+" : "|") Exception Group \(header)", "|   File",
        "| ExceptionGroup: unhandled errors in a TaskGroup (1 sub-exception)", "+-+---- 1 ----",
      ].map { indent + $0 }
    }
      + (traceback(exception).map { "| " + $0 } + ["+----"]).map {
        String(repeating: "  ", count: depth + 1) + $0
      }
  }

  @Test(arguments: ["KeyError: 1", "_queue.Empty"], [1, 2])
  func anExceptionGroupIsATraceback(exception: String, depth: Int) {
    let handled = Self.traceback("TimeoutError: will retry")
    let lines = handled + [Self.thread] + Self.group(exception, depth: depth) + Self.log + Self.log
    for countMax in [10, 32] {
      #expect(shown(lines, countMax: countMax).contains { $0.hasSuffix("  | " + exception) })
    }
  }

  @Test func anInterruptInAGroupHidesNoException() {
    let lines = Self.traceback("KeyError: 1") + Self.log + Self.group("KeyboardInterrupt")
    #expect(shown(lines, countMax: 10).contains("KeyError: 1"))
  }

  @Test(arguments: [[], group("KeyError: 1")])
  func aSourceLineMayBeginLikeTheMarginOfAGroup(start: [String]) {
    let lines = start + Self.traceback("    | queue.get()", "_queue.Empty") + Self.log
    #expect(shown(lines, countMax: 10).contains("_queue.Empty"))
  }

  @Test func tabsAreSpaces() {
    #expect(shown(["\tmain.go:23"]) == ["    main.go:23"])
  }
}
