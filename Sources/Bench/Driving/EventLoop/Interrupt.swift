import MKLibc
import MKPlatform
import Synchronization

/// Counts requests to terminate the bench: Ctrl-C, SIGTERM, or SIGHUP when its terminal is closed.
///
/// The first interrupt ends the load, and the run is then checked as usual. A second one, or one after the
/// load has ended, skips to checking at once. The third terminates the bench with the signal's default
/// action, and `Watchdog` kills the nodes. Ctrl-\ does so the first time.
package enum Interrupt {
  /// The number of interrupts that terminates the bench at once.
  private static let fatalCount = 3

  /// The signals that count as interrupts.
  static let signals: [Int32] = [SIGINT, SIGTERM, SIGHUP, SIGQUIT]

  private static let requestCount = Atomic(0)

  /// The number of interrupts so far.
  package static var count: Int { requestCount.load(ordering: .relaxed) }

  package static func listen() {
    // Static properties are initialised on first use, which must not happen in the handler.
    _ = count
    for signal in signals {
      // SAFETY: each value outlives the calls that use it. The handler is compared as an integer, because
      // SIG_IGN is the integer 1.
      var action = sigaction()
      unsafe sigaction(signal, nil, &action)
      // nohup(1) asks for SIGHUP to be ignored.
      let isIgnored =
        unsafe unsafeBitCast(action.__sigaction_handler.sa_handler, to: Int.self) == 1
      if signal == SIGHUP, isIgnored { continue }
      action = sigaction()
      unsafe action.__sigaction_handler.sa_handler = handle
      unsafe sigaction(signal, &action, nil)
    }
    // The parent process may have blocked them, as Foundation's Process does on some threads.
    SignalMask.change(SIG_UNBLOCK, signals)
  }

  /// The signal handler, which uses only atomics, signal(2) and raise(3); see signal-safety(7).
  private static let handle: @convention(c) (Int32) -> Void = { number in
    let count = Interrupt.requestCount.wrappingAdd(1, ordering: .relaxed).newValue
    guard number == SIGQUIT || count >= Interrupt.fatalCount else { return }
    signal(number, SIG_DFL)
    raise(number)
  }
}
