import MKChecking
import MKExplaining
import TestSupport
import Testing

@testable import MKMaelstromStore
@testable import MKStress

@Suite struct StoredRunTests {
  private static let valid = "{:workload {:valid? true}, :valid? true}"
  private static let invalid =
    "{:workload {:valid? false, :bad-error-types (:lost-write)}, :valid? false}"

  @Test func aLostWriteIsExplainedByItsLines() throws {
    let writer = try StoreWriter(
      .send("9", 1, at: 0), .send("9", 2, at: 1, by: 1), .poll("9", [(1, 2)]), concurrency: 2)
    let run = try writer.read(results: Self.invalid)
    let judgement = run.judge()
    #expect(run.workload == .kafka)
    #expect(judgement.verdict == .invalid)
    let lost = try #require(judgement.anomalies.first { $0.kind.rawValue == "lost-write" })
    let lines = try #require(lost.explanations.first).lines
    #expect(lines.contains { $0.text.contains(#""msg":1"#) && $0.mark != nil })
    #expect(lines.contains { $0.text.contains(#""offset":0"#) })
    #expect(lines.map(\.time) == lines.map(\.time).sorted())
    let comparison = VerdictComparison(judgement, run)
    #expect(comparison.areEqual)
  }

  @Test(arguments: [true, false]) func onlyTheJournalShowsThatACommitHasFailed(hasJournal: Bool)
    throws
  {
    var poll = StoreWriter.Operation.poll("9", [(0, 1)])
    (poll.type, poll.result, poll.error) = ("fail", nil, "[:not-supported nil]")
    poll.exchanges[1].reply = [("type", .string("error")), ("code", .integer(10))]
    var empty = StoreWriter.Operation.poll("9", [])
    empty.result = "[[:poll {}]]"
    empty.exchanges.removeLast()
    var writer = try StoreWriter(.send("9", 1, at: 0), poll, empty)
    if !hasJournal { writer.removeJournal() }
    let text = StoreExplanation(try writer.read(results: Self.invalid)).text(columnCount: nil)
    #expect(text.contains("cause  No commit_offsets succeeded.") == hasJournal, "\(text)")
    #expect(text.contains("deletes no records") == hasJournal, "\(text)")
    #expect(text.contains("cause  Possibly the handler of poll fails") != hasJournal, "\(text)")
    #expect(text.contains("commit_offsets") && !text.contains("poll request"), "\(text)")
    guard hasJournal else { return }
    #expect(text.hasSuffix("Every commit_offsets request failed: 1 got error 10."), "\(text)")
    #expect(!text.contains("not a violation"))
  }

  @Test(arguments: [(110, 1_000, "110")] + (Effort.isFull ? [(20_010, 10, "20,010")] : []))
  func errorsAreCountedEvenIfTheirTextsAreNotRetained(count: Int, byteCount: Int, text: String)
    throws
  {
    let error = "[:crash \"\(String(repeating: "x", count: byteCount))\"]"
    var writer = try StoreWriter(concurrency: 1)
    for _ in 0..<count {
      writer.append(.init(name: "generate", type: "fail", error: error, exchanges: []))
    }
    writer.removeJournal()
    let explanation = StoreExplanation(try writer.read(results: "{:valid? false}"))
    #expect(explanation.diagnostics.map(\.count) == [count])
    #expect(explanation.sentences.contains("Every generate request failed: \(text) got error 13."))
  }

  @Test(arguments: [false, true]) func aRunWhoseFinalReadsAllFailedGetsAWarning(hasFailed: Bool)
    throws
  {
    let read = StoreWriter.Operation(name: "read", result: "1", exchanges: [])
    var last = read
    last.options = ", :final? true"
    if hasFailed { (last.type, last.result, last.error) = ("info", nil, "[:abort nil]") }
    var writer = try StoreWriter(.init(name: "add", value: "1", exchanges: []), read, last)
    writer.removeJournal()
    let outcome = StoreExplanation(try writer.read(results: Self.valid)).comparison.outcome
    #expect(outcome.verdict == .valid)
    #expect(outcome.warnings == (hasFailed ? [RunVerdict.uncheckedFinalState] : []))
  }

