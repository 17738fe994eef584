import Foundation

@testable import MKChecking
@testable import MKExplaining

/// Measures the analysis of a long run, if `BENCH=full` asks for it.
///
/// The run has a million operations, or as many as `OPERATIONS` says.
struct CheckerSpeed {
  let isFull = ProcessInfo.processInfo.environment["BENCH"] == "full"
  /// How many operations the run has.
  let count: Int

  init(smallCount: Int) {
    let asked = ProcessInfo.processInfo.environment["OPERATIONS"].flatMap { Int($0) }
    count = isFull ? asked ?? 1_000_000 : smallCount
  }

  /// The processor time of this thread, which other work on the machine does not inflate.
  private static var processorTime: Duration {
    var time = timespec()
    // SAFETY: the call stores one `timespec`, which lives through it.
    unsafe clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
    return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
  }

  /// Makes a history and judges it; in full, prints how long that took, and the memory.
  func measure(_ name: String, make: () -> some ExplainedHistory) -> Judgement {
    let before = Self.memory("VmRSS")
    let start = Self.processorTime
    let history = make()
    let made = Self.processorTime
    let memory = Self.memory("VmRSS")
    let judgement = history.judge(requests: nil, replies: nil, isCutShort: false)
    let end = Self.processorTime
    guard isFull else { return judgement }
    let operations = Double(count)
    print(
      """
      \(name): made in \(made - start), analysed in \(end - made), \
      \(judgement.anomalies.map { "\($0.kind.rawValue) \($0.count)" })
        history \(Double(memory - before) / operations) bytes an operation, at its peak with the \
      analysis \(Double(Self.memory("VmHWM") - before) / operations)
      """)
    return judgement
  }

  /// A figure of this process in bytes, as Linux counts it.
  private static func memory(_ name: String) -> Int {
    let status = (try? String(contentsOfFile: "/proc/self/status", encoding: .utf8)) ?? ""
    let line = status.split(separator: "\n").first { $0.hasPrefix(name + ":") }
    return line?.split(separator: " ").dropFirst().first.flatMap { Int($0) }.map { $0 << 10 } ?? 0
  }
}
