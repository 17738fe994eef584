import MKLibc
import MKPlatform
import Synchronization

/// A second thread of this process, which runs until its work is done or the process ends.
enum SecondThread {
  /// The thread's identifier; 0 until it is started.
  private static let thread = Atomic<UInt>(0)

  /// Starts the thread.
  ///
  /// - Returns: whether the thread was started.
  static func start(_ body: @escaping @Sendable () -> Void) -> Bool {
    // Only the first thread handles the signals that end the input; the new one inherits them as blocked.
    let before = SignalMask.change(SIG_BLOCK, Signals.ending)
    defer { SignalMask.restore(before) }
    guard
      let started = try? SystemThread.start(stackByteCount: SystemThread.smallStackByteCount, body)
    else { return false }
    thread.store(started.word, ordering: .releasing)
    return true
  }

  /// Interrupts a system call in which the thread is blocked; safe to call from a signal handler.
  static func interrupt() {
    let word = thread.load(ordering: .acquiring)
    if word != 0 { SystemThread(word: word).send(SIGUSR1) }
  }
}
