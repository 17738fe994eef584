import Foundation
import Testing

/// Marks tests that wait for processes most of their time.
///
/// Swift Testing runs tests on one thread for each processor, and a test that waits there holds up all
/// others. Marked tests run on threads of their own. There are few of these, because the processes that the
/// tests wait for need the processors too.
public struct WaitingTrait: SuiteTrait, TestTrait, TestScoping {
  /// The tests of a suite are marked with it.
  public var isRecursive: Bool { true }

  /// Each case of a test runs on such a thread.
  public func scopeProvider(for test: Test, testCase: Test.Case?) -> Self? {
    testCase == nil ? nil : self
  }

  /// Runs a case.
  public func provideScope(
    for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
  ) async throws {
    try await withTaskExecutorPreference(WaitingThreads.shared) { try await function() }
  }
}

extension Trait where Self == WaitingTrait {
  /// The test waits for processes most of its time.
  public static var waiting: Self { Self() }
}

private final class WaitingThreads: TaskExecutor {
  static let shared = WaitingThreads()

  private let threads = OperationQueue()

  init() { threads.maxConcurrentOperationCount = 8 }

  func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    threads.addOperation { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
  }
}
