/// A fault that was injected, and how long it lasted.
package struct InjectedFault: Equatable, Sendable {
  package let event: FaultEvent
  /// Nanoseconds of the run's clock.
  package let start: UInt64
  /// `nil` while it lasts.
  package var end: UInt64?

  package init(_ event: FaultEvent, start: UInt64, end: UInt64? = nil) {
    self.event = event
    self.start = start
    self.end = end
  }
}
