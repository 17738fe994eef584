import Testing

@testable import MKDriving
@testable import MKStress

@Suite struct TerminalSummaryTests {
  private func lines(_ run: SampleRun) -> [String] {
    TerminalSummary(judgement: run.judgement).text
      .split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
  }

  @Test func theSummaryFitsAScreenAndHasALineForEachCondition() throws {
    let lines = lines(try .failed())
    #expect(lines.count <= 27 && lines.allSatisfy { $0.count <= 79 })
    #expect(lines.contains("assert       p99<1ms: FAILS, it is 1.09 ms"))
  }

  @Test func aClusterListsItsMessagesAndFaults() throws {
    let text = TerminalSummary(judgement: try SampleRun.cluster().judgement, columnCount: 200).text
    for words in [
      "3 nodes, 5 clients",
      "servers      3 messages from nodes and services, 0.003 per operation; 2 lost to partitions\n",
      "faults       1 partition, 1 of them without effect; 1 kill\n",
      "per node     n0 0.75 s, 20.0 MB\n", "busy         nodes 38 %",
    ] {
      #expect(text.contains(words), "\(words): \(text)")
    }
    let single = TerminalSummary(judgement: try SampleRun.failed().judgement).text
    for words in ["\nservers", "\nper node", "\nnodes", "\nfaults"] {
      #expect(!single.contains(words), "\(words)")
    }
  }

  /// Figures of every width, with a name, a condition and reasons that are long.
  @Test(arguments: [1, 1000, 1_000_000, 1_000_000_000, 1_000_000_000_000])
  func noLineIsWiderThanATerminal(scale: Int) throws {
    var run = try SampleRun.failed()
    run.options.assertions = [try Assertion(parsing: "send.p99.999 < 5ms")]
    run.options.ratePerSecond = 12_345.678
    run.options.clientCount = 100_000
    for _ in 0..<1000 { run.figures.record(0, outcome: .info, nanoseconds: UInt64(scale), at: 0) }
    run.figures.requestCount = scale
    run.figures.replyCount = scale
    run.figures.requestByteCount = scale
    run.figures.replyByteCount = scale
    run.figures.timeoutCount = scale
    run.figures.neverBegunCount = scale
    run.figures.nodeProcessorSeconds = Double(scale)
    run.program = "/x/" + String(repeating: "a very long name ", count: 9)
    run.seed = .max
    run.operationCount = scale
    run.final = FinalPhaseFigures(
      seconds: Double(scale), subjectCount: scale, readerCount: 100_000,
      finishedReaderCount: 99_999, successfulReaderCount: 99_999)
    for line in lines(run) { #expect(line.count <= 79, "\(line)") }
  }

  @Test func anEmptyRunHasNoLatencies() throws {
    let row = try #require(lines(SampleRun()).first { $0.hasPrefix("all ") })
    #expect(row.split(separator: " ") == ["all", "0", "0", "0", "–", "–", "–", "–", "–"])
  }

  @Test func controlCharactersInANameAreEscaped() {
    let run = SampleRun(program: "/x/\u{1B}[31mred")
    #expect(lines(run)[0].hasPrefix(#"\u001b[31mred   100 clients"#))
  }

  @Test func eachKindHasItsRow() throws {
    let lines = lines(try .failed())
    #expect(lines[0] == "node   5 clients, closed loop, 2.0 s, seed 42, interrupted")
    let rows = try ["send", "poll", "assign", "all"].map { name in
      try #require(lines.first { $0.hasPrefix(name + " ") }).split(separator: " ").map(String.init)
    }
    #expect(rows.map { $0[1] } == ["500", "480", "20", "1,000"])
    #expect(rows.map { $0[2] } == ["250", "240", "10", "500"])
    #expect(rows.map { $0[3] } == ["2", "0", "0", "2"])
    #expect(rows[3].suffix(2) == ["1.10", "ms"])
  }

  @Test(arguments: [false, true]) func onlyARunWithOperationsHasAnAvailability(hasLoad: Bool) {
    var run = SampleRun()
    if hasLoad { run.addLoad() }
    #expect(lines(run).contains { $0.hasPrefix("available") } == hasLoad)
    let page = HTMLReport(judgement: run.judgement).html
    #expect(page.contains(">available<") == hasLoad && page.contains(">availability<") == hasLoad)
    #expect(JSONResult.text(of: run.judgement).contains(#""availability":"#))
  }

  /// The operations of the final phase are checked even if the load has none.
  @Test(arguments: [0, 3], [0.5, nil])
  func aRunWithoutOperationsHasNoFigurePerOperation(finalCount: Int, nodeSeconds: Double?) throws {
    var run = try SampleRun.cluster()
    let loadedPage = HTMLReport(judgement: run.judgement).html
    #expect(loadedPage.contains(">per operation<") && loadedPage.contains("CPU per operation<"))

    run.figures = SampleRun().figures
    run.figures.nodeProcessorSeconds = nodeSeconds
    run.operationCount = finalCount
    let summary = TerminalSummary(judgement: run.judgement, columnCount: 200).text
    for text in [summary, HTMLReport(judgement: run.judgement).html] {
      #expect(!text.contains("per operation"))
      #expect(text.contains("3 messages from nodes and services; 2 lost to partitions"))
      #expect(text.contains("0.25 s system, 20.0 MB peak memory"))
    }
    #expect(JSONResult.text(of: run.judgement).contains(#""messages_per_operation":"#))
  }

  @Test(arguments: [(0, "0 operations"), (1, "1 operation"), (2_000, "2,000 operations")])
  func oneCheckedOperationIsSingular(count: Int, text: String) {
    var run = SampleRun()
    run.operationCount = count
    #expect(run.judgement.facts.contains { $0.label == "checked" && $0.text.hasPrefix(text + " ") })
  }

  @Test func factsVerdictAndReasonsAreShown() throws {
    var run = try SampleRun.failed()
    run.options.ratePerSecond = 500
    // Undo the wrapping of lines.
    let text = lines(run)
      .map { $0.hasPrefix(" ") ? $0.drop { $0 == " " } : $0[...] }.joined(separator: " ")
    for part in [
      "500 ops/s", "100 kB to the node, 90.0 kB from it, 190 per operation",
      "2.30 per operation", "0.50 s user and 0.25 s system, 750.00 µs per operation",
      "4 of 5 clients read 30 keys",
      "node 38 % and bench 75 % of a core during the load", "1,010 operations in 0.25 s", "99.80 %",
      "  invalid ",
      "lost-write (12)", "contact with n0",
    ] {
      #expect(text.contains(part), "\(part)")
    }
  }
}
