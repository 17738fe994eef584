import Foundation

/// Runs `body` in a forked child, and traps unless it returns; call this inside an exit test.
///
/// The child has one thread, like a program that has just started. In the test's process, a thread of Dispatch
/// could take a closed descriptor for its timer. Run the same code once beforehand, so that the child needs no
/// lock for lazy initialisation.
public func runInForkedChild(_ body: () throws -> Void) {
  typealias Fork = @convention(c) () -> pid_t
  let child = unsafeBitCast(dlsym(dlopen(nil, RTLD_NOW), "fork"), to: Fork.self)()
  if child == 0 { _exit((try? body()) == nil ? EXIT_FAILURE : EXIT_SUCCESS) }
  var status: Int32 = -1
  precondition(child > 0 && waitpid(child, &status, 0) == child && status == 0)
}

/// Ends the calling child if it hangs; it has inherited the signal mask of a thread of Dispatch, which blocks SIGALRM.
public func abortForkedChild(afterSeconds seconds: UInt32) {
  var none = sigset_t()
  sigemptyset(&none)
  sigprocmask(SIG_SETMASK, &none, nil)
  signal(SIGALRM, SIG_DFL)
  alarm(seconds)
}
