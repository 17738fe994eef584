import Synchronization
import Testing

@testable import MKPlatform

@Suite struct SystemThreadTests {
  @Test func aThreadRunsItsWorkOnceAndIsAnotherOne() throws {
    let runCount = Atomic(0)
    let word = Atomic<UInt>(0)
    let thread = try SystemThread.start {
      runCount.add(1, ordering: .relaxed)
      word.store(SystemThread.current.word, ordering: .relaxed)
    }
    thread.join()
    #expect(runCount.load(ordering: .relaxed) == 1)
    #expect(word.load(ordering: .relaxed) == thread.word)
    #expect(thread != .current)
  }
}
