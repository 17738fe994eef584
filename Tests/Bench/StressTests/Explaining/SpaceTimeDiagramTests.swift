import MKPlatform
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

@Suite struct SpaceTimeDiagramTests {
  private func explanation() -> Explanation {
    var request = ExplainedLine(
      time: 1000, client: 4, direction: .request, text: "<7>", mark: 1..<2)
    request.type = "send"
    request.node = 1
    var reply = ExplainedLine(time: 9000, client: 3, direction: .reply, text: "")
    reply.type = "poll_ok"
    func message(_ destination: String, _ start: Int64, _ end: Int64, isLost: Bool)
      -> ExplainedLine
    {
      var line = ExplainedLine(
        ExplainedLine.Route(source: "n1", destination: destination, end: end, isLost: isLost),
        time: start, note: "")
      line.type = "a&b"
      return line
    }
    var explanation = Explanation(
      summary: "", lines: [request, message("lin-kv", 2000, 5000, isLost: false), reply])
    explanation.surroundings = [message("n2", 3000, 4000, isLost: true)]
    return explanation
  }

  @Test func clientsAreBesideTheirNodesAndServicesComeLast() throws {
    let diagram = try #require(SpaceTimeDiagram(explanation(), []))
    #expect(diagram.parties == ["c3", "n0", "c4", "n1", "n2", "lin-kv"])
    #expect(diagram.arrows.map(\.text) == ["send 7", "a&b", "poll_ok", "a&b"])
    #expect(diagram.arrows.map(\.style) == ["client", "peer", "client", "lost"])
    #expect(diagram.arrows.map(\.source) == ["c4", "n1", "n0", "n1"])
    let html = diagram.html
    #expect(html.contains(">a&amp;b</text>") && !html.contains("a&b"))
    // There are six rows, because two messages have latency.
    #expect(html.matches(of: /class="time"/).count == 6)
  }

  private static let spans: [(start: UInt64, end: UInt64?, isShown: Bool)] = [
    (0, 900, false), (0, 1000, true), (4500, nil, true), (9000, nil, true), (9001, nil, false),
  ]

  @Test(arguments: spans.indices)
  func faultsDuringTheDiagramAreShaded(number: Int) throws {
    let span = Self.spans[number]
    let faults = [
      InjectedFault(.kill([1]), start: span.start, end: span.end),
      InjectedFault(.kill([]), start: span.start, end: span.end),
    ]
    let diagram = try #require(SpaceTimeDiagram(explanation(), faults))
    #expect(diagram.faults.count == (span.isShown ? 1 : 0))
    #expect(diagram.html.contains("class=\"band\"") == span.isShown)
  }

  @Test func anAnomalyOfOneNodeHasNoDiagram() {
    let line = ExplainedLine(time: 1, client: 1, direction: .request, text: "")
    #expect(SpaceTimeDiagram(Explanation(summary: "", lines: [line, line]), []) == nil)
  }
}
