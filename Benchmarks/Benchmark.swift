import Foundation
import XCTest

/// The base of all benchmarks: sizes, timing and the printed table.
///
/// A test passes its jobs to `measure`. XCTest runs ten rounds, and in each round every contender
/// does every job once, so other load on the machine affects all contenders alike. XCTest records
/// the time of the first contenders, which are this package's code. The table gives the median time
/// of each contender.
///
/// Sizes are tiny unless the environment has `BENCH=full`, so that .ci/run can try all suites.
/// Figures are meaningful only in release builds, which scripts/bench makes.
class Benchmark: XCTestCase {
  static let isFull: Bool = ProcessInfo.processInfo.environment["BENCH"] == "full"

  /// Returns all sizes in a full run, and those up to a hundred, or else the first, in a tiny one.
  static func sizes(_ all: Int...) -> [Int] {
    isFull ? all : all.filter { $0 <= max(100, all[0]) }
  }

  /// Times the jobs, checks that their contenders agree, and prints a line for each job.
  ///
  /// XCTest allows one call in each test.
  func measure(_ jobs: [Job]) throws {
    var samples: [[[Sample]]] = jobs.map { $0.contenders.map { _ in [] } }
    var failure: (any Error)?
    func run(_ isSelected: (Int) -> Bool) {
      for (jobIndex, job) in jobs.enumerated() {
        for (index, contender) in job.contenders.enumerated() where isSelected(index) {
          do { samples[jobIndex][index].append(try contender.run()) } catch { failure = error }
          Self.mergeFreedBlocks()
        }
      }
    }
    // XCTest fails a test whose recorded times vary, so a tiny run does its work unrecorded.
    let recordedCount: Int = Self.isFull ? 1 : 0
    measureMetrics([.wallClockTime], automaticallyStartMeasuring: true) {
      run { $0 < recordedCount }
      stopMeasuring()
      run { $0 >= recordedCount }
    }
    if let failure { throw failure }
    for (job, samples) in zip(jobs, samples) { report(job, samples) }
  }

  func measure(_ job: Job) throws { try measure([job]) }

  /// Keeps the next contender from paying for the small blocks that the last one has freed.
  ///
  /// The C library merges them at the next large allocation, which can take tens of milliseconds.
  @_optimize(none)
  private static func mergeFreedBlocks() { free(malloc(1 << 14)) }

  /// Returns the heap's free memory to the system, if the C library can, so that later work does not reuse it.
  static func trimHeap() {
    guard let trim: UnsafeMutableRawPointer = dlsym(nil, "malloc_trim") else { return }
    _ = unsafeBitCast(trim, to: (@convention(c) (Int) -> Int32).self)(0)
  }

  /// Prints a job's line from the samples of each contender, with two spaces between columns.
  ///
  /// scripts/bench turns the line into a heading and a row for each contender.
  private func report(_ job: Job, _ samples: [[Sample]]) {
    let ours: [Sample] = samples[0]
    let expected: [Int] = ours.map { job.checksum ?? $0.checksum }
    var columns: [String] = [job.name, "items \(job.itemCount)"]
    if let byteCount = job.byteCount {
      columns.append("\(Self.format(Double(byteCount) * 1_000 / Self.median(ours))) MB/s")
    }
    for (index, theirs) in samples.enumerated() {
      let name: String = job.contenders[index].name
      XCTAssertEqual(theirs.map(\.checksum), expected, "\(job.name): \(name)")
      columns.append("\(name) \(Self.format(Self.median(theirs) / Double(job.itemCount))) ns")
      guard index > 0 else { continue }
      let ratios: [String] = zip(ours, theirs)
        .map { Double($1.nanoseconds) / Double(max(1, $0.nanoseconds)) }.sorted().map(Self.format)
      let ratio: String = Self.format(Self.median(theirs) / Self.median(ours))
      columns.append("ratio \(ratio) (\(ratios[0]) to \(ratios[ratios.count - 1]))")
    }
    columns.append("checksum \(ours[0].checksum)")
    print(columns.joined(separator: "  "))
  }

  private static func median(_ samples: [Sample]) -> Double {
    let times: [Int] = samples.map(\.nanoseconds).sorted()
    return Double(times[(times.count - 1) / 2] + times[times.count / 2]) / 2
  }

  private static func format(_ value: Double) -> String {
    String(format: value < 10 ? "%.2f" : "%.1f", value)
  }
}
