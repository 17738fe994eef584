import Libc

/// Which signals are kept from the calling thread, and from those that it starts.
package enum SignalMask {
  /// Blocks signals (`SIG_BLOCK`), or lets them through (`SIG_UNBLOCK`).
  ///
  /// - Parameter signals: `nil` stands for all.
  /// - Returns: what was blocked before, for `restore`.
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
