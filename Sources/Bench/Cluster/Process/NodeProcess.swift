import MKLibc
import MKPlatform
import Synchronization

/// A node under test: a child process with pipes on its standard streams.
///
/// The child leads its own process group, so Ctrl-C stops the bench's load but not the node, and the history
/// is still checked with the node alive. As in Maelstrom, the node is terminated by SIGKILL without warning.
/// A node may be a wrapper around the program that does the work, so signals and usage figures cover all
/// processes that it has started; see `ProcessTable`.
package struct NodeProcess: ~Copyable {
  package let processID: pid_t
  /// The non-blocking descriptor for the node's standard input.
  package let input: Int32
  /// The non-blocking descriptor for the node's standard output.
  package let output: Int32
  /// The non-blocking descriptor for the node's standard error; `nil` if that goes to a file or is closed.
  package private(set) var errors: Int32?

  /// The termination cause and resource usage of a node.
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

  /// The total resource usage of a node and the processes that it started.
  package struct Usage: Equatable, Sendable {
    package var userSeconds = 0.0
    package var systemSeconds = 0.0
    /// The peak resident memory of the largest process, in bytes; `nil` if the node exited before it could be
    /// measured.
    package var peakMemoryByteCount: Int?

    package init(
      userSeconds: Double = 0, systemSeconds: Double = 0, peakMemoryByteCount: Int? = nil
    ) {
      self.userSeconds = userSeconds
      self.systemSeconds = systemSeconds
      self.peakMemoryByteCount = peakMemoryByteCount
    }

    /// Returns the combined usage: the sum of the times and the larger of the peaks.
    package func adding(_ other: Usage) -> Usage {
      let peak = max(peakMemoryByteCount ?? 0, other.peakMemoryByteCount ?? 0)
      return Usage(
        userSeconds: userSeconds + other.userSeconds,
        systemSeconds: systemSeconds + other.systemSeconds,
        peakMemoryByteCount: peak > 0 ? peak : nil)
    }
  }

  private var ending: Ending?
  /// The highest peak memory observed while the node was running.
  private var peakMemoryByteCount = 0
  /// The bench's own peak memory when the child executed the node's program; see `wait`.
  private let parentPeakByteCount: Int
  /// The processes that the node is known to have started.
  private var members: Set<ProcessStatus.Identity> = []

  /// Held while a node is started.
  ///
  /// A pipe is marked close-on-exec only after it has been created, and no other thread may spawn a child in
  /// between.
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
    // Read this after the spawn, because the child shared the bench's memory until it called exec.
    parentPeakByteCount = System.peakMemoryByteCount
    processID = child.processID
    Watchdog.nodeStarted(group: processID)
    input = child.input.writeEnd
    output = child.output.readEnd
    errors = child.errors?.readEnd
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

  /// Closes the bench's end of the node's standard error after the end of the stream.
  package mutating func closeErrors() {
    if let errors { close(errors) }
    errors = nil
  }

  /// Returns how the node terminated, or `nil` if it is still running.
  ///
  /// If it has terminated, the processes that it started are killed.
  package mutating func endingIfAny() -> Ending? {
    if ending != nil { return ending }
    // Do not reap the child yet, so that its process group id cannot be reused.
    // SAFETY: `state` outlives the call, and `si_signo` is valid in every `siginfo_t`.
    var state = unsafe siginfo_t()
    let hasEnded =
      unsafe waitid(P_PID, id_t(processID), &state, WEXITED | WNOHANG | WNOWAIT) == 0
      && state.si_signo == SIGCHLD
    return hasEnded ? end() : nil
  }

  /// Kills the node and all processes that it has started, if necessary, and returns the cause and usage.
  @discardableResult
  package mutating func end(in table: @autoclosure () -> ProcessTable = ProcessTable()) -> Ending {
    if let ending { return ending }
    samplePeakMemory()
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

  /// Samples the peak memory of the running node.
  package mutating func samplePeakMemory() {
    let peak = ProcessStatus.peakMemoryByteCount(of: processID) ?? 0
    peakMemoryByteCount = max(peakMemoryByteCount, peak)
  }

  /// Whether the node is known to have ended; see `endingIfAny()`.
  package var hasEnded: Bool { ending != nil }

  /// Returns the processor time used so far by the node and all processes that it has started, in seconds, or
  /// `nil` if it is unavailable.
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
      // SAFETY: `status` and `usage` outlive the call.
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
      peakMemoryByteCount: max(peakMemoryByteCount, reported > parentPeakByteCount ? reported : 0))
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
