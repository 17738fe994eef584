import MKLibc
import MKPlatform
import Synchronization

/// Ensures that no node outlives the bench, however the bench ends.
///
/// A process that gets SIGKILL cannot clean up. So the bench starts a second process, the watchdog, and
/// reports its nodes to it through a pipe, one line for each event:
///
///     start GROUP            a node was started as the leader of this process group
///     end GROUP              that node was killed
///     process ID START_TIME  a node has started this process
///
/// The pipe closes when the bench ends. The watchdog then kills the nodes that are left, and exits.
package enum Watchdog {
  /// The only argument with which the bench's program runs as the watchdog.
  package static let argument: String = "--internal-watchdog"

  /// The watchdog's process id and the write end of its pipe.
  ///
  /// The lock keeps lines from interleaving.
  private static let running: Mutex<(id: pid_t, pipe: Int32)?> = Mutex(nil)

  // MARK: In the bench

  /// Starts the watchdog, unless it is running.
  ///
  /// - Precondition: this program calls `watch()` if it is started with `argument`.
  package static func start() throws(SystemError) {
    try running.withLock { (running) throws(SystemError) in
      guard running == nil else { return }
      adoptOrphans()
      // Under this path the watchdog has a name of its own, so that `killall -9 stress` spares it.
      let link: String = "/proc/self/exe"
      let program: String = Paths.allow(link, X_OK) ? link : System.programPath ?? link
      let child: ChildProcess = try ChildProcess(program, [argument], .file("/dev/null"))
      close(child.output.readEnd)
      running = (child.processID, child.input.writeEnd)
    }
  }

  /// Kills every remaining descendant of the bench, including the watchdog.
  ///
  /// Call it last.
  package static func stop() {
    guard let watchdog: pid_t = running.withLock({ $0?.id }) else { return }
    kill(watchdog, SIGKILL)
    _ = waitpid(watchdog, nil, 0)
    let table: ProcessTable = ProcessTable()
    for process in table.family(of: children(in: table).map(\.id)) { process.send(SIGKILL) }
  }

  /// Reports the bench's children, which include the processes that have detached themselves from a node.
  package static func trackChildren(in table: ProcessTable) {
    guard running.withLock({ $0 != nil }) else { return }
    for process in children(in: table) { track(process.identity) }
  }

  /// The bench's children other than the watchdog: nodes, and processes that it has adopted.
  private static func children(in table: ProcessTable) -> [ProcessStatus] {
    let watchdog: pid_t? = running.withLock { $0?.id }
    // A shell that execs the bench passes its children on to it, such as the `tee` of a process substitution.
    // They do not belong to a node.
    return table.children(of: getpid()).filter { process in
      process.id != watchdog && process.group != getpgrp() && !inherited.contains(process.identity)
    }
  }

  /// The descendants that this process had before it started any node.
  private static let inherited: Set<ProcessStatus.Identity> = {
    let table: ProcessTable = ProcessTable()
    return Set(table.family(of: table.children(of: getpid()).map(\.id)).map(\.identity))
  }()

  static func nodeStarted(group: pid_t) { send("start \(group)") }
  static func nodeEnded(group: pid_t) { send("end \(group)") }
  /// Registers a child that is not a node, so that the watchdog also kills it and its descendants.
  package static func track(_ child: pid_t) {
    if let process: ProcessStatus = ProcessStatus(of: child) { track(process.identity) }
  }

  static func track(_ process: ProcessStatus.Identity) {
    send("process \(process.id) \(process.startTime)")
  }

  private static func send(_ line: String) {
    let bytes: [UInt8] = Array((line + "\n").utf8)
    running.withLock { running in
      // A write this short is atomic. If the watchdog is gone, the bench still ends its nodes itself.
      guard let pipe: Int32 = running?.pipe else { return }
      _ = try? Descriptor.writeSome(bytes.bytes, to: pipe)
    }
  }

  /// Makes this process the parent of descendants whose own parent exits, so that `stop` finds daemons.
  private static func adoptOrphans() {
    _ = inherited
    #if os(Linux)
      typealias Control = @convention(c) (Int32, UInt, UInt, UInt, UInt) -> Int32
      let setChildSubreaper: Int32 = 36  // PR_SET_CHILD_SUBREAPER of prctl(2).
      // SAFETY: Swift does not import prctl, which is variadic. It takes an option and four words, and
      // Linux passes variadic words like fixed ones.
      guard let symbol: UnsafeMutableRawPointer = unsafe dlsym(nil, "prctl") else { return }
      _ = unsafe unsafeBitCast(symbol, to: Control.self)(setChildSubreaper, 1, 0, 0, 0)
    #endif
  }

  // MARK: In the watchdog

  /// Reads the bench's reports from standard input until it closes, then kills the nodes that are left.
  package static func watch() {
    var groups: Set<pid_t> = []
    var processes: Set<ProcessStatus.Identity> = []
    while let line: String = readLine() {
      let words: [Substring] = line.split(separator: " ")
      // kill(2) gives the groups 0 and 1 another meaning.
      guard words.count > 1, let id: pid_t = pid_t(words[1]), id > 1 else { continue }
      switch words[0] {
      case "start": groups.insert(id)
      case "end": groups.remove(id)
      default:
        guard let startTime: Int = words.last.flatMap({ Int($0) }) else { continue }
        processes.insert(ProcessStatus.Identity(id: id, startTime: startTime))
      }
    }
    let family: [ProcessStatus] = ProcessTable().family(of: groups, including: processes)
    for group in groups { kill(-group, SIGKILL) }
    for process in family { process.send(SIGKILL) }
  }
}
