import Foundation
import LogStore
import MKLibc
import Synchronization
import XCTest

/// The lock on the read path without contention, and the two locks that could replace it.
final class LockBenchmarks: LogStoreBenchmark {
  /// What the three locks guard: a counter.
  final class ReaderWriter: @unchecked Sendable {
    private let lock = UnsafeMutablePointer<pthread_rwlock_t>.allocate(capacity: 1)
    private var count = 0

    init() { pthread_rwlock_init(lock, nil) }

    deinit {
      pthread_rwlock_destroy(lock)
      lock.deallocate()
    }

    func increment() -> Int {
      pthread_rwlock_wrlock(lock)
      defer { pthread_rwlock_unlock(lock) }
      count += 1
      return count
    }

    func read() -> Int {
      pthread_rwlock_rdlock(lock)
      defer { pthread_rwlock_unlock(lock) }
      return count
    }
  }

  final class Ours: @unchecked Sendable {
    private let logs = Logs(seed: 1)
    private var count = 0

    func increment() -> Int {
      logs.write { _ in
        count += 1
        return count
      }
    }

    func read() -> Int { logs.read { _ in count } }
  }

  func testUncontended() throws {
    let ours = Ours()
    let readerWriter = ReaderWriter()
    let mutex = Mutex(0)
    let count = Self.operationCount
    func repeating(_ name: String, _ body: @escaping () -> Int) -> Contender {
      Contender(name) {
        var sum: Int = 0
        for _ in 0..<count { sum &+= body() }
        return sum
      }
    }
    try measure([
      Job(
        "lock  uncontended, exclusive", itemCount: count,
        [
          repeating("LogStore") { ours.increment() },
          repeating("pthread_rwlock") { readerWriter.increment() },
          repeating("Mutex") {
            mutex.withLock { value in
              value += 1
              return value
            }
          },
        ]),
      Job(
        "lock  uncontended, shared", itemCount: count,
        [
          repeating("LogStore") { ours.read() },
          repeating("pthread_rwlock") { readerWriter.read() },
          repeating("Mutex") { mutex.withLock { $0 } },
        ]),
    ])
  }

  /// Runs each body on a thread of its own, and waits until all are done.
  static func onThreads(_ bodies: [@Sendable () -> Void]) {
    let group = DispatchGroup()
    for body in bodies {
      group.enter()
      Thread.detachNewThread {
        body()
        group.leave()
      }
    }
    group.wait()
  }

  func testBatchOfSixtyFour() throws {
    let (keys, payload) = (Self.keys(100), Array("12345".utf8))
    let logs = Logs(seed: 1)
    let batchCount: Int = Self.operationCount / 640
    var runCount: Int = 0
    let batches: Contender = Contender("LogStore") {
      runCount += 1
      for round in 0..<batchCount {
        logs.write { table in
          for index in 0..<64 {
            let key = keys[(round + index) % keys.count]
            let log = table.logIndex(creating: key.span.bytes)
            _ = table.append(payload.span.bytes, to: log)
          }
        }
      }
      return logs.statistics.recordCount
    }
    try measure(Job("lock  64 appends for each acquisition", itemCount: 64 * batchCount, [batches]))
    XCTAssertEqual(logs.statistics.recordCount, runCount * batchCount * 64)
  }
}
