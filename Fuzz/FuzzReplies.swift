@testable import MKDriving

/// Both serve all runs: to make them takes longer than a run.
nonisolated(unsafe) private let spools = try? (Spool(), Spool())

/// What the nodes of a run answer is read in one way, whether its form is matched or scanned, and by
/// Foundation; and whatever it is, the run is judged.
///
/// The input is a letter for the workload, in the order of `stress --help`, and a line for each reply: its
/// members after `in_reply_to`. An empty line is a client that gives up, `!` a node that is ended, and `.`
/// the end of the load.
enum FuzzReplies: FuzzTarget {
  static func check(_ input: RawSpan) -> String? {
    let bytes = input.withUnsafeBytes { Array($0) }
    guard let letter = bytes.first, let spools else { return nil }
    let workloads = WorkloadName.allCases
    var lines = bytes.dropFirst().split(separator: 0x0A, omittingEmptySubsequences: false)[...]
    return AnsweredRun(workloads[Int(letter &- 0x61) % workloads.count], recordedIn: spools) { _ in
      guard let line = lines.popFirst() else { return nil }
      switch line {
      case []: return .silence
      case [UInt8(ascii: "!")]: return .crash
      case [UInt8(ascii: ".")]: return .end
      default: return .members(Array(line))
      }
    }.complaint()
  }
}
