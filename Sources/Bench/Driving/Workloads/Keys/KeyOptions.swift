/// Which keys are written, and how often: Elle's numbers, for the workloads that write many keys.
package struct KeyOptions: Equatable, Sendable {
  /// How many keys take writes at a time; each is half as popular as the one before.
  package var count = 10
  /// How many writes a key gets before a fresh one takes its place.
  package var writesPerKeyMax = 16
}
