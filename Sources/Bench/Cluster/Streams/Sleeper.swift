import Libc
import Platform

/// Sleeps until something can be read or written, or until a point in time has come.
///
/// poll(2) counts in milliseconds, and the kernel lets a sleep of its kind last some 50 µs longer,
/// to wake up less often. If the time matters, a timer of the kernel's (timerfd_create(2)) is one
/// more descriptor to be read: it goes off to the microsecond, and nothing of the process, such as
/// the slack of its timers, has to be changed, which a node would inherit.
///
/// What remains is the time that it takes the kernel to get a sleeping thread running. So the sleep
/// ends a little early and the caller looks again and again for the rest: for 20 µs at most, and for
/// a quarter of the time at most, so that the node has a processor to itself.
package struct Sleeper: ~Copyable {
  /// How exactly a sleep ends.
  package enum Precision: Equatable {
    case millisecond
    /// To the microsecond, and so many nanoseconds early.
    case early(UInt64)

    /// The precision for an event that repeats with this period.
    package static func periodic(_ nanoseconds: UInt64) -> Precision {
      .early(min(nanoseconds / 4, 20_000))
    }
  }

  /// -1 if the kernel gave none, and on systems other than Linux: sleeps are then exact to a millisecond.
  private let timer: Int32
  private var descriptors: [pollfd] = []
  /// Whether `descriptors` belongs to a sleep that has ended.
  private var isOver = false

  package init() {
    timer = TimerDescriptor.make()
  }

  deinit {
    if timer >= 0 { close(timer) }
  }

  /// Notes a descriptor that is to end the next sleep once it can be read, or written.
  package mutating func listen(to descriptor: Int32, for events: Int32) {
    forgetLastSleep()
    descriptors.append(pollfd(fd: descriptor, events: Int16(events), revents: 0))
  }

  /// Sleeps for so many nanoseconds at most; a signal ends it, too.
  ///
  /// Each sleep needs its own calls of `listen`.
  package mutating func sleep(_ nanoseconds: UInt64, _ precision: Precision) {
    forgetLastSleep()
    isOver = true
    // Only the ready ones are kept, so that `isReady` stays cheap with a thousand nodes.
    defer { descriptors.removeAll { $0.revents == 0 } }
    if case .early(let margin) = precision, timer >= 0 {
      guard nanoseconds > margin else { return }
      TimerDescriptor.set(timer, nanoseconds - margin)
      descriptors.append(pollfd(fd: timer, events: Int16(POLLIN), revents: 0))
      wait(milliseconds: -1)
    } else {
      let milliseconds = Int32(
        clamping: nanoseconds / 1_000_000 + (precision == .millisecond ? 1 : 0))
      wait(milliseconds: milliseconds)
    }
  }

  /// Whether a descriptor was among those that ended the latest sleep, by an end of its stream, too.
  package func isReady(_ descriptor: Int32) -> Bool {
    descriptors.contains { $0.fd == descriptor }
  }

  private mutating func forgetLastSleep() {
    if isOver { descriptors.removeAll(keepingCapacity: true) }
    isOver = false
  }

  private mutating func wait(milliseconds: Int32) {
    // SAFETY: the array has as many entries as the call is told, and lives through it.
    unsafe _ = poll(&descriptors, nfds_t(descriptors.count), milliseconds)
  }
}
