import MKChecking
import MKDriving
import MKExplaining

/// Operations as bars, one below the other, drawn as inline SVG in the page's own colours.
///
/// Only the order of invocations and completions matters, so they are spaced evenly rather than by time.
/// Horizontal positions are percentages while the text has a fixed size, which keeps it readable on a
/// phone.
struct IntervalDrawing {
  private static let rowHeight = 42
  private static let barHeight = 12

  let intervals: [ExplainedInterval]

  /// The drawing; empty if there is nothing to draw.
  var svg: String {
    guard !intervals.isEmpty else { return "" }
    let times = Set(intervals.flatMap { [$0.start, $0.end] }).sorted(on: \.self)
    let ranks = Dictionary(uniqueKeysWithValues: times.enumerated().map { ($1, $0) })
    func share(_ time: Int64) -> Double {
      1 + 98 * Double(ranks[time] ?? 0) / Double(max(times.count - 1, 1))
    }
    let last = intervals.map(\.end).max()
    let sorted = intervals.sorted(on: \.end).sorted(on: \.start)
    let rows = sorted.enumerated().map { row, interval in
      bar(
        interval, from: share(interval.start), to: share(interval.end), row: row,
        isLast: interval.end == last)
    }
    let height = intervals.count * Self.rowHeight + 4
    let label = sorted.map { "c\($0.client) on n\($0.node): \($0.text)" }.joined(separator: "; ")
    return """
      <svg class="intervals" style="height:\(height)px" role="img" \
      aria-label="Operations in the order of their invocation: \(HTML.escape(label))">
      \(rows.joined(separator: "\n"))
      </svg>
      <p class="note">Each bar runs from invocation to completion. Only the order is to scale.</p>
      """
  }

  private func bar(
    _ interval: ExplainedInterval, from start: Double, to end: Double, row: Int, isLast: Bool
  ) -> String {
    let top = row * Self.rowHeight
    // Align each label with the start, middle or end of its bar, so that it stays within the drawing.
    let middle = (start + end) / 2
    let (anchor, x) =
      middle < 35 ? ("start", start) : middle > 65 ? ("end", end) : ("middle", middle)
    let style = isLast ? " class=\"last\"" : ""
    return """
      <g\(style)><text text-anchor="\(anchor)" x="\(percent(x))" y="\(top + 18)">\
      <tspan class="who">c\(interval.client) on n\(interval.node)</tspan> \
      \(HTML.escape(interval.text))</text>\
      <rect x="\(percent(start))" y="\(top + 24)" width="\(percent(end - start))" \
      height="\(Self.barHeight)" rx="3"/></g>
      """
  }

  private func percent(_ value: Double) -> String { "\(Quantity.fixed(value, digits: 2))%" }
}
