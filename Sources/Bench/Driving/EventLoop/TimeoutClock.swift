import MKPlatform

/// The clock for timeouts: the wall clock without the time in which the bench itself delayed the nodes.
///
/// A request times out when its client has waited longer than five seconds. But the bench is one thread:
/// while it reads a reply of a megabyte, waits for a disk, or is stopped by Ctrl-Z, later replies wait in the
/// pipe, or in a node that is blocked because the pipe is full. The node is not responsible for that. So:
///
/// 1. A turn of the loop that handled replies, and took longer than a millisecond without its sleep, is
///    excluded entirely. Shorter turns count: they delay at most one reply per client. Turns without a reply
///    count too, because a node that floods the network must not stop the clock.
/// 2. The part of a sleep that exceeded the requested duration is excluded.
/// 3. A reply is late only once all that its node had written by then has been handled (`ReadWatermark`).
struct TimeoutClock: Sendable {
  private static let shortNanoseconds: UInt64 = 1_000_000
  /// A turn or an oversleep that lasts longer than this means that the bench was stopped.
  private static let stopNanoseconds: UInt64 = 2_000_000_000

  /// The current time by this clock, which does not advance within a turn.
  private(set) var now: Instant = 0
  /// The wall-clock time of all turns, except while the bench was stopped, as by Ctrl-Z.
  private(set) var elapsed: Instant = 0

  /// Ends a turn of the loop.
  ///
  /// - Parameters:
  ///   - busy: the nanoseconds that the bench worked.
  ///   - slept: the nanoseconds that it slept.
  ///   - requested: the requested duration of the sleep, in nanoseconds.
  ///   - hadReplies: whether it handled a reply that a client was waiting for.
  mutating func endTurn(
    busy: UInt64, slept: UInt64 = 0, requested: UInt64 = 0, hadReplies: Bool = false
  ) {
    let oversleep = slept > requested ? slept - requested : 0
    elapsed = elapsed + min(busy + slept, requested + Self.stopNanoseconds)
    let isExcluded: Bool = busy > (hadReplies ? Self.shortNanoseconds : Self.stopNanoseconds)
    now = now + (isExcluded ? 0 : busy)
    now = now + (oversleep > Self.shortNanoseconds ? requested : slept)
  }
}

/// A watermark for the time up to which all of a node's output has been handled.
///
/// It advances when a read finds the pipe empty, or when more has been read than a pipe can hold.
struct ReadWatermark: Sendable {
  /// All output written before this time has been handled, by the clock of `TimeoutClock`.
  private(set) var time: Instant = 0
  /// A time and the stream's position then; `time` advances to it once another full pipe has been read.
  private var mark: (time: Instant, position: Int64) = (0, 0)

  /// Records that the pipe was found empty.
  mutating func recordEmptyPipe(position: Int64, at now: Instant) {
    time = now
    mark = (now, position)
  }

  /// Records that the stream has been read up to `position`, and that all complete lines have been handled.
  mutating func recordRead(position: Int64, at now: Instant) {
    guard position - mark.position > Descriptor.pipeByteCountMax else { return }
    time = max(time, mark.time)
    mark = (now, position)
  }
}
