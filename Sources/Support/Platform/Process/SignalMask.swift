import MKLibc

/// The signal mask of the calling thread, which new threads inherit.
package enum SignalMask {
  /// Blocks signals (`SIG_BLOCK`) or unblocks them (`SIG_UNBLOCK`).
  ///
  /// - Parameter signals: the signals to change, or `nil` for all.
  /// - Returns: the previous mask, for `restore`.
  @discardableResult
  package static func change(_ how: Int32, _ signals: [Int32]?) -> sigset_t {
    var set = sigset_t()
    var before = sigset_t()
    // SAFETY: both sets live through the calls.
    unsafe sigemptyset(&set)
    if signals == nil { unsafe sigfillset(&set) }
    for signal in signals ?? [] { unsafe sigaddset(&set, signal) }
    unsafe pthread_sigmask(how, &set, &before)
    return before
  }

  package static func restore(_ before: sigset_t) {
    var before = before
    // SAFETY: the set lives through the call.
    unsafe _ = pthread_sigmask(SIG_SETMASK, &before, nil)
  }
}
