extension LatencyRecorder {
  /// The text for a latency that was not measured.
  package static let noText = "–"

  /// Latencies at several quantiles, which must rise, in words.
  package func texts(at quantiles: [Double]) -> [String] {
    count == 0
      ? quantiles.map { _ in Self.noText } : values(at: quantiles).map(Quantity.duration)
  }
}
