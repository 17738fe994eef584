/// A fault that was injected, and how long it lasted.
package struct InjectedFault: Equatable, Sendable {
  package let event: FaultEvent
  /// The start time, in nanoseconds on the run's clock.
  package let start: UInt64
  /// The end time; `nil` while the fault is active.
  package var end: UInt64?

  package init(_ event: FaultEvent, start: UInt64, end: UInt64? = nil) {
    self.event = event
    self.start = start
    self.end = end
  }

  /// The time from its start to its end.
  package var period: ClosedRange<Int64> {
    Int64(clamping: start)...Int64(clamping: max(end ?? .max, start))
  }
}
