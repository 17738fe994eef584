import MKExplaining
import Testing

@testable import MKMaelstromStore
@testable import MKStress

/// After a timeout or an exit, the standard error of the nodes that report an exception is shown.
@Suite struct NodeExceptionTests {
  private static let ordinary = String(repeating: "received {\"type\": \"echo\"}\n", count: 30)
  private static let interrupt = traceback("KeyboardInterrupt", frameCount: 1)

  private static func traceback(_ exception: String, frameCount: Int = 8) -> String {
    "Traceback (most recent call last):\n"
      + String(repeating: "  File \"node.py\", line 7\n    handle()\n", count: frameCount)
      + exception + "\n"
  }

  private static let groupMember = traceback("KeyError: no leader").split(separator: "\n")
    .map { "    | \($0)\n" }.joined()

  private static func javaScriptError(_ exception: String) -> String {
    exception + "\n" + String(repeating: "    at handle (node.js:7:9)\n", count: 10)
  }

  private static func crashOfNodeJS(_ exception: String) -> String {
    "node.js:7\n  fail();\n  ^\n\n" + javaScriptError(exception) + "\nNode.js v20.20.2\n"
  }

  private static func lines(of log: String) -> [String] {
    log.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init)
  }

  private static func log(with report: String) -> String { ordinary + report + ordinary }

  /// Explains a run of n0 and other nodes with these logs; `warning` is a further record of `jepsen.log`.
  private func explain(
    _ logs: [String], hasTimeout: Bool = true, isInterrupted: Bool = false, warning: String = ""
  ) throws -> StoreExplanation {
    let second: StoreWriter.Operation =
      hasTimeout ? .echo(2, type: "fail", error: ":net-timeout") : .echo(2)
    let writer = try StoreWriter(.echo(1), second, .echo(3))
    defer { withExtendedLifetime(writer) {} }
    let run = try writer.read(
      results: isInterrupted ? nil : "{:valid? true}",
      log: LogText.head(" :workload :echo") + writer.logRecords + warning,
      hasHistory: !isInterrupted,
      nodeLogs: Dictionary(uniqueKeysWithValues: logs.indices.map { ("n\($0)", logs[$0]) }))
    return StoreExplanation(run)
  }

  @Test(
    arguments: ["KeyError: 7", "Exception: no leader", "AssertionError", "_queue.Empty"],
    [false, true])
  func aPythonExceptionIsNamed(exception: String, isInterrupted: Bool) throws {
    let report = "Exception in thread Thread-1:\n" + Self.traceback(exception)
    let explanation = try explain(
      [Self.log(with: report) + (isInterrupted ? Self.interrupt : "")], isInterrupted: isInterrupted
    )
    #expect(explanation.text(columnCount: nil).contains("    handle()\n\(exception)\n"))
    #expect(explanation.html.contains(exception))
  }

  @Test(arguments: [
    log(with: "thread '<unnamed>' panicked at src/main.rs:7:9:\nno leader\n"),
    log(with: "Exception in thread \"Thread-1\" java.lang.IllegalStateException: no leader\n"),
    ordinary + "TypeError: no leader\n    at handle (node.js:7:9)\n",
    ordinary + javaScriptError("Error: no leader"),
    ordinary + javaScriptError("TypeError [ERR_INVALID_ARG_TYPE]: no leader"),
    log(with: "  + Exception Group Traceback (most recent call last):\n" + groupMember),
    ordinary + "handler failed: " + traceback("NotLeader: no leader"),
    ordinary + "#<Thread:0x1 run> terminated with exception:\nnode.rb:7: no leader\n",
  ])
  func onlyTheNodeWithAnExceptionIsShown(log: String) throws {
    let excerpts = try explain([Self.ordinary, log]).stderrExcerpts
    #expect(excerpts.map(\.node) == ["n1"] && excerpts.first?.text.contains("no leader") == true)
  }

  @Test(arguments: [
    "", ordinary, log(with: "thread 'gossip' started\n"), ordinary + interrupt,
    ordinary + "Error: key does not exist\n", ordinary + "Error [n0]: key does not exist\n",
    ordinary + "sent {\"code\": \"ERR_NO_KEY\"}\n",
  ])
  func anOrdinaryLogIsNotShown(log: String) throws {
    #expect(try explain([log]).stderrExcerpts.isEmpty)
  }

  @Test(arguments: [
    "  [cause]: TypeError [ERR_INVALID_ARG_TYPE]: 7\n",
    "received \"TypeError [ERR_INVALID_ARG_TYPE]: 7\"\n",
  ])
  func aQuotedErrorWithACodeHidesNoException(line: String) throws {
    let excerpts = try explain([Self.javaScriptError("TypeError: no leader") + line]).stderrExcerpts
    #expect(excerpts.first?.lines.contains("TypeError: no leader") == true)
  }

  @Test func anExceptionWithoutATimeoutIsNotShown() throws {
    let log = Self.log(with: Self.traceback("KeyError: 7"))
    #expect(try explain([log], hasTimeout: false).stderrExcerpts.isEmpty)
  }

  @Test func aFailedHandlerIsAPossibleCause() throws {
    #expect(try explain([]).diagnostics.first?.cause.contains("has failed") == true)
  }

  /// The timeouts of a silent node are not listed, and another node's exception can be their cause.
  @Test func anExceptionIsShownBesideASilentNode() throws {
    let logs = [Self.ordinary, Self.ordinary, Self.log(with: Self.traceback("KeyError: 7"))]
    let explanation = try explain(
      logs.map { $0 + Self.interrupt }, isInterrupted: true,
      warning: LogText.rejection(LogText.invalid("dest", #":src "n0", :dest "n9""#)))
    #expect(explanation.diagnostics.map { $0.kind.rawValue } == ["node-not-heard"])
    #expect(explanation.stderrExcerpts.map(\.node) == ["n0", "n2"])
  }

  @Test func theNodesOfAnInterruptedRunHideNoException() throws {
    let logs =
      Array(repeating: Self.ordinary, count: 7) + [Self.log(with: Self.traceback("KeyError: 7"))]
    let explanation = try explain(logs.map { $0 + Self.interrupt }, isInterrupted: true)
    #expect(explanation.stderrExcerpts.map(\.node) == ["n0", "n1", "n2", "n3", "n4", "n7"])
  }

  @Test(arguments: [false, true]) func fiveOfManyFailedNodesAreShown(isInterrupted: Bool) throws {
    let logs = Array(repeating: Self.traceback("KeyError: 7"), count: 8)
    #expect(try explain(logs, isInterrupted: isInterrupted).stderrExcerpts.count == 5)
  }

  // MARK: Exits

  /// Explains a run whose load never began; Maelstrom reports the exit of one node, unless it is interrupted.
  ///
  /// An interrupt also leaves the files of the journal empty.
  private func explainStart(
    _ logs: [String], exited: String? = "n0", hasFirstAnswered: Bool = false
  ) throws -> StoreExplanation {
    var writer = try StoreWriter()
    defer { withExtendedLifetime(writer) {} }
    if exited == nil { for file in 0...1 { writer.endJournal(file: file) } }
    let reply: TestValue.Members = [("type", .string("init_ok")), ("in_reply_to", .integer(1))]
    writer.setUp("init", reply: hasFirstAnswered ? reply : nil)
    for node in logs.indices.dropFirst() {
      writer.appendUnansweredInit(to: "n\(node)", from: "c\(node)")
    }
    let run = try writer.read(
      log: LogText.head(" :workload :echo") + (exited.map(LogText.exit) ?? ""), hasHistory: false,
      nodeLogs: Dictionary(uniqueKeysWithValues: logs.indices.map { ("n\($0)", logs[$0]) }))
    return StoreExplanation(run)
  }

  @Test(
    arguments: [
      "TypeError: Cannot read properties of undefined", "NotLeader [Error]: n1",
      "Error: Cannot find module 'x'\nRequire stack:\n- node.js",
      "AssertionError [ERR_ASSERTION]: Expected values to be strictly equal",
    ], ["n0", "n2", nil])
  func theExceptionOfEachNodeThatFailsAtItsStartIsShown(exception: String, exited: String?) throws {
    let crash = Self.crashOfNodeJS(exception)
    let explanation = try explainStart([crash, crash, crash], exited: exited)
    let name = exception.prefix { $0 != "'" }
    for output in [explanation.text(columnCount: nil), explanation.html] {
      #expect(output.ranges(of: name).count == 3 && output.ranges(of: "fail();").count == 3)
    }
  }

  @Test func theReportedExitIsShownBesideFiveOthers() throws {
    let logs = Array(repeating: Self.crashOfNodeJS("TypeError: 7"), count: 8)
    let excerpts = try explainStart(logs, exited: "n7").stderrExcerpts
    #expect(excerpts.map(\.node) == ["n0", "n1", "n2", "n3", "n4", "n7"])
    #expect(excerpts.allSatisfy { $0.lines.contains("TypeError: 7") })
  }

  @Test(arguments: [false, true])
  func aNodeThatAnsweredInitIsShownBesideAnExitOnlyWithAnException(hasException: Bool) throws {
    let crash = Self.crashOfNodeJS("TypeError: 7")
    let logs = [hasException ? crash : Self.ordinary, crash]
    let excerpts = try explainStart(logs, exited: "n1", hasFirstAnswered: true).stderrExcerpts
    #expect(excerpts.map(\.node) == (hasException ? ["n1", "n0"] : ["n1"]))
  }

  @Test func anOrdinaryLogOfAnInterruptedLoadHasTenLines() throws {
    #expect(
      try explain([Self.ordinary], isInterrupted: true).stderrExcerpts.first?.lines.count == 10)
  }

  /// An excerpt of 32 lines would show the thread's exception instead.
  @Test func tenLinesThatShowTheExceptionOfAnExitAreNotExtended() throws {
    let thread = "Exception in thread Thread-1:\n" + Self.traceback("TimeoutError")
    let log = Self.log(with: thread) + Self.traceback("KeyError: 7")
    let lines = try #require(explainStart([log]).stderrExcerpts.first).lines
    #expect(lines == ["TimeoutError", "…"] + Self.lines(of: log).suffix(10))
  }

  /// The error is on the tenth line from the end, and its file and line precede it.
  private static let syntaxError =
    "node.js:3\nconst limit = ;\n              ^\n\nSyntaxError: Unexpected token ';'\n"
    + String(repeating: "    at load (node:internal)\n", count: 7) + "\nNode.js v20.20.2\n"

  @Test(arguments: ["", javaScriptError("TypeError: handled")])
  func onlyTheReportedExitIsExtendedToTheLocationOfASyntaxError(start: String) throws {
    let log = start + Self.syntaxError
    let excerpts = try explainStart([log, Self.syntaxError]).stderrExcerpts
    #expect(excerpts.map(\.lines) == [Self.lines(of: log), Self.lines(of: log).suffix(10)])
  }

  // MARK: Ctrl-C before the load

  @Test func theVerdictAfterAnEarlyInterruptIsUnknown() throws {
    let explanation = try explainStart(["", Self.crashOfNodeJS("TypeError: 7")], exited: nil)
    #expect(explanation.stderrExcerpts.map(\.node) == ["n1"])
    #expect(explanation.comparison.verdict == .unknown && explanation.anomalies.isEmpty)
  }

  @Test func anEarlyInterruptWithEmptyLogsHasNothingToExplain() {
    let error = #expect(throws: StoreError.self) { try explainStart(["", ""], exited: nil) }
    #expect(error?.description.contains("has no operations") == true)
  }

  @Test func theLogOfANodeHidesNoDamageToTheHistory() throws {
    let writer = try StoreWriter()
    let error = #expect(throws: StoreError.self) {
      try writer.read(log: LogText.head(), nodeLogs: ["n0": Self.ordinary])
    }
    #expect(error?.description.hasSuffix("history.edn is empty.") == true)
  }

  /// Judging such a run would change the exit status to that of an invalid one.
  @Test func anExitWithoutACrashOfTheTestIsNoEarlyInterrupt() throws {
    let writer = try StoreWriter()
    let log = LogText.head() + LogText.exit(of: "n0").replacing("Test crashed!", with: "Error!")
    let error = #expect(throws: StoreError.self) {
      try writer.read(log: log, hasHistory: false, nodeLogs: ["n0": Self.ordinary])
    }
    #expect(error?.description.contains("has no operations") == true)
  }

  // MARK: Topology

  @Test(arguments: [false, true])
  func aNodeThatLeavesTopologyUnansweredMayHaveExitedOnlyBesideAnExit(hasExit: Bool) throws {
    var writer = try StoreWriter()
    writer.setUp("init", reply: [("type", .string("init_ok")), ("in_reply_to", .integer(1))])
    writer.message(0, "c1", "n0", [("type", .string("topology")), ("msg_id", .integer(1))])
    let log = hasExit ? LogText.head() + LogText.exit(of: "n1") : nil
    let anomaly = try #require(writer.read(log: log, hasHistory: false).diagnostics.last)
    #expect(anomaly.explanations.map(\.summary) == ["n0 did not answer topology."])
    #expect(anomaly.cause.contains("topology has no handler, or its handler has failed or waits"))
    #expect(anomaly.cause.contains("the node exited too") == hasExit)
  }
}
