/// The time interval of an operation, for a diagram of concurrent operations.
package struct ExplainedInterval: Equatable, Sendable {
  /// A short description, such as `read returns 3`.
  package var text: String
  package var client: UInt32
  package var node: UInt16
  /// Nanoseconds from the start of the run.
  package var start: Int64
  package var end: Int64
}
