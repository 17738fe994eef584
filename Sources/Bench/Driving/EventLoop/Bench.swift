import Explaining
import Libc
import Checking
import Cluster
import Platform

/// A single run, which starts the nodes, drives the load and returns the results.
///
/// One thread does everything except write the spools, so that the nodes have a core almost to themselves.
/// Each turn of its loop writes the pending output, reads a block from each node, and handles the lines in
/// it; every reply that completes an operation appends the next request. Requests of many clients thus share
/// one write(2), and replies one read(2). The loop sleeps in poll(2) only when there is nothing to read.
package struct Bench: ~Copyable {
  /// How long Maelstrom waits for recovery before its final phase.
  ///
  /// Late replies arrive in this period, if at all. The bench waits only if `purposeOfRest` gives a reason.
  private static let restNanoseconds: UInt64 = 10_000_000_000
  /// The shortest recovery period whose second half is checked for needless messages.
  private static let quietNanoseconds: UInt64 = 2_000_000_000
  /// How many messages per second each node may send when there are no new updates.
  ///
  /// Nodes that run periodic anti-entropy send about one.
  private static let restlessRate = 2.0
  /// How long to wait for duplicate replies, which follow the first reply at once.
  private static let momentNanoseconds: UInt64 = 500_000_000
  /// How long the final phase may start new polls; Maelstrom has the same limit.
  package var finalPhaseNanoseconds: UInt64 = 10_000_000_000
  /// How much longer than expected a phase may last by the wall clock.
  private static let phaseMarginNanoseconds: UInt64 = 20_000_000_000
  /// An upper bound on the wall-clock limit of any phase, for tests.
  var phaseNanosecondsMax: UInt64 = .max
  private let passByAddress = PassByAddress()
  let options: Options
  let program: String
  let seed: UInt64
  let clock = MonotonicClock()
  var nodes: PerNode<NodeUnderTest>
  package var load: Load
  var progress: Progress
  var sleeper = Sleeper()
  var patience = TimeoutClock()
  var nextTick: Instant = 0
  /// The schedule of faults to inject while the load runs.
  var schedule: FaultSchedule?
  var injectedFaults: [InjectedFault] = []
  /// Whether all nodes have answered `init`.
  var areNodesInitialized = false
  /// The protocol violations during `init`, which have not been reported yet.
  var faultsOfInitialization: [ProtocolViolation] = []
  /// The wall-clock limit of the current phase, unless the phase ends by the wall clock anyway.
  private(set) var phaseLimit: PhaseLimit?
  /// The limit that was reached, which ends the run.
  var expiredPhase: PhaseLimit?
  var trafficIntervalStart: Instant = 0
  var latestTimeoutAt: Instant?
  /// The number of interrupts received before the load ended.
  private var interruptCountOfLoad = 0
  private var isCutShort = false
  /// How the bench crashed, if it did.
  private var crash: String?
  private var final = FinalPhaseFigures()
  private var outcomes: [NodeOutcome] = []

  /// Starts the nodes of a run.
  /// - Throws: `BenchFailure` if a node cannot be started or the spools cannot be created.
  package init(
    _ options: Options, _ workload: AnyWorkload, program: String, seed: UInt64
  ) throws(BenchFailure) {
    // Writing to a node that has exited must not terminate the bench.
    signal(SIGPIPE, SIG_IGN)
    try Self.reserveDescriptors(nodeCount: options.nodeCount)
    let load = try Self.makeLoad(options, workload, seed: seed)
    let nodes = try Self.startNodes(load.nodes, options, program: program)
    self.init(options, program, seed, nodes, load)
  }

  private init(
    _ options: Options, _ program: String, _ seed: UInt64,
    _ nodes: consuming PerNode<NodeUnderTest>,
    _ load: consuming Load
  ) {
    self.options = options
    self.program = program
    self.seed = seed
    self.nodes = nodes
    self.load = load
    progress = Progress(isQuiet: options.isQuiet, isMute: options.trial != nil)
  }

  private static func makeLoad(
    _ options: Options, _ workload: AnyWorkload, seed: UInt64
  ) throws(BenchFailure) -> Load {
    do {
      return try Load(options, workload, seed: seed, requestSpool: Spool(), replySpool: Spool())
    } catch {
      throw BenchFailure("the temporary files cannot be made: \(error)")
    }
  }

  /// Drives the nodes through the whole run and stops them.
  /// - Throws: `BenchFailure` if a node does not answer `init`.
  package mutating func run() throws(BenchFailure) {
    try initialize()
    drive()
    rest()
    if !isOver { readEverything() }
    isCutShort = isInterruptedAgain || expiredPhase != nil
    detectFloods(at: setTime(), isEndOfRun: true)
    load.abandonAllOperations()
    lookAfterNodes()
    endNodes()
    // Flush the spools, so that their files are complete if the bench crashes during checking.
    load.router.requestSpool.settle()
    load.replySpool.settle()
    progress.finish()
  }

  mutating func endNodes() {
    let table: ProcessTable = ProcessTable()
    for node in 0..<nodes.count {
      let ending = nodes[node].end(in: table)
      outcomes.append(
        NodeOutcome(
          name: nodes[node].name, ending: ending, startCount: nodes[node].startCount,
          stderrTail: nodes[node].isGone ? nodes[node].log.stderrTail : []))
    }
  }

  /// Preserves the spools' files if the bench crashes and cannot check the run.
  func keepLinesAfterCrash() {
    load.router.requestSpool.keepAfterCrash(as: "requests")
    load.replySpool.keepAfterCrash(as: "replies")
  }

  /// Finishes a run that crashed, so that its history can be checked.
  mutating func rescue(from signal: Int32) {
    crash = "it was ended by signal \(signal), \(SignalText.of(signal))"
    isCutShort = true
    load.router.requestSpool.settle()
    load.replySpool.settle()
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
      options: options, workload: load.workload.facts, program: program, seed: seed,
      figures: load.figures,
      timeline: load.timeline.intervals, faults: load.violations, failures: load.failures,
      secondReading: load.secondReading,
      final: final, network: load.router.counts, messageKinds: load.router.messageKinds.names,
      injectedFaults: injectedFaults, nodes: outcomes, isInterrupted: Interrupt.count > 0,
      isCutShort: isCutShort, expiredPhase: expiredPhase,
      crash: crash)
  }

  /// Whether the run must end because of a lost node, a further interrupt or a phase's time limit.
  ///
  /// A node that is gone or muted ends the run, unless `keepsGoing` is set and another node remains.
  var isOver: Bool {
    if load.isOver || isInterruptedAgain || expiredPhase != nil { return true }
    guard goneCount > 0 || load.isMuted else { return false }
    return !options.keepsGoing
      || (0..<nodes.count).allSatisfy { nodes[$0].isGone || load.mutedNodes[$0] }
  }

  /// Whether the bench reads a node's output.
  func isHeard(_ node: Int) -> Bool {
    nodes[node].isRunning && !nodes[node].isGone && !load.mutedNodes[node]
  }

  /// Whether an interrupt has arrived since the load ended, so that the run must be checked at once.
  ///
  /// The first interrupt ends only the load; the final phase still runs.
  private var isInterruptedAgain: Bool {
    load.phase != .main && Interrupt.count > interruptCountOfLoad
  }

  // MARK: Phases

  /// The processor use of the nodes and of the bench so far.
  private struct ProcessorUse {
    /// The sum over all nodes; `nil` if the time of one is not known.
    var nodeSeconds: Double?
    var benchSeconds: Double
    /// How long the bench, and then each node, has waited for a processor.
    var runQueueSeconds: [Double]
  }

  /// Measures processor use; returns `nil` in shrinking trials, which do not need the figures.
  private mutating func measureProcessorUse() -> ProcessorUse? {
    guard options.trial == nil else { return nil }
    let table: ProcessTable = trackProcesses()
    let seconds: [Double] = (0..<nodes.count).compactMap { nodes[$0].processorSeconds(in: table) }
    return ProcessorUse(
      nodeSeconds: seconds.count == nodes.count ? seconds.reduce(0, +) : nil,
      benchSeconds: ProcessorClock.secondsOfThisThread ?? 0,
      runQueueSeconds: [ProcessStatus.runQueueSecondsOfThisThread]
        + (0..<nodes.count).map { nodes[$0].process.runQueueSeconds(in: table) })
  }

  /// Finds the processes that the nodes have started, and returns the process table that it read.
  @discardableResult
  mutating func trackProcesses() -> ProcessTable {
    let table: ProcessTable = ProcessTable()
    for node in 0..<nodes.count { nodes[node].process.trackProcesses(in: table) }
    Watchdog.trackChildren(in: table)
    return table
  }

  /// Bounds the phase that begins now by the wall clock.
  ///
  /// A phase normally ends by the clock of `TimeoutClock`, which stands still while the bench handles replies.
  /// The limit adds time for a last operation with two requests, and a margin for a slow machine.
  private mutating func limitPhase(_ name: String, expectedNanoseconds: UInt64 = 0) {
    let nanoseconds: UInt64 = expectedNanoseconds + 2 * load.workload.facts.replyTimeoutNanoseconds
    phaseLimit = PhaseLimit(
      name: name, nanoseconds: min(nanoseconds + Self.phaseMarginNanoseconds, phaseNanosecondsMax),
      start: patience.elapsed)
  }

  /// Runs the load, from the first invocation to the last completion.
  private mutating func drive() {
    let before: ProcessorUse? = measureProcessorUse()
    notePeakMemory()
    setTime()
    load.beginMainPhase(at: clock.now())
    beginFaults()
    while load.mayBegin, Interrupt.count == 0, !isOver {
      turn()
      injectDueFaults()
    }
    interruptCountOfLoad = Interrupt.count
    if interruptCountOfLoad > 0 {
      progress.note("interrupted: everything is read once more; again to have it judged at once")
    }
    load.stopBeginning()
    endFaultsOfNodes()
    limitPhase("Waiting for the last replies of the load")
    while load.clients.outstandingCount > 0 || load.router.holding.isUnderWay, !isOver { turn() }
    phaseLimit = nil
    load.endMainPhase()
    if load.workload.facts.finalSubject != nil { healNetwork() }
    guard let before, let after: ProcessorUse = measureProcessorUse() else { return }
    if let start: Double = before.nodeSeconds, let end: Double = after.nodeSeconds {
      load.figures.nodeProcessorSeconds = max(end - start, 0)
    }
    load.figures.benchProcessorSeconds = after.benchSeconds - before.benchSeconds
    load.figures.runQueueSeconds =
      zip(after.runQueueSeconds, before.runQueueSeconds).map { $0 - $1 }.max() ?? 0
  }

  /// Waits for the nodes to recover from faults and for late replies, as Maelstrom does.
  ///
  /// Duplicate replies are awaited only briefly. A reply to a client that has since crashed mutes its node.
  private mutating func rest() {
    var nanoseconds: UInt64 = 0
    if load.violations.count(of: .unexpectedReply) + load.violations.count(of: .lateReply) > 0 {
      nanoseconds = Self.momentNanoseconds
    }
    if load.workload.facts.finalSubject != nil, let seconds = options.recoverySeconds {
      nanoseconds = .nanoseconds(inSeconds: seconds)
    } else if let purpose = purposeOfRest, interruptCountOfLoad == 0, !isOver {
      progress.note("waiting 10 s for \(purpose), as Maelstrom does")
      nanoseconds = Self.restNanoseconds
    }
    let start = clock.now()
    while clock.now() < start + nanoseconds / 2, !isOver { turn() }
    // By now, nearly all updates should have reached all nodes.
    let counts = load.router.network.counts
    while clock.now() < start + nanoseconds, !isOver { turn() }
    if nanoseconds >= Self.quietNanoseconds { noteRestlessness(since: counts, nanoseconds / 2) }
  }

  /// Reports the node that sent the most messages to its peers, if the cluster exceeds `restlessRate`.
  private mutating func noteRestlessness(since before: NetworkCounts, _ nanoseconds: UInt64) {
    let counts = (0..<nodes.count).map { node in
      (0..<nodes.count).reduce(0) { sum, other in
        let link = (Endpoint.node(node), Endpoint.node(other))
        let after = load.router.network.counts.link(from: link.0, to: link.1)?.sent ?? 0
        return sum + after - (before.link(from: link.0, to: link.1)?.sent ?? 0)
      }
    }
    let seconds = Double(nanoseconds) / 1e9
    let count = counts.reduce(0, +)
    guard Double(count) > Self.restlessRate * seconds * Double(nodes.count) else { return }
    let most = counts.indices.max { counts[$0] < counts[$1] } ?? 0
    note(
      .restless, of: most,
      "\(Quantity.grouped(count)) messages between nodes in the "
        + "\(Quantity.fixed(seconds, digits: 1)) s before the final phase, "
        + "\(Quantity.grouped(counts[most])) of them by this node")
  }

  /// The reason to wait before the final phase; `nil` if there is no reason, or no such phase.
  private var purposeOfRest: String? {
    if load.workload.facts.finalSubject == nil { return nil }
    if !injectedFaults.isEmpty { return "the nodes to recover" }
    if load.workload.facts.readsOnceInTheEnd, nodes.count > 1 {
      return "the nodes to tell each other everything"
    }
    return load.figures.timeoutCount > 0 ? "replies that are late" : nil
  }

  private mutating func readEverything() {
    setTime()
    load.beginFinalPhase()
    let start = clock.now()
    // The time that the bench spends handling replies does not count against the node.
    let deadline = patience.now + finalPhaseNanoseconds
    // The longer the load was, the more there is to read.
    limitPhase(
      "The final phase",
      expectedNanoseconds: finalPhaseNanoseconds + .nanoseconds(inSeconds: 2 * load.figures.seconds)
    )
    while patience.now < deadline, !load.isFinalPhaseOver, !isOver { turn() }
    load.stopBeginning()
    while load.clients.outstandingCount > 0, !isOver { turn() }
    final = FinalPhaseFigures(
      seconds: clock.now().seconds(since: start), subjectCount: load.workload.finalSubjectCount(),
      readerCount: load.finalReaderCount,
      finishedReaderCount: load.finishedReaderCount)
  }
}

/// The record of a run that the checker needs.
package struct RunRecord {
  /// The workload, which holds the history.
  package let workload: AnyWorkload
  package let requests: Spool
  package let replies: Spool
  /// The delivery log of messages between nodes.
  package let messages: DeliveryLog
}
