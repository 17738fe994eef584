import Foundation
import LogStore
import Synchronization
import XCTest

/// Threads that poll and append through one `Logs`, beside the same calls under one mutex.
///
/// All threads run for the same fixed time, and each side's calls are counted separately. With a fixed amount
/// of work instead, a writer that waits until the readers are done would look fast.
final class ContentionBenchmarks: LogStoreBenchmark {
  private struct Load {
    let readerCount: Int
    let writerCount: Int
    let pollByteCount: Int
  }

  /// Calls per second.
  private struct Rates {
    let polls: Double
    let appends: Double
  }

  private static let seconds = isFull ? 0.5 : 0.005
  private static let payload = [UInt8](repeating: UInt8(ascii: "7"), count: 100)
  /// These records fill the largest poll.
  private static let initialRecordCount = 1_000

  func testPollsBesideAppends() {
    let loads = [
      Load(readerCount: 1, writerCount: 1, pollByteCount: 200),
      Load(readerCount: 1, writerCount: 4, pollByteCount: 200),
      Load(readerCount: 8, writerCount: 1, pollByteCount: 1 << 16),
      Load(readerCount: 4, writerCount: 4, pollByteCount: 1 << 16),
    ]
    var rounds: [[(ours: Rates, mutex: Rates)]] = loads.map { _ in [] }
    // The time that XCTest records is fixed by design. In a tiny run it would vary, which XCTest fails.
    measureMetrics([.wallClockTime], automaticallyStartMeasuring: true) {
      if !Self.isFull { stopMeasuring() }
      for (index, load) in loads.enumerated() {
        rounds[index].append((Self.run(load, under: nil), Self.run(load, under: NSLock())))
      }
    }
    for (load, rounds) in zip(loads, rounds) {
      let name =
        "contention  readers \(load.readerCount) of \(load.pollByteCount) bytes, "
        + "writers \(load.writerCount)"
      for (side, rate) in [("polls", \Rates.polls), ("appends", \Rates.appends)] {
        let ours = Self.median(rounds.map { $0.ours[keyPath: rate] })
        let mutex = Self.median(rounds.map { $0.mutex[keyPath: rate] })
        print("\(name)  \(side)/s  LogStore \(ours)  mutex \(mutex)")
      }
    }
  }

  /// Runs the threads, each call under `mutex` if there is one.
  private static func run(_ load: Load, under mutex: NSLock?) -> Rates {
    let logs = Logs(seed: 1)
    for _ in 0..<initialRecordCount { _ = logs.append(payload.span.bytes, to: key.span.bytes) }
    let isRunning = Atomic(false)
    let isOver = Atomic(false)
    let pollCount = Atomic(0)
    let appendCount = Atomic(0)
    let shortPollCount = Atomic(0)
    let repeating: @Sendable (() -> Void) -> Int = { call in
      while !isRunning.load(ordering: .relaxed) { sched_yield() }
      var count = 0
      while !isOver.load(ordering: .relaxed) {
        mutex?.lock()
        call()
        mutex?.unlock()
        count += 1
      }
      return count
    }
    let reader: @Sendable () -> Void = { [key] in
      var records: [UInt8] = []
      let count = repeating {
        records.removeAll(keepingCapacity: true)
        _ = logs.poll(key.span.bytes, from: 0, byteLimit: load.pollByteCount, into: &records)
        if records.count < load.pollByteCount / 2 { shortPollCount.add(1, ordering: .relaxed) }
      }
      pollCount.add(count, ordering: .relaxed)
    }
    let writer: @Sendable () -> Void = { [key, payload] in
      let count = repeating { _ = logs.append(payload.span.bytes, to: key.span.bytes) }
      appendCount.add(count, ordering: .relaxed)
    }
    let nanoseconds = Atomic(0)
    let timer: @Sendable () -> Void = {
      let sample = Sample(.wall) {
        isRunning.store(true, ordering: .relaxed)
        Thread.sleep(forTimeInterval: seconds)
        isOver.store(true, ordering: .relaxed)
        return 0
      }
      nanoseconds.store(sample.nanoseconds, ordering: .relaxed)
    }
    LockBenchmarks.onThreads(
      Array(repeating: reader, count: load.readerCount)
        + Array(repeating: writer, count: load.writerCount) + [timer])
    let (polls, appends) = (
      pollCount.load(ordering: .relaxed), appendCount.load(ordering: .relaxed)
    )
    XCTAssertEqual(shortPollCount.load(ordering: .relaxed), 0)
    XCTAssertEqual(logs.statistics.recordCount, initialRecordCount + appends)
    let elapsed = Double(nanoseconds.load(ordering: .relaxed)) / 1e9
    return Rates(polls: Double(polls) / elapsed, appends: Double(appends) / elapsed)
  }

  private static func median(_ rates: [Double]) -> Int {
    let sorted = rates.sorted()
    return Int((sorted[(sorted.count - 1) / 2] + sorted[sorted.count / 2]) / 2)
  }
}
