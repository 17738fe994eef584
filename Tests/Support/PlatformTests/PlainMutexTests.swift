import MKLibc
import MKPlatform
import Testing

@Suite struct PlainMutexTests {
  private final class Counter: Sendable {
    let count = PlainMutex(0)
  }

  private struct Failure: Error {}

  @Test func noUpdateIsLostAmongManyThreads() throws {
    let counter = Counter()
    let threads = try (0..<8).map { _ in
      try SystemThread.start { for _ in 0..<10_000 { counter.count.withLock { $0 += 1 } } }
    }
    for thread in threads { thread.join() }
    #expect(counter.count.withLock { $0 } == 80_000)
  }

  @Test func anErrorReleasesTheLock() {
    let counter = Counter()
    #expect(throws: Failure.self) { try counter.count.withLock { _ in throw Failure() } }
    #expect(counter.count.withLock { $0 } == 0)
  }

  @Test func theValueIsAlignedAndEndsWithTheLock() {
    weak var counter: Counter?
    do {
      let lock = PlainMutex((vector: SIMD4<Int>(1, 2, 3, 4), counter: Counter()))
      counter = lock.withLock { $0.counter }
      let address = lock.withLock { withUnsafeMutablePointer(to: &$0) { Int(bitPattern: $0) } }
      #expect(address.isMultiple(of: MemoryLayout<SIMD4<Int>>.alignment) && counter != nil)
      #expect(lock.withLock { $0.vector } == [1, 2, 3, 4])
    }
    #expect(counter == nil)
  }
}
