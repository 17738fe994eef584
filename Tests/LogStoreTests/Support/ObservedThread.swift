import Foundation
import MKPlatform
import Synchronization
import TestSupport

/// A thread of which a test can find out that it is blocked, without relying on a clock.
final class ObservedThread: Sendable {
  /// The thread's number in /proc (proc(5)); 0 until it is about to call its body.
  private let id = Atomic(0)
  private let hasEnded = DispatchSemaphore(value: 0)

  func start(_ body: @escaping @Sendable () -> Void) {
    Thread.detachNewThread { [self] in
      let name = Paths.resolved("/proc/thread-self")?.split(separator: "/").last
      id.store(name.flatMap { Int($0) } ?? 0, ordering: .relaxed)
      body()
      hasEnded.signal()
    }
  }

  /// Waits until the thread sleeps in its body, and returns whether it does.
  func eventuallySleeps() -> Bool {
    eventually {
      let path = "/proc/self/task/\(id.load(ordering: .relaxed))/stat"
      return (try? String(contentsOfFile: path, encoding: .utf8))?.contains(") S ") == true
    }
  }

  /// Waits until the body has returned.
  func join() { hasEnded.wait() }
}
