import Platform

/// How many bytes a node has written, now and a moment ago.
///
/// Writes are counted by intervals, the next of which begins with the first write after a moment:
///
///     ──── before the former ────┼── former ──┼── present ──▶ time
struct WrittenOutput {
  /// 20 ms: much longer than a reader takes that has nothing else to do.
  private static let moment: UInt64 = 20_000_000

  /// All bytes.
  private(set) var byteCount = 0
  private var byteCountBeforePresent = 0
  private var byteCountBeforeFormer = 0
  private var presentStart = Instant(nanoseconds: 0)

  /// Notes that so many more bytes have been written.
  mutating func add(_ byteCount: Int, at now: Instant) {
    guard byteCount > 0 else { return }
    if now > presentStart + Self.moment {
      byteCountBeforeFormer = byteCountBeforePresent
      byteCountBeforePresent = self.byteCount
      presentStart = now
    }
    self.byteCount += byteCount
  }

  /// How many bytes are at least a moment old.
  func oldByteCount(at now: Instant) -> Int {
    if now > presentStart + 2 * Self.moment { return byteCount }
    return now > presentStart + Self.moment ? byteCountBeforePresent : byteCountBeforeFormer
  }
}
