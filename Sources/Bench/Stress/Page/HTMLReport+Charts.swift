import Foundation
import MKChecking
import MKCluster
import MKDriving
import MKExplaining
import MKPlatform

// The three charts of a report: throughput over time by kind, latency percentiles over time, and
// the distribution of latencies over the percentiles.

extension HTMLReport {
  var charts: String {
    func figure(_ title: String, _ caption: String, _ chart: String, style: String = "") -> String {
      "<figure class=\"\(style)\"><figcaption><h2>\(title)</h2><p>\(caption)</p></figcaption>\(chart)</figure>"
    }
    return """
      <section class="charts">
      \(figure("Throughput", "completed operations per second, by kind", throughput))
      \(figure("Latency over time", "median, 99th percentile and maximum of each second", latencyOverTime))
      \(figure("Latency distribution", "by percentile and kind of operation", distribution, style: "wide"))
      </section>
      """
  }

  /// The CSS class of a kind of operation, by its index.
  private static func style(ofKind kind: Int) -> String { "kind\(kind)" }

  /// When each interval begins and when the last one ends, in seconds on the clock of faults and messages.
  private var times: (starts: [Double], end: Double) {
    var starts: [Double] = []
    var end: Double = Double(result.figures.startedAt.nanoseconds) / 1e9
    for interval in result.timeline {
      starts.append(end)
      end += interval.seconds
    }
    return (starts, max(end, 1e-9))
  }

  /// The periods of the faults that had an effect.
  private var bands: [Chart.Band] {
    result.injectedFaults.filter { !$0.event.isWithoutEffect }.map { fault in
      let kind: FaultKind = fault.event.kind
      return Chart.Band(
        name: kind.noun, style: FaultKind.ofNodes.contains(kind) ? "downtime" : "partition",
        start: Double(fault.start) / 1e9, end: fault.end.map { Double($0) / 1e9 } ?? .infinity,
        title: fault.text)
    }
  }

  private var timeTicks: [Chart.Tick] {
    Chart.linearTicks(to: times.end) { $0.exactText + " s" }.filter { $0.value <= times.end }
  }

  private var throughput: String {
    let (starts, end) = times
    let rates = result.timeline.map { Double($0.operationCount) / $0.seconds }
    let ticks = Chart.linearTicks(to: max(rates.max() ?? 0, 1), label: Quantity.rate)
    let chart = Chart(
      scale: .linear, xEnd: end, xTicks: timeTicks, yTicks: ticks, bands: bands,
      description: "Operations per second over time, by kind")
    let series = result.figures.tallies.enumerated().map { kind, tally in
      Chart.Series(
        name: tally.name, style: Self.style(ofKind: kind),
        points: zip(starts, result.timeline).map { ($0, Double($1.counts[kind]) / $1.seconds) })
    }
    return chart.stackedBars(series)
  }

  private var latencyOverTime: String {
    let (starts, end) = times
    let measured = zip(starts, result.timeline).filter { $0.1.operationCount > 0 }
    func series(_ name: String, _ style: String, _ value: (Timeline.Interval) -> UInt64)
      -> Chart.Series
    {
      Chart.Series(
        name: name, style: style,
        points: measured.map { ($0 + $1.seconds / 2, Double(max(value($1), 1))) })
    }
    let all = [
      series("max", "p100", \.maximum), series("p99", "p99", \.p99), series("p50", "p50", \.p50),
    ]
    let values = all.flatMap(\.points).map(\.y)
    let ticks = latencyTicks(values)
    let chart = Chart(
      scale: .logarithmic, xEnd: end, xTicks: timeTicks, yTicks: ticks, bands: bands,
      description: "Latency percentiles of each second")
    return chart.lines(all)
  }

  /// The percentile axis: one step for each further nine, from 0 on the left to where a single
  /// operation is left.
  private var distribution: String {
    let count = Double(max(result.figures.operationCount, 10))
    let nines = log10(count)
    let shares = (0...400).map { 1 - pow(10, -nines * Double($0) / 400) }
    let series = result.figures.tallies.enumerated().compactMap { kind, tally -> Chart.Series? in
      let latencies = tally.latencies
      guard latencies.count > 0 else { return nil }
      // The curve ends at the percentile that leaves a single operation.
      let known = shares.filter { (1 - $0) * Double(latencies.count) >= 1 } + [1]
      let positions = known.map { $0 == 1 ? log10(Double(latencies.count)) : -log10(1 - $0) }
      return Chart.Series(
        name: tally.name, style: Self.style(ofKind: kind),
        points: zip(positions, latencies.values(at: known)).map { ($0, Double(max($1, 1))) })
    }
    let ticks = latencyTicks(series.flatMap(\.points).map(\.y))
    let labels: [Chart.Tick] = [
      (log10(2), "50 %"), (1, "90 %"), (2, "99 %"), (3, "99.9 %"), (4, "99.99 %"),
      (5, "99.999 %"), (6, "99.9999 %"), (7, "99.99999 %"),
    ]
    let chart = Chart(
      scale: .logarithmic, xEnd: nines,
      xTicks: labels.filter { $0.value <= nines }, yTicks: ticks, height: 200,
      description: "Latency by percentile, for each kind of operation")
    return chart.lines(series, dotCountMax: 0)
  }

  private func latencyTicks(_ values: [Double]) -> [Chart.Tick] {
    let lowest = values.min() ?? 1000
    let highest = max(values.max() ?? 1_000_000, lowest)
    return Chart.logarithmicTicks(lowest...highest) { value in
      let text = Quantity.duration(UInt64(value))
      return text.replacingOccurrences(of: ".00 ", with: " ")
        .replacingOccurrences(of: ".0 ", with: " ")
    }
  }
}
