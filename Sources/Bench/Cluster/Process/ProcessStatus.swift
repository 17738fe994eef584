import MKLibc
import MKPlatform

/// The state of one process, read from Linux's /proc; see proc(5).
package struct ProcessStatus: Sendable {
  /// Identifies a process even after its id has been reused.
  package struct Identity: Hashable, Sendable {
    let id: pid_t
    /// Clock ticks between boot and the start of the process.
    let startTime: Int
  }

  private static let secondsPerTick: Double = 1 / Double(max(sysconf(Int32(_SC_CLK_TCK)), 1))

  package let identity: Identity
  let parent: pid_t
  let group: pid_t
  /// Processor time, including that of the children that the process has waited for.
  let userSeconds: Double
  let systemSeconds: Double
  /// The children's share of the user and system time.
  private let childSeconds: Double

  package var id: pid_t { identity.id }

  /// Reads the state of a process; returns `nil` if it does not exist or the system has no /proc.
  init?(of process: pid_t) {
    guard let fields: [Substring] = Self.statFields(at: "/proc/\(process)/stat"), fields.count > 19
    else { return nil }
    func number(_ index: Int) -> Int { Int(fields[index]) ?? 0 }
    identity = Identity(id: process, startTime: number(19))
    parent = pid_t(clamping: number(1))
    group = pid_t(clamping: number(2))
    userSeconds = Double(number(11) + number(13)) * Self.secondsPerTick
    systemSeconds = Double(number(12) + number(14)) * Self.secondsPerTick
    childSeconds = Double(number(13) + number(14)) * Self.secondsPerTick
  }

  /// The sum of user and system time, more precise than a clock tick; `nil` if it is not known.
  var processorSeconds: Double? { System.processorSeconds(of: id).map { $0 + childSeconds } }

  /// Whether a thread of the process is running, or is waiting for a processor or a disk.
  var isWorking: Bool {
    threadFolders.contains { folder in
      let state: Substring? = Self.statFields(at: folder + "/stat")?.first
      return state == "R" || state == "D"
    }
  }

  /// The longest time that one thread of the process has spent waiting for a processor, in seconds.
  var runQueueSeconds: Double {
    threadFolders.compactMap(Self.runQueueSeconds(ofThreadIn:)).max() ?? 0
  }

  /// The time that the calling thread has spent waiting for a processor, in seconds.
  package static var runQueueSecondsOfThisThread: Double {
    runQueueSeconds(ofThreadIn: "/proc/thread-self") ?? 0
  }

  /// The peak resident memory of a process in bytes; `nil` once the process has exited.
  ///
  /// The figure of wait4(2) is no substitute. It is at least the memory of the parent, which a child shares
  /// until it executes its own program.
  package static func peakMemoryByteCount(of process: pid_t) -> Int? {
    ProcFile.byteCount("VmHWM:", in: "/proc/\(process)/status")
  }

  /// The ids of the processes or threads that are listed in a folder of /proc.
  static func ids(in folder: String) -> [pid_t] {
    (try? Paths.names(in: folder))?.compactMap { pid_t($0) } ?? []
  }

  private var threadFolders: [String] {
    Self.ids(in: "/proc/\(id)/task").map { "/proc/\(id)/task/\($0)" }
  }

  private static func runQueueSeconds(ofThreadIn folder: String) -> Double? {
    guard let bytes: ArraySlice<UInt8> = Paths.firstBytes(128, of: folder + "/schedstat") else {
      return nil
    }
    let fields: [Substring] = String(decoding: bytes, as: UTF8.self).split(separator: " ")
    return fields.count > 1 ? Double(fields[1]).map { $0 / 1e9 } : nil
  }

  /// The fields of a `stat` file from the third, the state, to the start time.
  private static func statFields(at path: String) -> [Substring]? {
    // The second field is the program's name, which may itself contain spaces and parentheses.
    guard let bytes: ArraySlice<UInt8> = Paths.firstBytes(1024, of: path),
      let nameEnd: Int = bytes.lastIndex(of: UInt8(ascii: ")"))
    else { return nil }
    return String(decoding: bytes[(nameEnd + 1)...], as: UTF8.self).utf8
      .split(separator: UInt8(ascii: " "), maxSplits: 20).map(Substring.init)
  }
}
