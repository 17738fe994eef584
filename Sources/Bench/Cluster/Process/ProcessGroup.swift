import Libc
import Platform

/// Reads the state of a process group from Linux's /proc; proc(5).
///
/// Elsewhere a group seems to have no members. Only what its first process used is known then, once that has
/// ended.
///
/// A node may be a wrapper that starts the program which does the work: all of them are in the group
/// that the first one leads, and what is asked of the node is asked of all of them.
package enum ProcessGroup {
  /// The processes of a group, the leader included.
  ///
  /// It makes a system call for each process of the machine.
  package static func members(of group: pid_t) -> [pid_t] {
    numbers(in: "/proc").filter { getpgid($0) == group }
  }

  /// The processes or threads that have folders in a folder.
  private static func numbers(in folder: String) -> [pid_t] {
    (try? Paths.names(in: folder))?.compactMap { pid_t($0) } ?? []
  }

  /// The usage of a group's members other than its leader, and of the children that they have waited for.
  static func usageOfFollowers(in group: pid_t) -> NodeProcess.Usage {
    var usage = NodeProcess.Usage()
    for process in members(of: group) where process != group {
      let stat = Stat(of: process)
      usage = usage.adding(
        NodeProcess.Usage(
          userSeconds: stat?.userSeconds ?? 0, systemSeconds: stat?.systemSeconds ?? 0,
          peakMemoryByteCount: peakMemoryByteCount(of: process)))
    }
    return usage
  }

  /// Whether a thread of a member runs, or waits for a processor or a disk.
  package static func isWorking(_ group: pid_t) -> Bool {
    members(of: group).contains { process in
      numbers(in: "/proc/\(process)/task").contains { thread in
        let text = contents(of: "/proc/\(process)/task/\(thread)/stat") ?? ""
        let state = text.lastIndex(of: ")").flatMap { text[$0...].dropFirst(2).first }
        return state == "R" || state == "D"
      }
    }
  }

  /// The processor time of all members, in seconds; `nil` when nothing is known of any.
  package static func processorSeconds(of group: pid_t) -> Double? {
    let seconds = members(of: group).compactMap { process -> Double? in
      guard let own = System.processorSeconds(of: process) else { return nil }
      return own + (Stat(of: process)?.childSeconds ?? 0)
    }
    return seconds.isEmpty ? nil : seconds.reduce(0, +)
  }

  /// The peak of a process's resident memory in bytes (VmHWM); `nil` once it has ended.
  ///
  /// Not what wait4(2) says: that is not less than the memory of the process which started it, as
  /// a child shares it until it runs a program of its own.
  package static func peakMemoryByteCount(of process: pid_t) -> Int? {
    guard let text = contents(of: "/proc/\(process)/status") else { return nil }
    for line in text.split(separator: "\n") where line.hasPrefix("VmHWM:") {
      let words = line.split(whereSeparator: { $0 == " " || $0 == "\t" })
      return words.count > 1 ? Int(words[1]).map { $0 * 1024 } : nil
    }
    return nil
  }

  /// The fields of /proc/PID/stat that are wanted.
  private struct Stat {
    let userSeconds: Double
    let systemSeconds: Double
    /// What children had used that were waited for.
    let childSeconds: Double

    init?(of process: pid_t) {
      // The program's name, in parentheses, may hold spaces and parentheses itself.
      guard let text = contents(of: "/proc/\(process)/stat"),
        let end = text.lastIndex(of: ")")
      else { return nil }
      // From the third field of proc(5) on: state, parent, group, …
      let fields = text[text.index(after: end)...].split(separator: " ")
      guard fields.count > 14 else { return nil }
      let ticks = fields[11...14].map { Double($0) ?? 0 }
      let tick = 1 / Double(max(sysconf(Int32(_SC_CLK_TCK)), 1))
      userSeconds = (ticks[0] + ticks[2]) * tick
      systemSeconds = (ticks[1] + ticks[3]) * tick
      childSeconds = (ticks[2] + ticks[3]) * tick
    }
  }

  private static func contents(of path: String) -> String? {
    Paths.firstBytes(4096, of: path).map { String(decoding: $0, as: UTF8.self) }
  }
}
