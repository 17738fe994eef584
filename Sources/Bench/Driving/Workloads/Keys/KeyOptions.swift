/// Elle's key distribution parameters, for the workloads that write many keys.
package struct KeyOptions: Equatable, Sendable {
  /// The number of active keys; each is half as likely as the one before.
  package var count = 10
  /// How many writes a key gets before a fresh key replaces it.
  package var writesPerKeyMax = 16
}
