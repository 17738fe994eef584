import Foundation
import MKPlatform
import Testing

@testable import MKDriving
@testable import MKStress

@Suite struct ChartTests {
  @Test(arguments: [
    (7.0, 8.0), (100, 100), (101, 150), (306_548, 400_000), (0.2, 0.2), (9.9, 10),
  ])
  func aLinearAxisEndsAtOrAboveTheHighestValue(highest: Double, end: Double) throws {
    let ticks = Chart.linearTicks(to: highest) { String($0) }
    let last = try #require(ticks.last).value
    #expect(ticks[0].value == 0 && last >= highest)
    #expect((2...11).contains(ticks.count))
    #expect(abs(last - end) < end / 1e6)
  }

  /// Returns the labels of the rates and of the times in the throughput chart of a load.
  private func labels(count: Int, milliseconds: UInt64) throws -> (rates: String, times: String) {
    var run = SampleRun()
    let end = milliseconds * 1_000_000
    for index in 0..<UInt64(count) {
      let now = Instant(nanoseconds: index * end / UInt64(count))
      _ = run.timeline.advance(to: now)
      run.figures.record(0, outcome: .ok, nanoseconds: 1000, at: now)
      run.timeline.record(0, outcome: .ok, nanoseconds: 1000)
    }
    run.timeline.finish(at: Instant(nanoseconds: end))
    let chart = try #require(
      HTMLReport(judgement: run.judgement).charts.split(separator: "</svg>").first)
    let all = chart.matches(of: /class="tick"[^>]*>([^<]*)/).map(\.1)
    return (
      all.filter { !$0.hasSuffix(" s") }.joined(separator: " "),
      all.filter { $0.hasSuffix(" s") }.map { $0.dropLast(2) }.joined(separator: " ")
    )
  }

  @Test(
    arguments: [
      (2, 2000, "0 0.2 0.4 0.6 0.8 1", "0 0.5 1 1.5 2"),
      (4, 2000, "0 0.5 1 1.5 2", "0 0.5 1 1.5 2"),
      (0, 1000, "0 0.2 0.4 0.6 0.8 1", "0 0.2 0.4 0.6 0.8 1"),
      (900, 50, "0 5,000 10,000 15,000 20,000", "0 0.01 0.02 0.03 0.04 0.05"),
      (70, 200, "0 100 200 300 400", "0 0.05 0.1 0.15 0.2"),
      (1, 2, "0 100 200 300 400 500", "0 0.0005 0.001 0.0015 0.002"),
      (1000, 10_000, "0 20 40 60 80 100", "0 2 4 6 8 10"),
    ] as [(Int, UInt64, String, String)])
  func labelsAreDistinctAndExact(count: Int, milliseconds: UInt64, rates: String, times: String)
    throws
  {
    #expect(try labels(count: count, milliseconds: milliseconds) == (rates, times))
  }

  @Test func anEmptyAxisHasTwoTicks() {
    #expect(Chart.linearTicks(to: 0) { String($0) }.count == 2)
  }

  @Test(arguments: [(90.0, 110.0), (1, 1), (5, 5e9), (12_000, 48_000_000)])
  func aLogarithmicAxisEnclosesItsValues(lowest: Double, highest: Double) throws {
    let ticks = Chart.logarithmicTicks(lowest...highest) { String($0) }
    #expect(try #require(ticks.first).value <= lowest && #require(ticks.last).value >= highest)
    #expect(zip(ticks, ticks.dropFirst()).allSatisfy { $0.value < $1.value })
    #expect((2...12).contains(ticks.count))
  }

  private let ticks = [Chart.Tick(value: 0, label: "0"), Chart.Tick(value: 10, label: "<10>")]

  @Test func everyPointLiesInThePlot() {
    let chart = Chart(scale: .linear, xEnd: 4, xTicks: ticks, yTicks: ticks, description: "a chart")
    let points = [(0.0, 0.0), (1, 5), (2, 20), (4, 10)].map { Chart.Point(x: $0.0, y: $0.1) }
    let svg = chart.lines([Chart.Series(name: "one", style: "send", points: points)])
    let path = svg.firstMatch(of: /class="line send" d="([^"]*)"/)?.output.1 ?? ""
    // 72 to 628 across, 250 up to 12; a higher value is clamped.
    #expect(path == "M72.0 250.0L211.0 131.0L350.0 12.0L628.0 12.0")
    #expect(svg.contains("&lt;10&gt;"))
  }

  @Test func barsAreStacked() {
    let chart = Chart(scale: .linear, xEnd: 2, xTicks: [], yTicks: ticks, description: "")
    func series(_ style: String, _ values: [Double]) -> Chart.Series {
      let points = values.enumerated().map { Chart.Point(x: Double($0.offset), y: $0.element) }
      return Chart.Series(name: style, style: style, points: points)
    }
    let svg = chart.stackedBars([series("send", [5, 2]), series("poll", [5, 0])])
    let bars = svg.matches(of: /class="area (send|poll)" d="([^"]*)"/).map { $0.output.2 }
    #expect(
      bars == [
        "M72.0 250.0V131.0h277.0V250.0ZM350.0 250.0V202.4h277.0V250.0Z",
        "M72.0 131.0V12.0h277.0V131.0ZM350.0 202.4V202.4h277.0V202.4Z",
      ])
  }
}
