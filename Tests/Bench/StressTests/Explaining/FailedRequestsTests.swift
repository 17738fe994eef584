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

  @Test func theNumberOfErrorTextsIsLimited() {
    var failures = FailedRequests()
    for number in 0..<200 {
      let text = Array(String(number).utf8)
      failures.addError(
        code: 13, text: JSONSlice(start: 0, end: text.count), in: text.bytes, request(1))
    }
    #expect(failures.errors.count == 50)
  }

  @Test func theFirstTimeoutIsExplained() throws {
    var failures = FailedRequests()
    failures.addUnanswered(request(4))
    failures.addUnanswered(request(5))
    let reports = failures.reports(
      requests: try Spool(), replies: try Spool(), timeoutCount: 2, try! explainer())
    #expect(reports.map(\.title) == ["no reply"] && reports[0].count == 2)
    #expect(
      reports[0].explanation.summary
        == "The first came from c4. After it, n0 sent nothing to other nodes or services.")
  }
}
