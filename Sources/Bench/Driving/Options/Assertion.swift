/// A condition on a run's figures, such as `p99<5ms`, that fails the run when it does not hold.
package struct Assertion: Equatable, Sendable {
  package enum Metric: Equatable, Sendable {
    /// The latency in nanoseconds at a quantile, for one kind of operation or for all.
    case latency(kind: String?, quantile: Double)
    /// Operations completed each second.
    case rate
    /// The share of operations that succeeded.
    case availability
    /// Operations that did not succeed.
    case errors
    /// Messages of nodes and services for each operation: Maelstrom's `:net :servers :msgs-per-op`.
    case messagesPerOperation
    /// The time in nanoseconds until every read contained a value: Maelstrom's `:stable-latencies`.
    case stableLatency(quantile: Double)
    /// The node's peak resident memory in bytes.
    case memory
  }

  package enum Comparison: String, Sendable {
    case less = "<"
    case lessOrEqual = "<="
    case greater = ">"
    case greaterOrEqual = ">="
    case equal = "=="
  }

  /// The condition as it was written.
  package let text: String
  package let metric: Metric
  let comparison: Comparison
  /// The bound in nanoseconds, in bytes or without a unit, depending on the metric.
  let bound: Double

  package init(text: String, metric: Metric, comparison: Comparison, bound: Double) {
    self.text = text
    self.metric = metric
    self.comparison = comparison
    self.bound = bound
  }

  /// Whether the condition holds for a figure in the metric's own unit.
  package func holds(for value: Double) -> Bool {
    switch comparison {
    case .less: value < bound
    case .lessOrEqual: value <= bound
    case .greater: value > bound
    case .greaterOrEqual: value >= bound
    case .equal: value == bound
    }
  }
}
