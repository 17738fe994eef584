import Foundation

/// A piece of work and the implementations that do it: one entry of the table.
struct Job {
  let name: String
  /// The number of items in the work, by which the table divides its time.
  let itemCount: Int
  /// The number of bytes that are read or written, if the table should give a throughput.
  let byteCount: Int?
  /// The checksum of the right result, if it is known in advance.
  ///
  /// A job with one contender needs this or an assertion of its own, because there is nothing to compare it with.
  let checksum: Int?
  /// This package's implementation, followed by those that are compared with it.
  let contenders: [Contender]

  init(
    _ name: String, itemCount: Int, byteCount: Int? = nil, checksum: Int? = nil,
    _ contenders: [Contender]
  ) {
    self.name = name
    self.itemCount = itemCount
    self.byteCount = byteCount
    self.checksum = checksum
    self.contenders = contenders
  }
}

/// One implementation of a job.
struct Contender {
  let name: String
  let run: () throws -> Sample

  /// Creates a contender that times only a part of its work, and so takes its own sample.
  static func sampling(_ name: String, _ run: @escaping () throws -> Sample) -> Contender {
    Contender(name: name, run: run)
  }
}

extension Contender {
  /// Creates a contender whose work is timed as a whole and returns a checksum.
  init(_ name: String, clock: Sample.Clock = .thread, _ work: @escaping () throws -> Int) {
    self.init(name: name) { try Sample(clock, work) }
  }
}

/// The time of one run, and a checksum of its result.
///
/// If the checksum does not depend on the result, the benchmark asserts that result outside the timed part.
struct Sample {
  let nanoseconds: Int
  let checksum: Int

  enum Clock {
    /// The CPU time of this thread, with its system calls. Other load does not count.
    case thread
    /// The elapsed time, for work that waits for the disk or runs on other threads.
    case wall

    fileprivate var nanoseconds: Int {
      var time: timespec = timespec()
      clock_gettime(self == .thread ? CLOCK_THREAD_CPUTIME_ID : CLOCK_MONOTONIC, &time)
      return time.tv_sec * 1_000_000_000 + time.tv_nsec
    }
  }

  /// Runs and times the work, which returns the checksum.
  init(_ clock: Clock = .thread, _ work: () throws -> Int) rethrows {
    let start: Int = clock.nanoseconds
    checksum = try work()
    nanoseconds = clock.nanoseconds - start
  }

  /// Runs the work for each index below `count`, and keeps the longest time.
  init(longestOf count: Int, _ work: (Int) -> Int) {
    var longest: Int = 0
    var sum: Int = 0
    for index in 0..<count {
      let sample: Sample = Sample { work(index) }
      longest = max(longest, sample.nanoseconds)
      sum &+= sample.checksum
    }
    nanoseconds = longest
    checksum = sum
  }
}