  /// Explains a run of two nodes without a journal, in which every poll on the second node times out.
  ///
  /// - Parameter grudge: the links of a partition that lasts for the whole run, as EDN.
  private func explainFailedPolls(nodes: String, grudge: String? = nil) throws -> String {
    var writer = try StoreWriter(concurrency: 2)
    if let grudge { writer.startPartition(grudge) }
    for index in 0..<3 {
      let (offset, process) = (Int64(index), 1 + 2 * index)
      writer.append(.send("9", offset + 1, at: offset, by: process))
      writer.append(.poll("9", [(offset, offset + 1)]))
      var poll = StoreWriter.Operation.poll("9", [], by: process)
      (poll.type, poll.result, poll.error) = ("info", nil, ":net-timeout")
      writer.append(poll)
      writer.wait(seconds: 5)
    }
    writer.removeJournal()
    return try explain(writer, nodes: nodes, workload: "kafka")
  }

  /// Explains a run of two clients that Maelstrom calls valid, and returns the text as one line.
  private func explain(_ writer: StoreWriter, nodes: String, workload: String) throws -> String {
    let log = """
      2026-01-01 00:00:00,001{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:
      {:concurrency 2
       :name "\(workload)"
       :nodes [\(nodes)]
       :workload :\(workload)}

      """
    return StoreExplanation(try writer.read(results: Self.valid, log: log)).text(columnCount: 1000)
      .split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test(arguments: [(#""n0" "n1""#, "n1"), (#""n1" "n2""#, "n2")])
  func withoutAJournalFailedPollsNameTheNodeAndBothHandlers(nodes: String, name: String) throws {
    let text = try explainFailedPolls(nodes: nodes)
    let sentences =
      "Every poll operation on \(name) failed: 3 timed out. The handler of poll or of "
      + "commit_offsets may be at fault"
    #expect(text.contains("unserved-request: \(sentences)"), "\(text)")
  }

  @Test(arguments: [(#"{"n0" #{"n1"}}"#, true), (#"{"n0" #{}}"#, false), ("{}", false)])
  func onlyAPartitionThatBlocksALinkExcusesTimeouts(grudge: String, isExcused: Bool) throws {
    let text = try explainFailedPolls(nodes: #""n0" "n1""#, grudge: grudge)
    #expect(text.contains("unserved-request") != isExcused, "\(text)")
    #expect(text.hasSuffix("the run is valid, with 1 warning") == isExcused, "\(text)")
  }

  /// The file that has the code of an error which Maelstrom does not define.
  enum CodeSource: CaseIterable { case history, journal, truncatedJournal, neither }

  /// Explains a run of two nodes, the second of which answers every echo with an error.
  private func explainErrors(code: Int64, in source: CodeSource) throws -> String {
    let thrown =
      #""indeterminate: throw+: {:type :rpc-error, :code \#(code), :name :unknown, :definite? false}""#
    var writer = try StoreWriter(concurrency: 2)
    for number in 0..<6 {
      let error = source == .history ? thrown : #"[:unknown "ask n0"]"#
      var refused = StoreWriter.Operation.echo(number, type: "info", error: error)
      (refused.process, refused.node) = (1 + 2 * number, "n1")
      refused.exchanges[0].reply = [("type", .string("error")), ("code", .integer(code))]
      writer.append(refused)
      writer.append(.echo(number))
    }
    if source == .history || source == .neither { writer.removeJournal() }
    if source == .truncatedJournal { writer.truncateNodeJournal(byteCount: 3) }
    return try explain(writer, nodes: #""n0" "n1""#, workload: "echo")
  }

  @Test(arguments: [1000, 5000, 999], CodeSource.allCases)
  func aCustomCodeIsARefusalIfAnyFileGivesIt(code: Int64, source: CodeSource) throws {
    let text = try explainErrors(code: code, in: source)
    if source != .neither, code >= 1000 {
      #expect(!text.contains("unserved-request") && !text.contains("warning"), "\(text)")
    } else {
      let error = source == .neither ? "an error whose code was not recorded" : "error \(code)"
      let remark = "unserved-request: Every echo request on n1 failed: 6 got \(error)."
      #expect(text.contains(remark), "\(text)")
    }
  }

  @Test func aSilentNodeIsReportedFirst() throws {
    var writer = try StoreWriter()
    for number in 0..<3 { writer.append(.echo(number)) }
    for number in 3..<9 {
      var operation = StoreWriter.Operation.echo(number, type: "info", error: ":net-timeout")
      operation.process = number
      writer.append(operation)
      writer.wait(seconds: 5)
    }
    let run = try writer.read(results: Self.invalid)
    let first = try #require(run.diagnostics.first)
    #expect(first.kind.rawValue == "node-not-heard")
    #expect(first.explanations.first?.summary.contains("6 requests went unanswered") == true)
    #expect(run.suspectNodes == ["n0"])
    // Maelstrom does not look at echoes whose outcome is unknown.
    #expect(run.judge().verdict == .valid)
  }

  /// Requests and replies are in different files, and a killed run lacks the end of each.
  @Test func aTruncatedJournalDoesNotMakeANodeSilent() throws {
    var writer = try StoreWriter()
    for number in 0..<9 {
      writer.append(.echo(number))
      writer.wait(seconds: 1)
    }
    writer.truncateNodeJournal(byteCount: 200)
    let run = try writer.read(log: Self.log, hasHistory: false)
    #expect(run.diagnostics.allSatisfy { $0.kind.rawValue != "node-not-heard" })
  }

  @Test func malformedRepliesAndErrorsAreReported() throws {
    var writer = try StoreWriter(.echo(1))
    var malformed = StoreWriter.Operation.echo(
      2, type: "info",
      error: #""indeterminate: Malformed RPC response. \#(String(repeating: "…", count: 99)) "#
        + #"This is malformed because:\n\n{:extra disallowed-key}\n\nSee doc.""#)
    malformed.exchanges[0].reply = [("type", .string("echo_ok")), ("extra", .integer(1))]
    writer.append(malformed)
    var refused = StoreWriter.Operation.echo(
      3, type: "fail", error: #"[:temporarily-unavailable "not now"]"#)
    refused.process = 1
    refused.exchanges[0].reply = [
      ("type", .string("error")), ("code", .integer(11)), ("text", .string("not now")),
    ]
    writer.append(refused)
    let run = try writer.read(results: Self.invalid)
    let diagnostics = run.diagnostics
    #expect(diagnostics.map { $0.kind.rawValue } == ["malformed-reply", "error"])
    #expect(diagnostics[0].explanations[0].summary.hasSuffix(#"the key "extra" is not allowed."#))
    #expect(
      diagnostics[1].explanations[0].summary
        == #"11 temporarily-unavailable "not now": once, in answer to echo."#)
    #expect(diagnostics[1].explanations[0].lines.last?.mark != nil)
  }

  /// An operation that a node refuses with error 20 or 22.
  private func refused(_ name: String, _ value: String, code: Int64) -> StoreWriter.Operation {
    let error = code == 20 ? "[:key-does-not-exist nil]" : "[:precondition-failed nil]"
    return StoreWriter.Operation(
      name: name, value: value, type: "fail", error: error,
      exchanges: [
        ([("type", .string(name))], [("type", .string("error")), ("code", .integer(code))])
      ])
  }

  @Test(
    arguments: [
      ("g-counter", "read", "nil", 20, true), ("pn-counter", "read", "nil", 20, true),
      ("g-set", "read", "nil", 20, true), ("broadcast", "read", "nil", 20, true),
      ("g-counter", "read", "nil", 22, true), ("lin-kv", "read", "[0 nil]", 22, true),
      ("lin-kv", "write", "[0 1]", 20, true), ("lin-kv", "read", "[0 nil]", 20, false),
      ("lin-kv", "cas", "[0 [1 2]]", 20, false), ("lin-kv", "cas", "[0 [1 2]]", 22, false),
    ] as [(String, String, String, Int64, Bool)])
  func anErrorIsOmittedOnlyWhereItIsAnOrdinaryAnswer(
    workload: String, name: String, value: String, code: Int64, isListed: Bool
  ) throws {
    var writer = try StoreWriter(refused(name, value, code: code))
    func listsError() throws -> Bool {
      try explain(writer, nodes: #""n0""#, workload: workload)
        .contains("once, in answer to \(name).")
    }
    #expect(try listsError() == isListed)
    writer.removeJournal()
    #expect(try listsError() == isListed)
  }

  @Test(arguments: [true, false], [true, false])
  func withoutALogTheRequestsShowWhetherAReadMayMissItsKey(isLinKV: Bool, hasHistory: Bool) throws {
    var writer = try StoreWriter(refused("read", isLinKV ? "[0 nil]" : "nil", code: 20))
    if isLinKV { writer.append(refused("cas", "[0 [1 2]]", code: 20)) }
    let kinds = try writer.read(hasHistory: hasHistory).diagnostics.map { $0.kind.rawValue }
    #expect(kinds == (isLinKV ? [] : ["error"]))
  }

  @Test(arguments: [
    (["A."], "A."), (["A.", "A.", "A."], "A."), (["A.", "B."], "Example 1: A. Example 2: B."),
    (["A.", "B.", "A."], "Examples 1 and 3: A. Example 2: B."),
    (["B.", "A.", "A.", "C."], "Example 1: B. Examples 2 and 3: A."),
    (["C.", "B.", "A."], "Example 1: C. Example 2: B. Example 3: A."),
  ])
  func eachCauseIsGivenOnceWithItsExamples(causes: [String], text: String) throws {
    let run = try StoreWriter(.echo(1)).read()
    let examples = causes.map { RunDiagnostics.Example(summary: "", cause: $0) }
    #expect(run.diagnosticsBuilder.anomaly(.unanswered, examples).map(\.cause) == [text])
  }

  /// The log of a test that never began.
  private static let crash = """
     :nodes ["n0"]
     :workload :echo
    2026-12-22 14:07:28,447{GMT}\tWARN\t[jepsen test runner] jepsen.core: Test crashed!
    clojure.lang.ExceptionInfo: Expected node n0 to respond to an init message, but node did not respond.
    \tat slingshot.support$stack_trace.invoke(support.clj:201)

    """

  @Test(
    arguments: [
      (
        [("type", .string("init_ok")), ("in_reply_to", .integer(7))], "c0",
        "n0 did not answer init: in_reply_to is 7 and must be 1."
      ),
      (
        [("type", .string("init_ok")), ("in_reply_to", .string("1"))], "c0",
        #"n0 did not answer init: in_reply_to is "1" and must be 1."#
      ),
      (
        [("type", .string("ok")), ("in_reply_to", .integer(1))], "c0",
        #"n0 answered init incorrectly: type is "ok" and must be "init_ok"."#
      ),
      (
        [("type", .string("init_ok")), ("in_reply_to", .integer(1))], "n0",
        "n0 did not answer init: dest is n0 and must be c0."
      ),
      (nil, "c0", "n0 did not answer init, and wrote nothing to stdout."),
    ] as [(TestValue.Members?, String, String)])
  func aFailedInitIsExplained(
    reply: TestValue.Members?, receiver: String, summary: String
  ) throws {
    var writer = try StoreWriter()
    writer.setUp("init", reply: reply, to: receiver)
    let run = try writer.read(log: Self.crash, hasHistory: false)
    let anomaly = try #require(run.diagnostics.first)
    #expect(anomaly.kind.rawValue == "not-started")
    #expect(anomaly.explanations.map(\.summary) == [summary])
    #expect(anomaly.explanations[0].lines.last?.mark != nil || reply == nil)
    let comparison = VerdictComparison(run.judge(), run)
    #expect(comparison.verdict == .unknown)
    #expect(comparison.reasons == ["The test did not begin."])
    #expect(comparison.maelstrom.contains("Expected node n0 to respond"))
  }

  @Test(arguments: [false, true], [false, true])
  func aNodeWithoutOutputProbablyExitedIfAnotherDidBeforeItsInitOK(
    hasExited: Bool, hasReplied: Bool
  ) throws {
    var writer = try StoreWriter()
    let reply: TestValue.Members = [("type", .string("init_ok")), ("in_reply_to", .integer(1))]
    writer.setUp("init", reply: hasReplied ? reply : nil)
    writer.appendUnansweredInit(to: "n1", from: "c1")
    let exit = "clojure.lang.ExceptionInfo: Node n0 crashed with exit status 1. Before crashing\n"
    let run = try writer.read(log: Self.crash + (hasExited ? exit : ""), hasHistory: false)
    #expect(run.diagnostics.contains { $0.kind.rawValue == "node-ended" } == hasExited)
    let cause = try #require(run.diagnostics.first { $0.kind.rawValue == "not-started" }).cause
    if hasExited, !hasReplied {
      #expect(cause.hasPrefix("The node probably exited too") && cause.contains("node-logs"))
    } else {
      #expect(cause.hasPrefix("stdout is not flushed"))
    }
  }

  /// Without a journal, no message is known to have arrived.
  @Test(
    arguments: [(nil, "The"), ("{}", "The"), (#"{"n1" #{"n0"}}"#, "Possibly the")]
      as [(String?, String)])
  func onlyABlockedLinkMakesTheCauseOfAWrongSumAPossibility(grudge: String?, start: String) throws {
    var writer = try StoreWriter(concurrency: 2)
    if let grudge { writer.startPartition(grudge) }
    writer.append(.init(name: "add", value: "-4", exchanges: []))
    writer.append(
      .init(process: 1, name: "read", result: "0", options: ", :final? true", exchanges: []))
    writer.removeJournal()
    let text = try explain(writer, nodes: #""n0" "n1""#, workload: "pn-counter")
    #expect(text.contains("\(start) node ignores negative deltas"), "\(text)")
  }

  @Test func aNodeThatCannotBeStartedIsExplained() throws {
    let log = """
       :nodes ["n0"]
      2026-12-22 14:07:28,447{GMT}\tWARN\t[jepsen test runner] jepsen.core: Test crashed!
      java.io.IOException: Cannot run program "./node.py" (in directory "/tmp"): error=13, Permission denied

      """
    let run = try StoreWriter().read(log: log, hasHistory: false)
    let anomaly = try #require(run.diagnostics.first)
    #expect(
      anomaly.explanations[0].summary.hasPrefix(#"Maelstrom says: Cannot run program "./node.py""#))
    #expect(anomaly.cause.contains("chmod"))
  }

  @Test(arguments: [
    (
      "{:id missing-required-key, :value disallowed-key}",
      #"id is missing, and the key "value" is not allowed"#
    ),
    (#"{:type (not (= "echo_ok" "echo"))}"#, #"type is "echo" and must be "echo_ok""#),
    (#"{:offset (named (not (integer? "3")) "offset")}"#, #"offset is "3" and must be an integer"#),
    (#"{:offset (not (integer? "3"))}"#, #"offset is "3" and must be an integer"#),
    ("{:msgs (not (map? nil))}", "msgs is null and must be an object"),
    ("{:txn [nil (not (sequential? 3))]}", #"txn must have steps such as ["r", 1, null]"#),
    (
      "{:offsets {\"9\" (not (integer? nil))}}",
      "in offsets, a value is null and must be an integer"
    ),
    (
      #"{:msgs {"8" [(not (sequential? a-clojure.lang.PersistentArrayMap))]}}"#,
      "msgs must have a list of pairs [offset, message] for each key"
    ),
    ("{:a (odd)}", "a: (odd)"), ("odd", "odd"),
  ])
  func schemaMismatchesAreTranslated(mismatches: String, text: String) {
    #expect(SchemaMismatch.text(of: mismatches.utf8) == text)
  }

  @Test func keysThatComeBackAsStringsAreNamed() throws {
    var writer = try StoreWriter()
    let steps = TestValue.list([.list([.string("w"), .string("9"), .integer(1)])])
    writer.append(
      StoreWriter.Operation(
        name: "txn", value: "[[:w 9 1]]", result: "[[:w \"9\" 1]]",
        exchanges: [
          (
            [("type", .string("txn")), ("txn", steps)],
            [("type", .string("txn_ok")), ("txn", steps)]
          )
        ]))
    let log = " :nodes [\"n0\"]\n :workload :txn-rw-register\n"
    let run = try writer.read(results: "{:workload {:valid? :unknown}, :valid? :unknown}", log: log)
    let judgement = run.judge()
    #expect(run.damage.isEmpty)
    #expect(judgement.verdict == .unknown)
    let anomaly = try #require(judgement.anomalies.first)
    #expect(anomaly.kind.rawValue == "key-of-other-type")
    #expect(anomaly.explanations[0].lines.map(\.direction) == [.request, .reply])
  }

  /// Elle compares a later read with an empty list, but not with null.
  @Test(arguments: ["nil", "[]"]) func aListThatIsReadAsNullIsNotEmpty(first: String) throws {
    let writer = try StoreWriter(
      .init(name: "txn", value: "[[:append 9 1]]", exchanges: []),
      .init(
        name: "txn", value: "[[:r 9 nil] [:r 9 nil]]", result: "[[:r 9 \(first)] [:r 9 [1]]]",
        exchanges: []))
    let run = try writer.read(log: " :consistency-models [:read-atomic]\n")
    #expect(run.judge().verdict == (first == "nil" ? .valid : .invalid))
  }

  @Test func aMisdirectedReplyIsFound() throws {
    var writer = try StoreWriter(.echo(1), .echo(2, type: "info", error: ":net-timeout"))
    writer.appendMessage([("type", .string("echo_ok")), ("in_reply_to", .integer(2))], to: "n0")
    writer.append(.echo(3))
    let run = try writer.read(results: Self.valid)
    let anomaly = try #require(run.diagnostics.first)
    #expect(
      anomaly.explanations[0].summary
        == "n0 did not answer the echo of c1: dest is n0 and must be c1.")
    #expect(anomaly.cause == "A reply goes to the src of its request.")
  }

  @Test func aFailedAnalysisIsNamedWithItsCause() throws {
    let results = #"""
      {:perf {:latency-graph {:valid? :unknown,
                              :error {:via [{:type java.io.IOException,
                                             :message "Cannot run program \"gnuplot\": error=2"}]}}},
       :workload {:valid? true, :errors ()},
       :valid? :unknown}
      """#
    let run = try StoreWriter(.echo(1)).read(results: results)
    let comparison = VerdictComparison(run.judge(), run)
    #expect(comparison.verdict == .valid)
    #expect(comparison.maelstrom.contains(#"Cannot run program "gnuplot""#))
    #expect(comparison.maelstrom.contains("Install gnuplot"))
    #expect(comparison.maelstrom.hasSuffix("Its workload checker says valid."))
  }

  @Test func anErrorWithoutAMessageIsNamedByItsType() throws {
    let results = """
      {:workload {:valid? :unknown, :error {:via [{:type java.lang.IndexOutOfBoundsException, :at [a b]}]}},
       :valid? :unknown}
      """
    let run = try StoreWriter(.send("9", 1, at: 0)).read(results: results)
    #expect(
      VerdictComparison(run.judge(), run).maelstrom.contains(
        "failed: java.lang.IndexOutOfBoundsException. Its checker looked for a record"))
  }

  private static let log = """
    2026-12-22 08:48:34,300{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:
    {:args []
     :concurrency 1
     :nodes ["n0"]
     :workload :echo
     :consistency-models [:strict-serializable]
     :topology :grid}
    2026-12-22 08:48:34,331{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:echo\t"Please echo 1"
    2026-12-22 08:48:34,333{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:echo\t{:type "echo_ok", :echo "Please echo 2"}

    """

  @Test func anUnfinishedRunIsReadFromItsLog() throws {
    let run = try StoreWriter(.echo(1)).read(log: Self.log, hasHistory: false)
    #expect(run.isUnfinished)
    #expect(run.operationCount == 1)
    let judgement = run.judge()
    #expect(judgement.verdict == .invalid)
    #expect(judgement.anomalies.map { $0.kind.rawValue } == ["wrong-echo"])
    #expect(VerdictComparison(judgement, run).maelstrom.contains("still in progress"))
  }

  @Test func aRunThatLeftOnlyItsMessagesIsUnfinished() throws {
    var writer = try StoreWriter(.echo(1), .echo(2, type: "info"))
    writer.wait(seconds: 5)
    writer.append(.echo(3))
    let run = try writer.read(hasHistory: false)
    #expect(run.operationCount == 3)
    #expect(run.diagnostics.map { $0.kind.rawValue } == ["no-answer"])
    #expect(VerdictComparison(run.judge(), run).verdict == .unknown)
  }

  @Test func aRunWhoseAnalysisIsMissingIsJudged() throws {
    let run = try StoreWriter(.echo(1)).read(log: Self.log)
    let comparison = VerdictComparison(run.judge(), run)
    #expect(comparison.verdict == .valid)
    #expect(
      comparison.maelstrom
        == "Maelstrom has no verdict: its analysis was interrupted, or is still in progress.")
  }

  @Test func aNodeThatExitedIsNamedFromTheLog() throws {
    let writer = try StoreWriter(.echo(1), .echo(2, type: "info", error: ":net-timeout"))
    defer { withExtendedLifetime(writer) {} }
    let log = """
       :nodes ["n0"]
      2026-12-22 08:48:34,331{GMT}\tWARN\t[main] jepsen.core: Test crashed!
      clojure.lang.ExceptionInfo: Node n0 crashed with exit status 3. Before crashing, it wrote

      """
    let run = try writer.read(log: log, nodeLogs: ["n0": "one\nFatal error\n"])
    let first = try #require(run.diagnostics.first)
    #expect(first.explanations.first?.summary == "n0 exited with status 3.")
    #expect(run.suspectNodes == ["n0"])
    #expect(run.lastLines(of: "n0", countMax: 1) == ["Fatal error"])
    #expect(run.judge().anomalies.isEmpty)
    #expect(VerdictComparison(run.judge(), run).verdict == .invalid)
  }

  @Test(arguments: [
    (" :availability :total\n", "{:valid? false}", "100 %"),
    (" :availability 0.9\n", "{:valid? false}", "90.00 %"),
    (nil, "{:availability {:valid? false}, :valid? false}", "more"),
  ])
  func lowAvailabilityMakesARunInvalid(log: String?, results: String, required: String) throws {
    let writer = try StoreWriter(.echo(1), .echo(2, type: "info", error: ":net-timeout"))
    let run = try writer.read(results: results, log: log)
    let comparison = VerdictComparison(run.judge(), run)
    let reason = "50.00 % of the operations succeeded, but --availability requires \(required)."
    #expect(comparison.verdict == .invalid && comparison.reasons == [reason])
  }

  @Test func aLineWithAnExceptionThatIsNotEDNIsRead() throws {
    var odd = StoreWriter.Operation.echo(2)
    odd.options = ", :exception {:my key 1"
    let run = try StoreWriter(.echo(1), odd).read(results: Self.valid)
    #expect(run.operationCount == 2 && VerdictComparison(run.judge(), run).areEqual)
  }
}
