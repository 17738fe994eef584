import Libc
import Platform
import Synchronization

/// How often the bench was asked to end: by Ctrl-C, SIGTERM, or SIGHUP when its terminal is closed.
///
/// The first time asks the load to end, and the run to be judged; once the load has ended, or the
/// second time, the run is judged as it is, at once. The third time ends the bench, as a program
/// would that did not listen, and `Watchdog` ends the nodes. Ctrl-\ does so the first time.
package enum Interrupt {
  /// The number of requests that ends the bench at once.
  private static let lastCount = 3

  private static let requestCount = Atomic(0)

  /// How often it was asked so far.
  package static var count: Int { requestCount.load(ordering: .relaxed) }

  package static func listen() {
    // Static properties are initialised on first use, which must not happen in the handler.
    _ = count
    let signals = [SIGINT, SIGTERM, SIGHUP, SIGQUIT]
    for signal in signals {
      // SAFETY: each value lives through its calls. A handler is compared as a number, for it is one
      // if the signal is ignored.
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

  /// A handler may only do what is safe between any two instructions: atomic operations,
  /// signal(2) and raise(3); signal-safety(7).
  private static let handle: @convention(c) (Int32) -> Void = { number in
    let count = Interrupt.requestCount.wrappingAdd(1, ordering: .relaxed).newValue
    guard number == SIGQUIT || count >= Interrupt.lastCount else { return }
    signal(number, SIG_DFL)
    raise(number)
  }
}
