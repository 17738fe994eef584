import Libc
import Synchronization

/// Wakes a thread that waits for a descriptor: a pipe to the process itself.
///
/// It holds one ring until a thread waits. So a ring before the wait is not lost, and the pipe never
/// fills.
package final class Alarm: Sendable {
  /// The reason why a wait has ended.
  package enum Outcome: Equatable, Sendable {
    /// The alarm was rung, once or more often.
    case rung
    /// The descriptor is ready, or closed.
    case ready
    /// The time is over.
    case timeout
    /// A signal came.
    case interrupted
  }

  private let pipe: PipeEnds
  private let isRung = Atomic(false)

  /// An alarm; nil if the process may have no more descriptors.
  package init?() {
    guard let pipe = try? PipeEnds() else { return nil }
    self.pipe = pipe
  }

  deinit { pipe.close() }

  /// Wakes the thread that waits, or the next one that does.
  package func ring() {
    guard !isRung.exchange(true, ordering: .acquiringAndReleasing) else { return }
    var byte: UInt8 = 1
    // SAFETY: one byte, which lives through the call. A pipe that is empty takes it at once.
    while unsafe write(pipe.writeEnd, &byte, 1) < 0, errno == EINTR {}
  }

  /// Waits until a descriptor can be read from, or the alarm is rung, or `timeout` milliseconds have
  /// passed (-1: without limit), or a signal came.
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
    // A thread that rings between the two finds it rung; what it has done is seen by the thread here.
    _ = isRung.exchange(false, ordering: .acquiringAndReleasing)
    return .rung
  }
}
