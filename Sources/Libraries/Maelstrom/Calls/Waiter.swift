/// A task that waits for a value, and is resumed once or never.
///
/// It is never resumed if the node ends first, which a checked continuation would report as a mistake.
@safe
struct Waiter<Value: Sendable> {
  private let continuation: UnsafeContinuation<Value, any Error>

  /// Suspends the task until the waiter that `body` is given is resumed.
  ///
  /// - Parameter executor: the node's. Swift resumes a task that prefers no executor, such as `Task { … }`, on
  ///   a thread of the system first, which a simulation does not wait for.
  static func wait(
    on executor: NodeExecutor, isolation: isolated (any Actor)? = #isolation,
    _ body: (Waiter) -> Void
  ) async throws -> Value {
    try await withTaskExecutorPreference(executor) {
      // SAFETY: a waiter is resumed once at most, since timers and calls are taken out of their tables first.
      try await unsafe withUnsafeThrowingContinuation { unsafe body(Waiter(continuation: $0)) }
    }
  }

  /// Lets the task go on.
  ///
  /// - Precondition: it has not been resumed.
  func resume(_ result: Result<Value, any Error>) {
    // SAFETY: the precondition.
    unsafe continuation.resume(with: result)
  }
}
