import Libc
import Synchronization
import Platform

/// A node under test: a child process with pipes on its standard streams.
///
/// The child leads a process group of its own, so that Ctrl-C ends the bench's load and not the
/// node: what happened is still judged, with the node alive. It is ended as Maelstrom ends nodes,
/// by SIGKILL and without warning. A node may be a wrapper around the program that does the work, so signals
/// and usage figures cover all processes that it has started; see `ProcessTable`.
package struct NodeProcess: ~Copyable {
  package let processID: pid_t
  /// Where requests are written; does not block.
  package let input: Int32
  /// Where replies are read; does not block.
  package let output: Int32
  /// Where the node's standard error is read, unless it goes to a file; does not block.
  package private(set) var errors: Int32?

  /// How a node ended, with what it used.
  package struct Ending: Equatable, Sendable {
    package enum Cause: Equatable, Sendable {
      case exit(status: Int32)
      case signal(Int32)
    }

    package let cause: Cause
    package let usage: Usage

    package init(cause: Cause, usage: Usage) {
      self.cause = cause
      self.usage = usage
    }
  }

  /// What a node and the processes that it started used over their lives.
  package struct Usage: Equatable, Sendable {
    package var userSeconds = 0.0
    package var systemSeconds = 0.0
    /// The peak of resident memory of the largest of its processes, in bytes; `nil` when it ended
    /// before it could be looked up.
    package var peakMemoryByteCount: Int?

    package init(
      userSeconds: Double = 0, systemSeconds: Double = 0, peakMemoryByteCount: Int? = nil
    ) {
      self.userSeconds = userSeconds
      self.systemSeconds = systemSeconds
      self.peakMemoryByteCount = peakMemoryByteCount
    }

    /// The sums of the times, and the greater of the peaks.
    package func adding(_ other: Usage) -> Usage {
      let peak = max(peakMemoryByteCount ?? 0, other.peakMemoryByteCount ?? 0)
      return Usage(
        userSeconds: userSeconds + other.userSeconds,
        systemSeconds: systemSeconds + other.systemSeconds,
        peakMemoryByteCount: peak > 0 ? peak : nil)
    }
  }

  private var ending: Ending?
  /// The greatest peak of memory that was seen while the node lived.
  private var peakMemoryByteCount = 0
  /// The bench's own peak when the node began to run its own program; see `wait`.
  private let peakOfParent: Int
  /// The processes that the node is known to have started.
  private var members: Set<ProcessStatus.Identity> = []

  /// Held while a node is started.
  ///
  /// A pipe's ends are marked as not to be inherited only after they have been made, and a second
  /// thread must not start a child in between.
  private static let starting = Mutex(())

  /// Starts a program.
  ///
  /// - Throws: `SystemError` naming the call that failed; `posix_spawn` when there is no such
  ///   program or it cannot be run.
  package init(
    program: String, arguments: [String], standardError: NodeStandardError
  ) throws(SystemError) {
    let child = try Self.starting.withLock { (_) throws(SystemError) in
      try ChildProcess(program, arguments, standardError)
    }
    // Now that the child runs its own program: it has shared what the bench took until then.
    peakOfParent = System.peakMemoryByteCount
    processID = child.processID
    Watchdog.nodeStarted(group: processID)
    input = child.requests.writeEnd
    output = child.replies.readEnd
    errors = child.complaints?.readEnd
    for descriptor in [input, output, errors] {
      guard let descriptor else { continue }
      _ = fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) | O_NONBLOCK)
    }
  }

  deinit {
    if ending == nil {
      send(SIGKILL, to: processes(in: ProcessTable()))
      Watchdog.nodeEnded(group: processID)
      _ = waitpid(processID, nil, 0)
    }
    for descriptor in [input, output, errors] {
      if let descriptor { close(descriptor) }
    }
  }

  /// Closes the bench's end of the node's standard error, which has ended.
  package mutating func closeErrors() {
    if let errors { close(errors) }
    errors = nil
  }

  /// How the node ended; `nil` while it runs.
  ///
  /// If it has ended, the processes that it started are killed.
  package mutating func endingIfAny() -> Ending? {
    if ending != nil { return ending }
    // Not waited for yet, so that no other process can get the number of its group.
    // SAFETY: `state` lives through the call, and what waitid stores has the number of a signal.
    var state = unsafe siginfo_t()
    let hasEnded =
      unsafe waitid(P_PID, id_t(processID), &state, WEXITED | WNOHANG | WNOWAIT) == 0
      && state.si_signo == SIGCHLD
    return hasEnded ? end() : nil
  }

  /// Ends the node and whatever it has started, if it has not ended, and says what they used.
  @discardableResult
  package mutating func end(in table: @autoclosure () -> ProcessTable = ProcessTable()) -> Ending {
    if let ending { return ending }
    notePeakMemory()
    let family: [ProcessStatus] = processes(in: table())
    var others: Usage = Usage()
    for process in family where process.id != processID {
      others = others.adding(
        Usage(
          userSeconds: process.userSeconds, systemSeconds: process.systemSeconds,
          peakMemoryByteCount: ProcessStatus.peakMemoryByteCount(of: process.id)))
    }
    send(SIGKILL, to: family)
    Watchdog.nodeEnded(group: processID)
    let result: Ending = wait(others)
    ending = result
    return result
  }

  /// Stops the node and all processes that it has started, until `resume`.
  package func pause(in table: ProcessTable = ProcessTable()) {
    send(SIGSTOP, to: processes(in: table))
  }

  /// Continues a node that was paused.
  package func resume(in table: ProcessTable = ProcessTable()) {
    send(SIGCONT, to: processes(in: table))
  }

  /// Remembers the processes that the node has started, so that they are found even if their parent exits.
  package mutating func trackProcesses(in table: ProcessTable) {
    for process in processes(in: table) where process.id != processID {
      guard members.insert(process.identity).inserted else { continue }
      Watchdog.track(process.identity)
    }
  }

  private func processes(in table: ProcessTable) -> [ProcessStatus] {
    ending == nil ? table.family(of: [processID], including: members) : []
  }

  private func send(_ signal: Int32, to family: [ProcessStatus]) {
    guard ending == nil else { return }
    kill(-processID, signal)
    for process in family where process.group != processID { process.send(signal) }
  }

  /// Looks how much memory the node has used so far, while it lives.
  package mutating func notePeakMemory() {
    let peak = ProcessStatus.peakMemoryByteCount(of: processID) ?? 0
    peakMemoryByteCount = max(peakMemoryByteCount, peak)
  }

  /// Whether the node is known to have ended; see `endingIfAny()`.
  package var hasEnded: Bool { ending != nil }

  /// The processor time that the node and whatever it has started have used so far, in seconds;
  /// `nil` if that cannot be known.
  package func processorSeconds(in table: ProcessTable) -> Double? {
    if let usage = ending?.usage { return usage.userSeconds + usage.systemSeconds }
    let seconds: [Double] = processes(in: table).compactMap(\.processorSeconds)
    return seconds.isEmpty ? nil : seconds.reduce(0, +)
  }

  /// The longest time that one of the node's threads has spent waiting for a processor, in seconds.
  package func runQueueSeconds(in table: ProcessTable) -> Double {
    processes(in: table).map(\.runQueueSeconds).max() ?? 0
  }

  /// Whether one of the node's threads is running, or is waiting for a processor or a disk.
  package func isWorking(in table: ProcessTable) -> Bool {
    processes(in: table).contains(where: \.isWorking)
  }

  private func wait(_ others: Usage) -> Ending {
    var status: Int32 = 0
    var usage = rusage()
    var result: pid_t
    repeat {
      // SAFETY: both live through the call.
      result = unsafe wait4(processID, &status, 0, &usage)
    } while result < 0 && errno == EINTR
    guard result == processID else {
      return Ending(cause: .signal(SIGKILL), usage: Usage())
    }
    // A child shares the bench's memory until it runs its own program, so wait4(2) reports at least the
    // bench's peak of that time. Only a higher figure is the node's.
    let reported = System.byteCount(ofPeak: usage.ru_maxrss)
    let own = Usage(
      userSeconds: usage.ru_utime.seconds, systemSeconds: usage.ru_stime.seconds,
      peakMemoryByteCount: max(peakMemoryByteCount, reported > peakOfParent ? reported : 0))
    // The macros WIFEXITED, WEXITSTATUS and WTERMSIG are not imported: the low seven bits are the
    // signal, the next eight the status.
    let signal = status & 0x7F
    return Ending(
      cause: signal == 0 ? .exit(status: status >> 8 & 0xFF) : .signal(signal),
      usage: own.adding(others))
  }
}

extension timeval {
  fileprivate var seconds: Double { Double(tv_sec) + Double(tv_usec) / 1e6 }
}
