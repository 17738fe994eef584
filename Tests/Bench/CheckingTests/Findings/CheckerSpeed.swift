import Foundation

@testable import Checking

/// Measures the analysis of a long run, if `BENCH=full` asks for it.
struct CheckerSpeed {
  let isFull = ProcessInfo.processInfo.environment["BENCH"] == "full"
  /// How many operations the run has.
  let count: Int

  init(smallCount: Int) { count = isFull ? 1_000_000 : smallCount }

  /// Makes a history and judges it; in full, prints how long that took, and the memory.
  func measure(_ name: String, make: () -> some ExplainedHistory) -> Judgement {
    let before = Self.memory("VmRSS")
    let clock = ContinuousClock()
    let start = clock.now
    let history = make()
    let made = clock.now
    let memory = Self.memory("VmRSS")
    let judgement = history.judge(requests: nil, replies: nil, isCutShort: false)
    let end = clock.now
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
