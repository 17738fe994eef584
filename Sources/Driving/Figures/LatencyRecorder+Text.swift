extension LatencyRecorder {
  /// What stands for a latency where none was measured.
  package static let noText = "–"

  /// Latencies at several quantiles, which must rise, in words.
  package func texts(at quantiles: [Double]) -> [String] {
    count == 0
      ? quantiles.map { _ in Self.noText } : values(at: quantiles).map(Quantity.duration)
  }
}
