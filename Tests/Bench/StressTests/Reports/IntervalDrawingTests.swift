import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

@Suite struct IntervalDrawingTests {
  private func interval(_ text: String, _ time: ClosedRange<Int64>) -> ExplainedInterval {
    ExplainedInterval(
      text: text, client: 3, node: 1, start: time.lowerBound, end: time.upperBound)
  }

  @Test func barsFollowTheOrderOfEventsAndTheLastIsHighlighted() {
    // The times are far apart and the bars are not.
    let svg = IntervalDrawing(intervals: [
      interval("reads 2", 5_000_000...6_000_000), interval("writes <1>", 1...2),
      interval("writes 2", 2...4_000_000),
    ]).svg
    let bars = svg.matches(of: /<rect x="([0-9.]+)%" y="([0-9]+)" width="([0-9.]+)%"/)
      .map { [Double($0.output.1), Double($0.output.2), Double($0.output.3)] }
    #expect(bars == [[1, 24, 24.5], [25.5, 66, 24.5], [74.5, 108, 24.5]])
    #expect(svg.contains("writes &lt;1&gt;") && !svg.contains("<1>"))
    let last = svg.firstMatch(of: /<g class="last">.*?<\/tspan> ([a-z]+ [0-9]+)</)
    #expect(last?.output.1 == "reads 2")
    #expect(svg.matches(of: /class="last"/).count == 1)
  }

  @Test func withoutOperationsThereIsNoDrawing() {
    #expect(IntervalDrawing(intervals: []).svg == "")
  }
}
