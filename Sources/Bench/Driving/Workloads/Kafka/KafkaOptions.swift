/// The parameters of the kafka workload, with Maelstrom's fixed values as defaults.
package struct KafkaOptions: Equatable, Sendable {
  /// The share of operations that are polls; the rest are sends.
  package var pollRatio = 0.5
  /// The share of operations that become an assign.
  package var assignRatio = 1.0 / 64
  /// The mean time between a client's crashes, in seconds; 0 disables them.
  package var crashSeconds = 30.0
  /// The fraction of operations that crash their client instead; `nil` uses `crashSeconds`.
  package var crashRatio: Double?
  package var payload = PayloadShape.integer
  /// The size of a payload that is not an integer, in bytes on the wire.
  package var payloadByteCount = 64
}
