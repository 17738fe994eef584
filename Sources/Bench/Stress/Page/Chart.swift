import Foundation
import MKExplaining

/// A chart as inline SVG, drawn in the page's own colours so that it follows light and dark.
///
/// The plot is a box in a coordinate system that is 640 wide; the page scales it to its column.
struct Chart {
  /// How values become heights.
  enum Scale {
    case linear
    /// Each power of ten takes the same height.
    case logarithmic
  }

  /// One line, or one layer of a stack.
  struct Series {
    let name: String
    /// The class that gives it its colour.
    let style: String
    let points: [Point]
  }

  /// A shaded range of the x axis.
  struct Band {
    /// Its name in the legend.
    let name: String
    /// The class that gives it its colour.
    let style: String
    let start: Double
    let end: Double
    /// The text of its tooltip.
    let title: String
  }

  typealias Point = (x: Double, y: Double)
  typealias Tick = (value: Double, label: String)

  private static let width = 640.0
  private static let left = 72.0
  private static let right = 12.0
  private static let top = 12.0
  private static let bottom = 30.0

  let scale: Scale
  /// The x axis runs from zero to this value, the y axis from its first tick to its last.
  let xEnd: Double
  let xTicks: [Tick]
  let yTicks: [Tick]
  var bands: [Band] = []
  var height = 280.0
  /// What the chart shows, in words for a screen reader.
  let description: String

  /// The chart with lines through the points of each series; a series of few points also gets dots.
  func lines(_ series: [Series], dotCountMax: Int = 60) -> String {
    let paths = series.map { layer in
      let dots = (layer.points.count <= dotCountMax ? layer.points : []).map { point in
        "<circle class=\"\(layer.style)\" cx=\"\(x(point.x))\" cy=\"\(y(point.y))\" r=\"2.5\"/>"
      }.joined()
      return "<path class=\"line \(layer.style)\" d=\"\(line(layer.points))\"/>\(dots)"
    }
    return frame(paths.joined(separator: "\n"), series)
  }

  /// The chart with the series stacked as bars: each point's `x` is where its bar begins, and the
  /// next point's where it ends.
  func stackedBars(_ series: [Series]) -> String {
    guard let count = series.map(\.points.count).min() else { return frame("", series) }
    var floor = [Double](repeating: 0, count: count)
    var bars: [String] = []
    for layer in series {
      var path = ""
      for index in 0..<count {
        let point = layer.points[index]
        let next = index + 1 < count ? layer.points[index + 1].x : xEnd
        let ceiling = floor[index] + point.y
        // Leave a gap between the bars if there are few.
        let gap = count <= 120 ? 1.0 : 0
        let barWidth = max(position(next) - position(point.x) - gap, 0.5)
        path +=
          "M\(x(point.x)) \(y(floor[index]))V\(y(ceiling))h\(fixed(barWidth))V\(y(floor[index]))Z"
        floor[index] = ceiling
      }
      bars.append("<path class=\"area \(layer.style)\" d=\"\(path)\"/>")
    }
    return frame(bars.joined(separator: "\n"), series)
  }

  // MARK: Drawing

