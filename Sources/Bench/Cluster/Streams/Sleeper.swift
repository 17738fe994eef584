import MKLibc
import MKPlatform

/// Sleeps until a descriptor is ready or a timeout expires.
///
/// poll(2) has millisecond resolution, and the kernel's timer slack extends its timeout by about 50 µs to
/// coalesce wake-ups. A precise sleep therefore also polls a timer descriptor (timerfd_create(2)). That timer
/// fires to the microsecond and needs no change to process settings such as the timer slack, which nodes
/// would inherit.
///
/// To hide the remaining wake-up latency, the sleep ends slightly early and the caller busy-polls for the
/// rest. The margin is at most 20 µs and at most a quarter of the period, to leave the processor to the node.
package struct Sleeper: ~Copyable {
  /// The precision of the wake-up time.
  package enum Precision: Equatable {
    case millisecond
    /// Microsecond precision, waking this many nanoseconds early.
    case early(UInt64)

    /// The precision for an event that repeats with this period.
    package static func periodic(_ nanoseconds: UInt64) -> Precision {
      .early(min(nanoseconds / 4, 20_000))
    }
  }

  /// The timer descriptor, or -1 if it is unavailable, as on systems other than Linux.
  ///
  /// Without it, sleeps have millisecond precision.
  private let timer: Int32
  private var descriptors: [pollfd] = []
  /// Whether `descriptors` belongs to a sleep that has ended.
  private var hasSlept = false

  package init() {
    timer = TimerDescriptor.make()
  }

  deinit {
    if timer >= 0 { close(timer) }
  }

  /// Registers a descriptor that ends the next sleep when it becomes readable or writable.
  package mutating func listen(to descriptor: Int32, for events: Int32) {
    clearPreviousSleep()
    descriptors.append(pollfd(fd: descriptor, events: Int16(events), revents: 0))
  }

  /// Sleeps until the timeout expires, a registered descriptor is ready, or a signal arrives.
  ///
  /// Descriptors must be registered with `listen` again before each sleep.
  package mutating func sleep(_ nanoseconds: UInt64, _ precision: Precision) {
    clearPreviousSleep()
    hasSlept = true
    // Only the ready ones remain, so that `isReady` stays cheap with a thousand nodes.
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

  /// Returns whether a descriptor was ready, or at the end of its stream, when the last sleep ended.
  package func isReady(_ descriptor: Int32) -> Bool {
    descriptors.contains { $0.fd == descriptor }
  }

  private mutating func clearPreviousSleep() {
    if hasSlept { descriptors.removeAll(keepingCapacity: true) }
    hasSlept = false
  }

  private mutating func wait(milliseconds: Int32) {
    // SAFETY: the count passed is the array's count, and the array outlives the call.
    unsafe _ = poll(&descriptors, nfds_t(descriptors.count), milliseconds)
  }
}
