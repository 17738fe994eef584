import MKLibc
import Synchronization

/// Wakes a thread that is waiting for a descriptor, by means of a self-pipe.
///
/// At most one wake-up is pending at a time. A wake-up before the wait is not lost, and the pipe
/// never fills.
package final class Alarm: Sendable {
  /// The reason why a wait has ended.
  package enum Outcome: Equatable, Sendable {
    /// `ring` was called at least once.
    case rung
    /// The descriptor is ready, or closed.
    case ready
    /// The timeout expired.
    case timeout
    /// A signal interrupted the wait.
    case interrupted
  }

  private let pipe: PipeEnds
  private let isRung = Atomic(false)

  /// Creates an alarm, or returns nil if the process has run out of descriptors.
  package init?() {
    guard let pipe = try? PipeEnds() else { return nil }
    self.pipe = pipe
  }

  deinit { pipe.close() }

  /// Wakes the waiting thread, or else the next one that waits.
  package func ring() {
    guard !isRung.exchange(true, ordering: .acquiringAndReleasing) else { return }
    var byte: UInt8 = 1
    // SAFETY: one byte, which lives through the call. The pipe is empty, so the write does not
    // block.
    while unsafe write(pipe.writeEnd, &byte, 1) < 0, errno == EINTR {}
  }

  /// Waits until a descriptor is readable, `ring` is called, a signal arrives, or `timeout`
  /// milliseconds have passed (-1 waits indefinitely).
  package func wait(for descriptor: Int32, timeout: Int32) -> Outcome {
    var entries: InlineArray<2, pollfd> = [
      pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0),
      pollfd(fd: pipe.readEnd, events: Int16(POLLIN), revents: 0),
    ]
    var span = entries.mutableSpan
    // SAFETY: two entries, which live through the call.
    let count = unsafe span.withUnsafeMutableBufferPointer { entries in
      unsafe poll(entries.baseAddress, 2, timeout)
    }
    guard count >= 0 else { return .interrupted }
    guard count > 0 else { return .timeout }
    guard entries[1].revents != 0 else { return .ready }
    var byte: UInt8 = 0
    // SAFETY: one byte, which lives through the call, and there is one to read.
    while unsafe read(pipe.readEnd, &byte, 1) < 0, errno == EINTR {}
    // A `ring` between the read and this exchange writes nothing, but the exchange makes its
    // effects visible.
    _ = isRung.exchange(false, ordering: .acquiringAndReleasing)
    return .rung
  }
}