  private func frame(_ content: String, _ series: [Series]) -> String {
    let grid = yTicks.map { tick in
      "<path class=\"grid\" d=\"M\(fixed(Self.left)) \(y(tick.value))H\(fixed(Self.width - Self.right))\"/>"
        + "<text class=\"tick\" text-anchor=\"end\" x=\"\(fixed(Self.left - 8))\" "
        + "y=\"\(y(tick.value))\" dy=\"0.35em\">\(HTML.escape(tick.label))</text>"
    }
    let below = fixed(height - Self.bottom + 20)
    let labels = xTicks.map { tick in
      let anchor =
        position(tick.value) > Self.width - 30
        ? "end" : position(tick.value) < Self.left + 1 ? "start" : "middle"
      return "<text class=\"tick\" text-anchor=\"\(anchor)\" x=\"\(x(tick.value))\" y=\"\(below)\">"
        + "\(HTML.escape(tick.label))</text>"
    }
    let visible: [Band] = bands.filter { $0.start < xEnd }
    let keys: [(style: String, name: String)] =
      series.map { ($0.style, $0.name) } + visible.map { ("shade \($0.style)", $0.name) }
    let legend: [String] = keys.map { style, name in
      "<span class=\"key\"><i class=\"\(style)\"></i>\(HTML.escape(name))</span>"
    }.distinct
    return """
      <div class="legend">\(legend.joined())</div>
      <svg viewBox="0 0 \(Int(Self.width)) \(Int(height))" role="img" \
      aria-label="\(HTML.escape(description))">
      \(grid.joined(separator: "\n"))
      \(labels.joined(separator: "\n"))
      \(content)
      \(visible.map(shade).joined(separator: "\n"))
      <path class="axis" d="M\(fixed(Self.left)) \(fixed(height - Self.bottom))\
      H\(fixed(Self.width - Self.right))"/>
      </svg>
      """
  }

  /// Draws a band over the full height of the plot; a very short one is still one unit wide.
  private func shade(_ band: Band) -> String {
    let width: Double = max(position(min(band.end, xEnd)) - position(band.start), 1)
    return """
      <rect class="shade \(band.style)" x="\(x(band.start))" y="\(fixed(Self.top))" \
      width="\(fixed(width))" height="\(fixed(height - Self.top - Self.bottom))">\
      <title>\(HTML.escape(band.title))</title></rect>
      """
  }

  private func line(_ points: [Point]) -> String {
    points.enumerated().map { index, point in
      "\(index == 0 ? "M" : "L")\(x(point.x)) \(y(point.y))"
    }.joined()
  }

  private func position(_ value: Double) -> Double {
    let share = value / max(xEnd, .leastNormalMagnitude)
    return Self.left + share * (Self.width - Self.left - Self.right)
  }

  private func x(_ value: Double) -> String { fixed(position(value)) }

  private func y(_ value: Double) -> String {
    let plotHeight = height - Self.top - Self.bottom
    let (low, high) = (yTicks.first?.value ?? 1, yTicks.last?.value ?? 10)
    let share =
      switch scale {
      case .linear: (value - low) / (high - low)
      case .logarithmic: (log10(max(value, low)) - log10(low)) / (log10(high) - log10(low))
      }
    return fixed(Self.top + (1 - min(max(share, 0), 1)) * plotHeight)
  }

  private func fixed(_ value: Double) -> String { Quantity.fixed(value, digits: 1) }
}

extension Chart {
  /// A few ticks from 0 to at least `highest`, in steps of 1, 2 or 5 times a power of ten.
  static func linearTicks(to highest: Double, label: (Double) -> String) -> [Tick] {
    let raw = max(highest, 1e-9) / 5
    let power = pow(10, floor(log10(raw)))
    let step = ([1, 2, 5, 10].first { $0 * power >= raw } ?? 10) * power
    let count = max(Int((highest / step).rounded(.up)), 1)
    return (0...count).map { index in
      // Dividing 3 by 5 gives 0.6, whereas multiplying it by 0.2 gives 0.6000000000000001.
      let value: Double = step < 1 ? Double(index) / (1 / step).rounded() : Double(index) * step
      return Tick(value: value, label: label(value))
    }
  }

  /// The powers of ten that enclose a range of values above zero, with 2 and 5 times each where
  /// there are few powers.
  static func logarithmicTicks(
    _ range: ClosedRange<Double>, label: (Double) -> String
  ) -> [Tick] {
    let lowest = Int(floor(log10(max(range.lowerBound, 1))))
    let highest = max(Int(ceil(log10(max(range.upperBound, 1)))), lowest + 1)
    let factors: [Double] = highest - lowest <= 2 ? [1, 2, 5] : [1]
    let values: [Double] = (lowest..<highest).flatMap { exponent in
      factors.map { $0 * pow(10, Double(exponent)) }
    }
    return (values + [pow(10, Double(highest))]).map { ($0, label($0)) }
  }
}
