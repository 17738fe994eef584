@testable import MKDriving

/// All runs share the spools, because creating them takes longer than a run.
nonisolated(unsafe) private let spools = try? (Spool(), Spool())

/// The bench's fast path, its slow path and Foundation agree on every reply, and every run gets a
/// verdict.
///
/// The first byte selects the workload, in the order of `stress --help`. Each following line holds
/// the members of a reply after `in_reply_to`. An empty line is a timeout, `!` kills the node, and
/// `.` ends the load.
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
