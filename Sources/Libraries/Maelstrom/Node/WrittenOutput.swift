import MKPlatform

/// Tracks how many bytes a node has written, in total and at least 20 ms ago.
///
/// Writes are counted in intervals. A new one starts with the first write more than `interval` after the start
/// of the present one:
///
///     ──── before the former ────┼── former ──┼── present ──▶ time
struct WrittenOutput {
  /// 20 ms, which is much longer than an idle reader needs to consume output.
  private static let interval: UInt64 = 20_000_000

  /// The total number of bytes written.
  private(set) var byteCount = 0
  private var byteCountBeforePresent = 0
  private var byteCountBeforeFormer = 0
  private var presentStart = Instant(nanoseconds: 0)

  /// Records a write of `byteCount` bytes.
  mutating func add(_ byteCount: Int, at now: Instant) {
    guard byteCount > 0 else { return }
    if now > presentStart + Self.interval {
      byteCountBeforeFormer = byteCountBeforePresent
      byteCountBeforePresent = self.byteCount
      presentStart = now
    }
    self.byteCount += byteCount
  }

  /// Returns a lower bound for the number of bytes that were written at least `interval` ago.
  func oldByteCount(at now: Instant) -> Int {
    if now > presentStart + 2 * Self.interval { return byteCount }
    return now > presentStart + Self.interval ? byteCountBeforePresent : byteCountBeforeFormer
  }
}
