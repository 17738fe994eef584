import MKLibc
import MKPlatform
import Synchronization

/// The node's signal handling.
///
/// SIGTERM and SIGINT replace standard input with `/dev/null`, which turns them into an ordinary end of
/// input. A blocked read is interrupted and the next one sees end of file. The node answers what it has read
/// and shuts down normally.
///
/// A stalled reader could block the shutdown forever. The first signal therefore starts a timer, each tick of
/// which interrupts blocked system calls: a blocked write returns the number of bytes accepted so far.
/// `StandardOutput` then uses the clock to decide whether the reader has stalled. If a tick arrives just
/// before a write blocks, the next one interrupts it.
///
/// The first thread handles the signals, and interrupts the second one.
///
/// The node handles the signals even if it inherits them as blocked, and SIGTERM even if it was ignored. An
/// ignored SIGINT stays ignored, since that is how a shell keeps Ctrl-C from background jobs.
enum Signals {
  /// The interval at which blocked threads are interrupted once a signal has ended the input.
  private static let tickNanoseconds = 50_000_000

  private static let isEnding = Atomic(false)

  /// Whether a signal has ended the input, so that the node exits once its pending replies are written.
  static var hasEndedInput: Bool { isEnding.load(ordering: .acquiring) }

  /// A signal that follows the first one sooner than this belongs to the same request to stop.
  ///
  /// timeout(1), for example, signals both its child and its process group.
  private static var repeatNanosecondsMin: UInt64 { 100_000_000 }

  /// The monotonic time of the first SIGTERM or SIGINT, in nanoseconds, and the number of requests to stop.
  private static let firstTime: Atomic<UInt64> = Atomic(0)
  private static let count: Atomic<Int> = Atomic(0)

  /// The signals that have asked the node to stop; nil if there has been none.
  static var received: StopSignals? {
    let count: Int = count.load(ordering: .acquiring)
    guard count > 0 else { return nil }
    return StopSignals(
      firstTime: Instant(nanoseconds: firstTime.load(ordering: .relaxed)), isRepeated: count > 1)
  }

  /// Installs the handlers; called once, before anything is read.
  static func install() {
    // Force lazy initialisation now, because it is not safe inside a signal handler.
    _ = (hasEndedInput, firstTime.load(ordering: .relaxed), received)
    Ticker.prepare()
    SecondThread.interrupt()
    // A closed output is detected by the write that fails with EPIPE.
    signal(SIGPIPE, SIG_IGN)
    handle(SIGALRM) { _ in Signals.tick() }
    handle(SIGUSR1) { _ in }
    handle(SIGTERM) { _ in Signals.stop() }
    if !isIgnored(SIGINT) { handle(SIGINT) { _ in Signals.stop() } }
    // The signal mask is inherited, and the parent process may have blocked these signals.
    SignalMask.change(SIG_UNBLOCK, ending + [SIGUSR1])
  }

  /// The signals that the first thread handles; the second one is interrupted by SIGUSR1.
  static let ending = [SIGTERM, SIGINT, SIGALRM]

  /// Runs in the handler of SIGTERM and SIGINT.
  private static func stop() {
    let now: Instant = MonotonicClock.now
    if let earlier: StopSignals = received {
      guard now.since(earlier.firstTime) >= repeatNanosecondsMin else { return }
    } else {
      firstTime.store(now.nanoseconds, ordering: .relaxed)
    }
    count.add(1, ordering: .releasing)
    endInput()
  }

  /// Ends the input after a signal or a closed output, using only calls that are allowed in a signal handler
  /// (signal-safety(7); POSIX.1-2024, § 2.4.3).
  static func endInput() {
    // Preserve `errno`, which the interrupted code may be about to read.
    let error = errno
    defer { errno = error }
    guard !isEnding.exchange(true, ordering: .acquiringAndReleasing) else { return }
    // Replace the input before interrupting the second thread, so that its read is either interrupted or sees
    // end of file.
    StandardStreams.endInput()
    SecondThread.interrupt()
    Ticker.begin(every: tickNanoseconds)
  }

  /// Runs in the handler of the timer's signal, which has interrupted this thread.
  private static func tick() {
    let error = errno
    defer { errno = error }
    SecondThread.interrupt()
    if hasEndedInput, Ticker.ticksOnce { Ticker.begin(every: tickNanoseconds) }
  }

  /// Returns whether a signal is ignored, a disposition inherited from the parent process.
  private static func isIgnored(_ signal: Int32) -> Bool {
    var action = sigaction()
    // SAFETY: `action` outlives the call. The handlers are compared as integers, because SIG_IGN is an
    // integer and not a function.
    unsafe sigaction(signal, nil, &action)
    return unsafe unsafeBitCast(action.__sigaction_handler.sa_handler, to: Int.self)
      == unsafeBitCast(SIG_IGN, to: Int.self)
  }

  /// Installs a handler without SA_RESTART, so that the signal interrupts system calls.
  private static func handle(_ signal: Int32, _ handler: @escaping @convention(c) (Int32) -> Void) {
    var action = sigaction()
    // SAFETY: `action` outlives the calls, and all of its fields are set or zero.
    unsafe action.__sigaction_handler.sa_handler = handler
    unsafe sigemptyset(&action.sa_mask)
    // Block the other signals while the handler runs, so that handlers do not nest.
    for other in ending { unsafe sigaddset(&action.sa_mask, other) }
    unsafe sigaction(signal, &action, nil)
  }
}
