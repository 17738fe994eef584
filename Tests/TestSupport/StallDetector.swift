/// Detects that the machine has delayed a test for so long that a time limit of the program may have expired.
///
/// The program is then right to behave differently, so the attempt proves nothing. Call `check` before the
/// assertions, within `repeatingAfterStalls`.
public struct StallDetector {
  private let limit: Duration
  private var lastStep = ContinuousClock.now
  private var hasStalled = false

  /// Begins the first step; a step that takes this many seconds or more is a stall.
  public init(seconds: Double) { limit = .seconds(seconds) }

  /// Ends a step, and begins the next one.
  public mutating func step() {
    let now = ContinuousClock.now
    if now - lastStep >= limit { hasStalled = true }
    lastStep = now
  }

  /// Ends a step, and throws `Stall` if this or an earlier one took too long.
  public mutating func check() throws(Stall) {
    step()
    if hasStalled { throw Stall() }
  }
}

/// Ends an attempt that the machine has delayed.
public struct Stall: Error {
  /// Creates the error.
  public init() {}
}

/// Repeats an attempt while it throws `Stall`, up to 50 times; no failure or other error causes a repetition.
public func repeatingAfterStalls<Result>(_ attempt: () throws -> Result) throws -> Result {
  for _ in 1..<50 {
    do { return try attempt() } catch is Stall {}
  }
  return try attempt()
}
