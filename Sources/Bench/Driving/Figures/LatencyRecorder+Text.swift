import Explaining

extension LatencyRecorder {
  /// The text for a latency that was not measured.
  package static let noText = "–"

  /// Formats the latencies at several quantiles, which must be in ascending order.
  package func texts(at quantiles: [Double]) -> [String] {
    count == 0
      ? quantiles.map { _ in Self.noText } : values(at: quantiles).map(Quantity.duration)
  }
}
