/// The shape of the work, in the numbers that Maelstrom's kafka workload fixes.
package struct KafkaOptions: Equatable, Sendable {
  /// The share of operations that are polls; the rest are sends.
  package var pollRatio = 0.5
  /// The share of operations that become an assign.
  package var assignRatio = 1.0 / 64
  /// How many seconds a client lives on average until it crashes; 0 for ever.
  package var crashSeconds = 30.0
  /// The share of operations that crash a client instead; `nil` leaves it to the time.
  package var crashRatio: Double?
  package var payload = PayloadShape.integer
  /// The size of a payload that is not an integer, in bytes on the wire.
  package var payloadByteCount = 64
}
