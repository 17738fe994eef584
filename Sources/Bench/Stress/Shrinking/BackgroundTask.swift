import MKPlatform
import Synchronization

/// Work that runs on a thread of its own.
///
/// Its owner must call `wait`, from one thread only.
final class BackgroundTask<Value> {
  private var thread: SystemThread?
  /// Written by the task's thread, and read only after that thread has been joined.
  private var value: Value?
  private let hasEnded: Atomic<Bool> = Atomic(false)

  /// Starts the work; if no thread can be started, the calling thread does it.
  init(_ work: @escaping () -> Value) {
    let body: () -> Void = { [self] in
      value = work()
      hasEnded.store(true, ordering: .releasing)
    }
    thread = try? SystemThread.start(body)
    if thread == nil { body() }
  }

  /// Whether `wait` would return at once.
  var isDone: Bool { hasEnded.load(ordering: .acquiring) }

  /// Waits until the work is done, and returns its result.
  func wait() -> Value {
    thread.take()?.join()
    guard let value else { preconditionFailure("the thread has stored the result") }
    return value
  }
}
