import Foundation
import MKPlatform
import Synchronization
import TestSupport
import Testing

@testable import MKDriving

/// Jobs run once each and in order, whether or not a thread can be started.
@Suite(.waiting) struct SerialQueueTests {
  /// No system can map a stack of this size.
  private static let impossibleStackByteCount = 1 << 60

  private final class Trace: Sendable {
    let jobs = Mutex<[(submitter: Int, number: Int, thread: SystemThread)]>([])
  }

  @Test(arguments: [true, false])
  func jobsRunOnTheCallersThreadOnlyIfNoOtherStarts(canStartThread: Bool) {
    let queue =
      canStartThread ? SerialQueue() : SerialQueue(stackByteCount: Self.impossibleStackByteCount)
    let trace = Trace()
    for number in 0..<100 {
      queue.submit { trace.jobs.withLock { $0.append((0, number, .current)) } }
    }
    queue.wait()
    let jobs = trace.jobs.withLock { $0 }
    #expect(jobs.map(\.number) == Array(0..<100))
    #expect(jobs.allSatisfy { ($0.thread == .current) != canStartThread })
  }

  @Test(arguments: [SystemThread.smallStackByteCount, impossibleStackByteCount])
  func eachOfSeveralThreadsWaitsForItsOwnJobs(stackByteCount: Int) throws {
    let (queue, trace) = (SerialQueue(stackByteCount: stackByteCount), Trace())
    let earlyReturnCount = Atomic(0)
    let threads = try (0..<4).map { submitter in
      try SystemThread.start {
        for number in 0..<300 {
          queue.submit { trace.jobs.withLock { $0.append((submitter, number, .current)) } }
          guard number % 3 == 2 else { continue }
          queue.wait()
          let last = trace.jobs.withLock { $0.last { $0.submitter == submitter } }
          if last?.number != number { earlyReturnCount.add(1, ordering: .relaxed) }
        }
      }
    }
    for thread in threads { thread.join() }
    #expect(earlyReturnCount.load(ordering: .relaxed) == 0)
    for submitter in 0..<4 {
      let jobs = trace.jobs.withLock { $0.filter { $0.submitter == submitter } }
      #expect(jobs.map(\.number) == Array(0..<300))
    }
  }

  @Test func anIdleThreadEndsAndReleasesTheQueue() {
    weak var released: SerialQueue?
    do {
      let queue = SerialQueue()
      released = queue
      queue.submit {}
    }
    #expect(eventually { released == nil })
  }
}
