import FastJSON
import MKCluster
import MKLibc
import MKPlatform

/// A single run, which starts the nodes, drives the load and returns the results.
///
/// One thread does everything except write the spools and check the history, so that the nodes have a core almost to themselves.
/// Each turn of its loop writes the pending output, reads a block from each node, and handles the lines in
/// it; every reply that completes an operation appends the next request. Requests of many clients thus share
/// one write(2), and replies one read(2). The loop sleeps in poll(2) only when there is nothing to read.
package struct Bench: ~Copyable {
  /// How long the final phase may start new polls; Maelstrom has the same limit.
  package var finalPhaseNanoseconds: UInt64 = 10_000_000_000
  /// The wall-clock limit of every phase, if a test replaces the usual ones.
  var fixedPhaseNanoseconds: UInt64?
  private let passByAddress = PassByAddress()
  let options: Options
  let program: String
  let seed: UInt64
  let clock = MonotonicClock()
  var nodes: UniqueBuffer<NodeUnderTest>
  package var load: Load
  var progress: Progress
  /// Whether a second has ended since the last progress line.
  var isProgressDue: Bool = false
  var sleeper = Sleeper()
  var timeoutClock = TimeoutClock()
  var nextTick: Instant = 0
  /// The schedule of faults to inject while the load runs.
  var schedule: FaultSchedule?
  var injectedFaults: [InjectedFault] = []
  /// Whether all nodes have answered `init`.
  var areNodesInitialized = false
  /// The protocol violations during `init`, which have not been reported yet.
  var deferredViolations: [ProtocolViolation] = []
  /// The wall-clock limit of the current phase, unless the phase ends by the wall clock anyway.
  var phaseLimit: PhaseLimit?
  /// The limit that was reached, which ends the run.
  var expiredPhase: PhaseLimit?
  var trafficIntervalStart: Instant = 0
  var latestTimeoutAt: Instant?
  /// The number of interrupts received before the load ended.
  var interruptCountDuringLoad = 0
  /// Checks the history while the load runs; `nil` unless the run stops at a certain violation.
  var failFastChecker: FailFastChecker?
  var isStoppedEarly: Bool = false
  private var isCutShort = false
  /// How the bench crashed, if it did.
  private var crash: String?
  var final = FinalPhaseFigures()
  private var outcomes: [NodeOutcome] = []

  /// Starts the nodes of a run.
  ///
  /// - Parameter failsFast: whether the run stops as soon as a violation is certain; a replay never does.
  /// - Throws: `BenchFailure` if a node cannot be started or the spools cannot be created.
  package init(
    _ options: Options, _ workload: AnyWorkload, program: String, seed: UInt64,
    failsFast: Bool = false
  ) throws(BenchFailure) {
    // Writing to a node that has exited must not terminate the bench.
    signal(SIGPIPE, SIG_IGN)
    try Self.reserveDescriptors(nodeCount: options.nodeCount)
    let load = try Load(options, workload, seed: seed, requestSpool: Spool(), replySpool: Spool())
    let nodes = try Self.startNodes(load.nodes, options, program: program)
    self.init(options, program, seed, nodes, load)
    if failsFast, options.replay == nil { failFastChecker = FailFastChecker() }
  }

  private init(
    _ options: Options, _ program: String, _ seed: UInt64,
    _ nodes: consuming UniqueBuffer<NodeUnderTest>, _ load: consuming Load
  ) {
    self.options = options
    self.program = program
    self.seed = seed
    self.nodes = nodes
    self.load = load
    progress = Progress(isQuiet: options.isQuiet || options.trial != nil)
  }

  /// Drives the nodes through all phases, and stops them.
  ///
  /// - Parameter nextRecovery: called after each final phase. It may return a longer recovery time,
  ///   in seconds from the end of the load, after which another final phase supersedes that one.
  /// - Throws: `BenchFailure` if a node does not answer `init`.
  package mutating func run(
    nextRecovery: (RunResult, RunRecord) -> Double? = { _, _ in nil }
  ) throws(BenchFailure) {
    try initialize()
    runLoad()
    let loadEnd: Instant = clock.now()
    waitForRecovery()
    while !isOver {
      runFinalPhase(loadEnd: loadEnd)
      guard !isOver, let seconds: Double = nextRecovery(result, record) else { break }
      while clock.now() < loadEnd + .nanoseconds(inSeconds: seconds), !isOver { turn() }
    }
    // Without one of the nodes, even a complete final phase cannot show that a value is missing.
    isCutShort =
      isInterruptedAgain || expiredPhase != nil || isStoppedEarly || load.violations.hasLostNode
    detectFloods(at: setTime(), isEndOfRun: true)
    reportProgressIfDue()
    load.abandonAllOperations()
    checkProcesses()
    endNodes()
    // Flush the spools, so that their files are complete if the bench crashes during checking.
    load.router.requestSpool.flush()
    load.replySpool.flush()
    progress.finish()
  }

  mutating func endNodes() {
    let table: ProcessTable = ProcessTable()
    for node in 0..<nodes.count {
      let ending = nodes[node].end(in: table)
      outcomes.append(
        NodeOutcome(
          name: nodes[node].name, ending: ending, startCount: nodes[node].startCount,
          isGone: nodes[node].isGone,
          stderrTail: nodes[node].isGone || load.figures.timeoutCount > 0
            ? nodes[node].log.stderrTail : []))
    }
  }

  /// Preserves the spools' files if the bench crashes and cannot check the run.
  func preserveSpoolsOnCrash() {
    load.router.requestSpool.preserveOnCrash(as: "requests")
    load.replySpool.preserveOnCrash(as: "replies")
  }

  /// Finishes a run that crashed, so that its history can be checked.
  mutating func rescue(from signal: Int32) {
    crash = "it received signal \(signal), \(SignalText.of(signal))"
    isCutShort = true
    load.router.requestSpool.flush()
    load.replySpool.flush()
    load.abandonAllOperations()
    outcomes.removeAll()
    for node in 0..<nodes.count {
      let ending = nodes[node].process.end()
      outcomes.append(NodeOutcome(name: nodes[node].name, ending: ending, stderrTail: []))
    }
    progress.finish()
  }

  package var record: RunRecord {
    RunRecord(
      workload: load.workload, requests: load.router.requestSpool, replies: load.replySpool,
      messages: load.router.network.log)
  }

  package var result: RunResult {
    RunResult(
      options: options, workload: load.workload.description, program: program, seed: seed,
      figures: load.figures, timeline: load.timeline.intervals, violations: load.violations,
      failures: load.failures, requests: load.requests,
      loadRequests: load.loadRequests ?? load.requests, crossCheck: load.crossCheck, final: final,
      network: load.router.counts, messageKinds: load.router.messageKinds.names,
      injectedFaults: injectedFaults, nodes: outcomes, isInterrupted: Interrupt.count > 0,
      isCutShort: isCutShort, isStoppedEarly: isStoppedEarly, expiredPhase: expiredPhase,
      crash: crash)
  }

  /// Whether the run must end because of a lost node, a second interrupt, a time limit or a violation.
  ///
  /// A node that is gone or muted ends the run, unless `keepsGoing` is set and another node remains.
  var isOver: Bool {
    if load.isOver || isInterruptedAgain || expiredPhase != nil || isStoppedEarly { return true }
    guard goneCount > 0 || load.isMuted else { return false }
    return !options.keepsGoing
      || (0..<nodes.count).allSatisfy { nodes[$0].isGone || load.mutedNodes[$0] }
  }

  /// Whether the bench reads a node's output.
  func isReadable(_ node: Int) -> Bool {
    nodes[node].isRunning && !nodes[node].isGone && !load.mutedNodes[node]
  }

  /// Whether an interrupt has arrived since the load ended, so that the run must be checked at once.
  ///
  /// The first interrupt ends only the load; the final phase still runs.
  private var isInterruptedAgain: Bool {
    load.phase != .main && Interrupt.count > interruptCountDuringLoad
  }
}
