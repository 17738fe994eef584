import Foundation
import LogStore
import MKLibc
import Synchronization
import XCTest

/// The lock on the read path, uncontended and with readers beside an appender, and the two locks
/// that could replace it.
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

  func testReadersBesideAnAppender() throws {
    var jobs: [Job] = []
    let keys = Self.keys(100)
    let perThread = Self.isFull ? 200_000 : 200
    for readers in 0...4 {
      for appenders in 0...1 where readers + appenders > 0 {
        let threads: Contender = .sampling("LogStore") {
          let logs = Logs(seed: 1)
          let payload: [UInt8] = Array("12345".utf8)
          for key in keys {
            for _ in 0..<20 {
              _ = logs.append(payload.span.bytes, to: key.span.bytes)
            }
          }
          let polled = Atomic<Int>(0)
          let appender: @Sendable () -> Void = {
            for round in 0..<perThread {
              let key = keys[round % keys.count]
              _ = logs.append(payload.span.bytes, to: key.span.bytes)
            }
          }
          let reader: @Sendable () -> Void = {
            var output: [UInt8] = []
            var sum = 0
            for round in 0..<perThread {
              output.removeAll(keepingCapacity: true)
              let key = keys[round % keys.count]
              let totals = logs.poll(key.span.bytes, from: 10, byteLimit: 100, into: &output)
              sum += totals?.recordCount ?? 0
            }
            polled.add(sum, ordering: .relaxed)
          }
          let bodies =
            Array(repeating: reader, count: readers) + Array(repeating: appender, count: appenders)
          defer {
            XCTAssertEqual(logs.statistics.recordCount, 20 * keys.count + appenders * perThread)
          }
          return Sample(.wall) {
            Self.onThreads(bodies)
            return polled.load(ordering: .relaxed)
          }
        }
        jobs.append(
          Job(
            "lock  readers \(readers), appenders \(appenders)",
            itemCount: (readers + appenders) * perThread, [threads]))
      }
    }
    try measure(jobs)
  }

  func testBatchOfSixtyFour() throws {
    let (keys, payload) = (Self.keys(100), Array("12345".utf8))
    let logs = Logs(seed: 1)
    let batchCount: Int = Self.operationCount / 640
    let batches: Contender = Contender("LogStore") {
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
    XCTAssertEqual(logs.statistics.recordCount % 64, 0)
  }
}
