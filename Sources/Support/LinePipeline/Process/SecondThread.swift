import Libc
import Platform
import Synchronization

/// A second thread of this process, which runs until its work is done or the process ends.
enum SecondThread {
  /// The thread, as a word; 0 while there is none.
  private static let thread = Atomic<UInt>(0)

  /// Starts the thread.
  ///
  /// - Returns: whether the system has one.
  static func start(_ body: @escaping @Sendable () -> Void) -> Bool {
    Heap.useOne()
    // Signals that end the input are for the first thread; this one inherits that they are blocked.
    let before = SignalMask.change(SIG_BLOCK, Signals.ending)
    defer { SignalMask.restore(before) }
    guard let started = try? SystemThread.start(body) else { return false }
    thread.store(started.word, ordering: .releasing)
    return true
  }

  /// Interrupts a system call that the thread waits in; may be called in the handler of a signal.
  static func interrupt() {
    let word = thread.load(ordering: .acquiring)
    if word != 0 { SystemThread(word: word).send(SIGUSR1) }
  }
}
