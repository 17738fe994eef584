import MKLibc
import MKPlatform
import Synchronization

// A crash of the bench must not lose the history, which may hold an hour of load and a rare anomaly.
//
// The load runs on its own thread, and the main thread waits for it. A trap, or an equivalent signal from
// outside, is handled on the thread that receives it:
//
// 1. On the load's thread, the handler notifies the main thread and blocks forever. The main thread checks
//    the history recorded so far, and reports that the bench has failed.
// 2. On any other thread, or if case 1 fails too, the spool files are given names, the names are printed, and
//    the process terminates with the signal's default action.
//
// After a crash for lack of memory, there is no memory to check the history with; see `OutOfMemory`.
//
// This is safe because the crashed thread never runs again, and the write and read of the pipe order its
// actions before those of the main thread. An update may be half done. But a trap occurs before the invalid
// change, so the state is usually consistent; if it is not, case 2 applies. The crash is never hidden: the
// summary of such a run says that the bench failed.
//
// A supervising process would also survive SIGKILL, but the whole history would have to be shared with it
// continuously.

/// Runs the load so that the process survives a crash in it.
enum CrashGuard {
  /// The signals of a crash, and that of the time limit after one.
  private static let signals: [Int32] = [
    SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGSEGV, SIGSYS, SIGALRM,
  ]
  /// The time limit for the work after a crash, which may block on a lock that the crashed thread holds.
  private static let rescueSeconds: UInt32 = 300
  private static let alternateStackByteCount = 64 << 10

  /// The load's thread, while it runs.
  private static let loadThread = Atomic<UInt>(0)
  /// The pipe on which the main thread waits for the number of a signal.
  private static let writeEnd = Atomic<Int32>(-1)

  /// Runs `body` on its own thread until it returns or crashes.
  ///
  /// Called once, by the main thread.
  ///
  /// - Returns: the signal that ended `body`; `nil` if it returned.
  /// - Throws: `SystemError` if the thread cannot be created.
  static func run(_ body: @escaping () -> Void) throws(SystemError) -> Int32? {
    let pipe = try PipeEnds()
    writeEnd.store(pipe.writeEnd, ordering: .relaxed)
    listen()

    let thread = try SystemThread.start {
      begin()
      body()
      end(0)
    }

    var signal: Int32 = 0
    // SAFETY: `signal` has four bytes and outlives the call.
    while unsafe read(pipe.readEnd, &signal, 4) < 0, errno == EINTR {}
    if signal == 0 {
      thread.join()
      return nil
    }
    alarm(rescueSeconds)
    return signal
  }

  /// Gives the load's thread an alternate stack for the handler, because its own stack may have overflowed.
  private static func begin() {
    // SAFETY: the allocation has the stated size, belongs to this thread and is never freed.
    var stack = unsafe stack_t()
    unsafe stack.ss_sp = malloc(alternateStackByteCount)
    unsafe stack.ss_size = alternateStackByteCount
    unsafe sigaltstack(&stack, nil)
    loadThread.store(SystemThread.current.word, ordering: .sequentiallyConsistent)
  }

  /// Notifies the main thread that the load's thread ended by a signal, or normally (0).
  private static func end(_ signal: Int32) {
    loadThread.store(0, ordering: .sequentiallyConsistent)
    var signal = signal
    // SAFETY: `signal` has four bytes and outlives the call.
    unsafe _ = write(writeEnd.load(ordering: .relaxed), &signal, 4)
  }

  private static func listen() {
    for signal in signals {
      // SAFETY: `action` lives through the call; SA_SIGINFO says which of the two handlers is set.
      var action = sigaction()
      unsafe action.__sigaction_handler.sa_sigaction = handle
      action.sa_flags = SA_SIGINFO | SA_ONSTACK
      unsafe sigaction(signal, &action, nil)
    }
    // The parent process may have blocked them.
    SignalMask.change(SIG_UNBLOCK, signals)
  }

  /// The signal handler, which makes only async-signal-safe calls; see signal-safety(7).
  ///
  /// SAFETY: the kernel provides `info`, which is valid until the handler returns.
  private static let handle:
    @convention(c) (
      Int32, UnsafeMutablePointer<siginfo_t>?, UnsafeMutableRawPointer?
    ) -> Void = { number, info, _ in
      let thread = CrashGuard.loadThread.load(ordering: .sequentiallyConsistent)
      let isFromOutside = unsafe (info?.pointee.si_code ?? 1) == Int32(SI_USER)
      let isLoadThread = thread == SystemThread.current.word
      if thread != 0, isFromOutside, !isLoadThread {
        SystemThread(word: thread).send(number)
        return
      }
      OutOfMemory.handleCrash()
      if isLoadThread {
        CrashGuard.end(number)
        while true { pause() }
      }
      RetainedFiles.linkAll()
      _ = signal(number, SIG_DFL)
      raise(number)
    }
}
