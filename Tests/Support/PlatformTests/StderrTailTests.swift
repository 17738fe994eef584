import TestSupport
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
        == ["panic: an earlier one", "…", fault, ""] + trace.prefix(2))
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
    #expect(shown(Self.traceback("KeyError: 1") + ["panic: oh"]) == ["KeyError: 1", "panic: oh"])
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

  // MARK: Other exceptions

  /// A Python log with a short traceback for each exception, and ordinary lines between them.
  private static func pythonLog(_ exceptions: String...) -> [String] {
    Array(exceptions.map { traceback($0, frameCount: 2) }.joined(separator: log))
  }

  @Test func theExceptionThatEndedTheNodeFollowsThatOfAThread() {
    let lines = [Self.thread] + Self.pythonLog("ConnectionError: 1", "IndexError: 2")
    #expect(shown(lines, countMax: 10) == lines.prefix(10) + ["…", "IndexError: 2"])
  }

  @Test func eachMemberOfAGroupIsNamed() {
    let lines = Self.group("KeyError: 1") + Self.traceback("OSError: 2").map { "    | " + $0 }
    #expect(shown(lines, countMax: 14) == ["    | KeyError: 1", "…"] + lines.suffix(14))
  }

  @Test func theFirstExceptionWithEachOfFourNamesIsNamed() {
    let lines = Self.pythonLog(
      "AError: 1", "AError: 2", "BError: 3", "CError: 4", "BError: 5", "DError: 6", "EError: 7",
      "FError: 8")
    let others = ["AError: 1", "…", "BError: 3", "…", "CError: 4", "…", "DError: 6", "…"]
    #expect(shown(lines) == others + lines.suffix(4))
  }

  @Test func theFirstOfManyPanicsIsNamed() {
    let first = "thread '<unnamed>' panicked at src/main.rs:7:9:"
    let later = ["thread '<unnamed>' panicked at src/main.rs:30:5:", "PoisonError"]
    let lines = [first, "no leader"] + (1...13).flatMap { _ in Self.log + later }
    #expect(shown(lines) == [first, "…"] + later)
  }

  @Test func anEarlierErrorOfJavaScriptIsNamedButNoMessage() {
    let last = ["TypeError: 3", "    at f", "", "Node.js v20.20.2"]
    let lines = ["Error: 1", "sent", "Error: 2", "    at f"] + Self.log + last
    #expect(shown(lines) == ["Error: 2", "…"] + last)
  }

  @Test func aRepeatedExceptionIsNamedOnce() {
    let lines = Self.pythonLog("KeyError: 1", "KeyError: 1", "KeyError: 1")
    #expect(shown(lines) == lines.suffix(4))
  }

  @Test(arguments: ["KeyboardInterrupt", "asyncio.exceptions.CancelledError"])
  func anInterruptIsNotNamedBesideAnException(interrupt: String) {
    let lines = Self.pythonLog("KeyError: 1", interrupt) + Self.log
    #expect(shown(lines) == ["  File", "KeyError: 1", "…", "Received: {}"])
  }

  /// A live run would otherwise prefer this node to one that has failed.
  @Test func anExcerptWithoutAnErrorGainsNoLine() {
    #expect(shown(["TypeError: handled", "    at f"] + Self.log) == Self.log.suffix(4))
  }

  /// Returns the report of an exception in one of four languages, and the index of the line that names it.
  private static func report(language: Int, using random: inout SeededGenerator) -> ([String], Int)
  {
    let name = random.pick(["Key", "Index", "Type", "Value", "OS", "Range"])
    let number = random.pick([1, 2, 3])
    let frames = Array(repeating: "  at f", count: random.pick([1, 2, 8, 40]))
    switch language {
    case 0:
      let start = (random.oneIn(2) ? [thread] : []) + [header] + frames
      return (start + ["\(name)Error: \(number)"], start.count)
    case 1: return (["\(name)Error: \(number)"] + frames, 0)
    case 2: return (["thread '\(name)' panicked at main.rs:\(number):1:"] + frames, 0)
    default: return (["Exception in thread \"main\" \(name)Exception: \(number)"] + frames, 0)
    }
  }

  @Test(arguments: [10, 32])
  func anExcerptIsAShortSubsequenceThatNamesTheLastException(countMax: Int) {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(1000) {
      let language = Int.random(in: 0..<4, using: &random)
      var lines: [String] = []
      var lastException = ""
      for _ in 0..<Int.random(in: 1...8, using: &random) {
        let (report, index) = Self.report(language: language, using: &random)
        lastException = report[index]
        lines += report
        for _ in 0..<random.pick([0, 1, 5, 40]) { lines.append("received \(lines.count)") }
      }
      let excerpt = shown(lines, countMax: countMax)
      // Each part between two marks occurs as a whole, at least one line after the part before it.
      var rest = lines[...]
      for part in excerpt.split(separator: "…", omittingEmptySubsequences: false) {
        let range = rest.firstRange(of: part)
        #expect(!part.isEmpty && range != nil, "\(excerpt)")
        rest = rest[(range?.upperBound ?? rest.endIndex)...].dropFirst()
      }
      #expect(excerpt.count { $0 != "…" } <= countMax + 5)
      if excerpt.contains(where: { StderrTail.reportsError(Array($0.utf8)[...]) }) {
        #expect(excerpt.contains(lastException), "\(excerpt)")
      }
    }
  }
}
