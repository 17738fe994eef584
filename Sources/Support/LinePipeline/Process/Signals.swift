import Libc
import Platform
import Synchronization

/// What signals do to the node.
///
/// SIGTERM and SIGINT put `/dev/null` in the place of standard input. So they are nothing but an end of
/// input that comes from elsewhere: a read that waits is interrupted and the next one finds the input
/// ended; what was read is answered, and the node ends by the way it always ends.
///
/// A reader that has stalled could keep the node alive for ever. So the first signal starts a timer, and each
/// tick interrupts blocked system calls: a blocked write returns with the number of bytes that were taken.
/// `StandardOutput` then decides by the clock whether the reader has stalled. If a tick comes just before a
/// write blocks, the next one interrupts it.
///
/// The first thread handles the signals, and interrupts the second one.
///
/// The node handles the signals even if it inherits them as blocked, and SIGTERM even if it was ignored. An
/// ignored SIGINT stays ignored, since that is how a shell keeps Ctrl-C from background jobs.
enum Signals {
  /// How often a thread that waits is interrupted, once a signal has ended the input.
  private static let tickNanoseconds = 50_000_000

  private static let isEnding = Atomic(false)

  /// Whether a signal has ended the input, so that the node ends as soon as it has written what it owes.
  static var hasEndedInput: Bool { isEnding.load(ordering: .acquiring) }

  /// Installs the handlers; called once, before anything is read.
  static func install() {
    // A handler must not be the first to use these: it would initialise them.
    _ = hasEndedInput
    Ticker.prepare()
    SecondThread.interrupt()
    // A closed output is noticed where it is written to.
    signal(SIGPIPE, SIG_IGN)
    handle(SIGALRM) { _ in Signals.tick() }
    handle(SIGUSR1) { _ in }
    handle(SIGTERM) { _ in Signals.endInput() }
    if !isIgnored(SIGINT) { handle(SIGINT) { _ in Signals.endInput() } }
    // The program that has started this one may have blocked them, and that is inherited.
    SignalMask.change(SIG_UNBLOCK, ending + [SIGUSR1])
  }

  /// The signals that the first thread handles; the second one is interrupted by SIGUSR1.
  static let ending = [SIGTERM, SIGINT, SIGALRM]

  /// Ends the input after a signal or a closed output, using only calls that are allowed in a signal handler
  /// (signal-safety(7); POSIX.1-2024, § 2.4.3).
  static func endInput() {
    // The code that was interrupted may be about to look at it.
    let error = errno
    defer { errno = error }
    // A second signal changes nothing.
    guard !isEnding.exchange(true, ordering: .acquiringAndReleasing) else { return }
    // A thread that waits for input is interrupted after this: so its read either is interrupted or
    // finds the end.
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

  /// Whether a signal is ignored, which is inherited from the program that has started this one.
  private static func isIgnored(_ signal: Int32) -> Bool {
    var action = sigaction()
    // SAFETY: `action` lives through the call. A handler is compared as a number, for it is one if the
    // signal is ignored.
    unsafe sigaction(signal, nil, &action)
    return unsafe unsafeBitCast(action.__sigaction_handler.sa_handler, to: Int.self)
      == unsafeBitCast(SIG_IGN, to: Int.self)
  }

  /// Installs a handler that interrupts system calls: without SA_RESTART.
  private static func handle(_ signal: Int32, _ handler: @escaping @convention(c) (Int32) -> Void) {
    var action = sigaction()
    // SAFETY: `action` lives through the calls; all of its fields are set or zero.
    unsafe action.__sigaction_handler.sa_handler = handler
    unsafe sigemptyset(&action.sa_mask)
    // One signal is handled after the other.
    for other in ending { unsafe sigaddset(&action.sa_mask, other) }
    unsafe sigaction(signal, &action, nil)
  }
}
