import MKPlatform
import Testing

@testable import FastJSON
@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

struct FailedRequestsTests {
  private func request(_ client: Int, request: Int64 = -1, reply: Int64 = -1)
    -> FailedRequests.Request
  {
    FailedRequests.Request(
      client: client, node: 0, lines: Exchange(request: request, reply: reply), begun: 1_000_000,
      ended: 2_000_000)
  }

  private func explainer(_ log: DeliveryLog = DeliveryLog()) throws -> MessageExplainer {
    MessageExplainer(
      log, between: EndpointNumbers(nodeCount: 1), requests: try Spool(), replies: try Spool())
  }

  @Test func errorsAreGroupedByCodeAndText() throws {
    let requests = try Spool()
    let replies = try Spool()
    var failures = FailedRequests()
    for (code, text) in [(13, "no handler"), (22, "not 5"), (13, "no handler"), (13, "oops")] {
      let line =
        #"{"src":"n0","dest":"c1","body":{"type":"error","code":\#(code),"text":"\#(text)"}}"#
      let position = Int64(replies.appendLine(Array(line.utf8).bytes))
      let start = line.utf8.count - 3 - text.utf8.count - 1
      failures.addError(
        code: Int64(code), text: JSONSlice(start: start, end: line.utf8.count - 2),
        in: Array(line.utf8).bytes, request(1, reply: position))
    }
    let reports = failures.reports(
      requests: requests, replies: replies, timeoutCount: 0, try! explainer())
    #expect(
      reports.map(\.title) == [
        #"error 13 (crash): "no handler""#, #"error 22 (precondition-failed): "not 5""#,
        #"error 13 (crash): "oops""#,
      ])
    #expect(
      reports.map(\.count) == [2, 1, 1] && reports.map(\.isOrdinary) == [false, true, false])
    #expect(reports[0].explanation.lines.count == 1)
    #expect(
      reports[0].text(columnCount: nil).hasPrefix(#"error 13 (crash): "no handler", 2 times."#))
  }

  @Test func everyCodeIsCountedAndQuotedHoweverManyTextsThereAre() throws {
    var failures = FailedRequests()
    for number in 0..<210 {
      let text = Array(String(number).utf8)
      failures.addError(
        code: number < 200 ? 22 : 13, text: JSONSlice(start: 0, end: text.count), in: text.bytes,
        request(1))
    }
    let reports = failures.reports(
      requests: try Spool(), replies: try Spool(), timeoutCount: 0, try! explainer())
    #expect(reports.count == 53)
    #expect(reports.filter { $0.code == 22 }.map(\.count) == [150] + Array(repeating: 1, count: 50))
    #expect(
      reports.filter { $0.code == 13 }.map { "\($0.title), \($0.count)" }
        == ["error 13 (crash): other texts, 9", "error 13 (crash): 200, 1"])
  }

  @Test func codesBeyondTheLimitAreCountedTogetherUnlessMaelstromDefinesThem() throws {
    var codes = (Array(1000..<1300) + [1099, 13, 13, 13]).makeIterator()
    var run = SimulatedRun(.uniqueIDs) { _, _ in codes.next().map { .error($0) } }
    run.options.operationCount = 310
    let trial = try run.trials().lenient
    let text = try #require(trial.judgement.facts.first { $0.label == "failed" }).text
    #expect(
      text.hasPrefix(
        "errors with other codes 200 times, error 13 (crash) 3 times, error 1099 (unknown) 2 times")
    )
    let tally = trial.result.requests.sum()
    #expect(trial.judgement.failures.count == 102 && tally.failures.count == 102)
    #expect(
      tally.failures.text.hasPrefix(
        "200 got an error whose code was not recorded, 3 got error 13, 2 got error 1099"))
    var totals = OperationTotals(name: "generate")
    totals.add(trial.result.figures.counts, tally)
    #expect(totals.row.last?.hasPrefix("200 with code other, 3 with code 13") == true)
  }

  @Test func aRefusalWhoseCodeIsBeyondTheLimitIsStillARefusal() {
    var tally = RequestOutcomes.Tally()
    tally.record(.error(5000), as: .otherError, begun: 0, ended: 1)
    #expect(tally.hasRefusals && tally.servedCount == 1)
  }

  /// The request is made at 1 s.
  ///
  /// The explainer's log is empty, as if it had dropped that part of the run.
  @Test(arguments: [
    ("n1", 2.0, false), ("lin-kv", 2, false), ("n1", 0.5, true), ("nobody", 2, false),
  ])
  func aNodeIsCalledSilentOnlyIfItWas(destination: String, seconds: Double, isSilent: Bool) throws {
    var options = Options()
    (options.workload, options.nodeCount, options.clientCount) = (.echo, 2, 1)
    var load = try Load(
      options, options.makeWorkload(seed: 1), seed: 1, requestSpool: Spool(), replySpool: Spool())
    load.beginMainPhase(at: 0)
    let line = Array(#"{"src":"n0","dest":"\#(destination)","body":{"type":"read","key":1}}"#.utf8)
    for time in [1, seconds, 7].sorted() {
      let now = Instant(nanoseconds: .nanoseconds(inSeconds: time))
      load.advance(to: now, timeoutTime: now)
      switch time {
      case 1: load.beginDue()
      case seconds: _ = load.receive(InputBuffer.Line(bytes: line.bytes, position: 0), of: 0)
      default: load.timeOutOverdueRequests(of: 0, drainedAt: now)
      }
    }
    let reports = load.failures.reports(
      requests: try Spool(), replies: try Spool(), timeoutCount: 1, try! explainer())
    let summary = try #require(reports.first).explanation.summary
    let unknown = "the bench has no message on record between n0 and other nodes or services."
    #expect(summary.contains(isSilent ? "n0 sent nothing" : unknown), "\(summary)")
  }

  @Test func theFirstTimeoutIsExplained() throws {
    var failures = FailedRequests()
    failures.addUnanswered(request(4), wasNodeSilent: true)
    failures.addUnanswered(request(5), wasNodeSilent: false)
    let reports = failures.reports(
      requests: try Spool(), replies: try Spool(), timeoutCount: 2, try! explainer())
    #expect(reports.map(\.title) == ["no reply"] && reports[0].count == 2)
    #expect(
      reports[0].explanation.summary
        == "The first came from c4. After it, n0 sent nothing to other nodes or services "
        + "before the timeout.")
  }
}
