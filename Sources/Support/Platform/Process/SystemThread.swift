import MKLibc

/// A thread of this process.
///
/// It is one word wide, so that an atomic variable can hold it and a signal handler can use it.
package struct SystemThread: Equatable, Sendable {
  /// The system's `pthread_t`; 0 stands for no thread.
  package let word: UInt

  package init(word: UInt) { self.word = word }

  package static var current: SystemThread { SystemThread(word: System.currentThread) }

  /// A stack size for threads whose code does not recurse, such as those of a node.
  ///
  /// The default is `ulimit -s`, all of which counts against a limit on the address space.
  package static var smallStackByteCount: Int { 1 << 20 }

  /// Starts a thread that runs `body` once and ends.
  ///
  /// The thread inherits the caller's signal mask.
  ///
  /// - Parameter stackByteCount: the size of the thread's stack; nil for the system's default, which is
  ///   also used if the system refuses this size.
  /// - Throws: `SystemError` if the thread cannot be created.
  package static func start(
    stackByteCount: Int? = nil, _ body: @escaping () -> Void
  ) throws(SystemError) -> SystemThread {
    var attributes: pthread_attr_t = pthread_attr_t()
    // SAFETY: `attributes` is initialised here, and lives through all calls that use it.
    unsafe pthread_attr_init(&attributes)
    defer { unsafe pthread_attr_destroy(&attributes) }
    if let stackByteCount { unsafe pthread_attr_setstacksize(&attributes, stackByteCount) }
    // SAFETY: the reference that is retained here is released by the thread, or below if it fails
    // to start.
    let work = unsafe Unmanaged.passRetained(Work(body)).toOpaque()
    let (thread, error) = unsafe System.startThread(&attributes, work, Work.run)
    guard error == 0 else {
      unsafe Unmanaged<Work>.fromOpaque(work).release()
      // glibc takes the program's thread-local data out of the stack, and refuses a stack that is too small for it.
      if error == EINVAL, stackByteCount != nil { return try start(body) }
      throw SystemError(call: "pthread_create", number: error)
    }
    return SystemThread(word: thread)
  }

  /// Detaches the thread; call this at most once, and do not call `join`.
  package func detach() { System.detach(word) }

  /// Waits until the thread has ended.
  package func join() { System.join(word) }

  /// Sends a signal to the thread; a signal handler may call it.
  package func send(_ signal: Int32) { System.send(signal, to: word) }
}

/// What a new thread runs.
private final class Work {
  private let body: () -> Void

  init(_ body: @escaping () -> Void) { self.body = body }

  /// SAFETY: the argument is the reference that `SystemThread.start` retained, and it is consumed
  /// once.
  static let run: System.ThreadBody = { work in
    // The parameter is optional only on Linux.
    let argument: UnsafeMutableRawPointer? = unsafe work
    guard let argument = unsafe argument else { return nil }
    unsafe Unmanaged<Work>.fromOpaque(argument).takeRetainedValue().body()
    return nil
  }
}
