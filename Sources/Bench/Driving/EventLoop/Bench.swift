import Libc
import Checking
import Cluster
import Platform

/// One run: starts the nodes, drives them, and hands back what happened.
///
/// One thread does everything but the spools' writing, so that the nodes have a core nearly to
/// themselves. A turn of its loop writes what waits, reads a block of each node, and deals with the
/// lines in it; every reply that ends an operation appends the next request. Requests of many clients
/// thus share one write(2), and replies one read(2). Only when nothing is there to read does the loop
/// sleep in poll(2).
package struct Bench: ~Copyable {
  /// How long Maelstrom rests before its final phase.
  ///
  /// Late replies come in this time, if they come; without requests that were given up there is nothing
  /// to rest for.
  private static let restNanoseconds: UInt64 = 10_000_000_000
  /// The shortest rest whose second half is checked for needless messages.
  private static let quietNanoseconds: UInt64 = 2_000_000_000
  /// How many messages a second each node may send when there is nothing new.
  ///
  /// Nodes that ask each other now and then what they lack send about one.
  private static let restlessRate = 2.0
  /// How long second replies, which follow the first at once, are waited for.
  private static let momentNanoseconds: UInt64 = 500_000_000
  /// How long the final phase begins polls, as Maelstrom clips it.
  package var finalPhaseNanoseconds: UInt64 = 10_000_000_000
  private let anchor = Anchor()
  let options: Options
  let program: String
  let seed: UInt64
  let clock = MonotonicClock()
  var nodes: PerNode<NodeUnderTest>
  package var load: Load
  var progress: Progress
  var sleeper = Sleeper()
  var patience = Patience()
  var nextTick: Instant = 0
  /// The faults to come, while the load runs.
  var schedule: FaultSchedule?
  var injectedFaults: [InjectedFault] = []
  /// Whether all nodes have answered `init`.
  var areNodesInitialized = false
  /// The latest fault from before that.
  var faultOfInitialization: ProtocolFault?
  /// How often the bench was asked to end before the load had ended.
  private var interruptCountOfLoad = 0
  private var isCutShort = false
  /// How the bench crashed, if it did.
  private var crash: String?
  private var final = FinalPhaseFigures()
  private var outcomes: [NodeOutcome] = []

  /// Starts the nodes of a run.
  /// - Throws: `BenchFailure` when one cannot be started, or the spools cannot be made.
  package init(
    _ options: Options, _ workload: AnyWorkload, program: String, seed: UInt64
  ) throws(BenchFailure) {
    // A node that ends while requests are written to it must not end the bench.
    signal(SIGPIPE, SIG_IGN)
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
    progress = Progress(isQuiet: options.isQuiet, isMute: options.haste != nil)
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

  /// Starts all nodes; if one cannot be started, those before it are ended.
  private static func startNodes(
    _ names: NodeNames, _ options: Options, program: String
  ) throws(BenchFailure) -> PerNode<NodeUnderTest> {
    let passOn: (@Sendable (String) -> Void)? =
      if options.standardError == .passedOn { { ErrorStream.pass($0) } } else { nil }
    if case .file(let path) = options.standardError {
      // They append to it; what stood there from the run before goes.
      let file = Paths.openFile(path, O_WRONLY | O_TRUNC)
      if file >= 0 { close(file) }
    }
    var nodes = PerNode<NodeUnderTest>(capacity: names.count)
    for name in names.all {
      do {
        let process = try NodeProcess(
          program: program, arguments: options.nodeArguments,
          standardError: options.standardError)
        nodes.append(NodeUnderTest(name: name, process, NodeLog(of: name, passingOn: passOn)))
      } catch {
        throw BenchFailure("\(name) cannot be started: \(ProgramFault.text(of: error, program))")
      }
    }
    return nodes
  }

  /// Drives the nodes through the whole run and ends them.
  /// - Throws: `BenchFailure` when one does not answer `init`.
  package mutating func run() throws(BenchFailure) {
    for node in 0..<nodes.count { guardGroup(nodes[node].process.processID, of: node) }
    defer { for node in 0..<load.nodes.count { guardGroup(0, of: node) } }
    try initialize()
    drive()
    rest()
    if !isOver { readEverything() }
    isCutShort = isInterruptedAgain
    setTime()
    load.giveUpAll()
    lookAfterNodes()
    endNodes()
    // A crash while it is judged then finds all lines in the files.
    load.requestSpool.settle()
    load.replySpool.settle()
    progress.finish()
  }

  private mutating func endNodes() {
    for node in 0..<nodes.count {
      let ending = nodes[node].end()
      outcomes.append(
        NodeOutcome(
          name: nodes[node].name, ending: ending, startCount: nodes[node].startCount,
          lastWords: nodes[node].isGone ? nodes[node].log.lastWords : []))
    }
  }

  /// Keeps the spools' files if the bench crashes and cannot judge the run.
  func keepLinesAfterCrash() {
    load.requestSpool.keepAfterCrash(as: "requests")
    load.replySpool.keepAfterCrash(as: "replies")
  }

  /// Finishes a run that crashed, so that its record can be judged.
  mutating func rescue(from signal: Int32) {
    crash = "it was ended by signal \(signal), \(SignalText.of(signal))"
    isCutShort = true
    load.requestSpool.settle()
    load.replySpool.settle()
    load.giveUpAll()
    outcomes.removeAll()
    for node in 0..<nodes.count {
      let ending = nodes[node].process.end()
      outcomes.append(NodeOutcome(name: nodes[node].name, ending: ending, lastWords: []))
    }
    progress.finish()
  }

  package var record: RunRecord {
    RunRecord(
      workload: load.workload, requests: load.requestSpool, replies: load.replySpool,
      messages: load.network.log)
  }

  package var result: RunResult {
    RunResult(
      options: options, workload: load.workload.facts, program: program, seed: seed,
      figures: load.figures,
      timeline: load.timeline.intervals, faults: load.faults, failures: load.failures,
      secondReading: load.secondReading,
      final: final, network: load.networkCounts, messageKinds: load.messageKinds.names,
      injectedFaults: injectedFaults, nodes: outcomes, isInterrupted: Interrupt.count > 0,
      isCutShort: isCutShort,
      crash: crash)
  }

  /// Whether nothing more can be heard from the nodes, or the run was interrupted again.
  ///
  /// A node that is gone or muted ends the run, unless it is to go on; without any node, there is no
  /// going on.
  var isOver: Bool {
    if load.isOver || isInterruptedAgain { return true }
    guard goneCount > 0 || load.isMuted else { return false }
    return !options.keepsGoing
      || (0..<nodes.count).allSatisfy { nodes[$0].isGone || load.mutedNodes[$0] }
  }

  /// Whether what a node says is listened to.
  func isHeard(_ node: Int) -> Bool {
    nodes[node].isRunning && !nodes[node].isGone && !load.mutedNodes[node]
  }

  /// Whether the run is to be judged as it is: the first interruption ends the load alone, and everything
  /// is read once more.
  private var isInterruptedAgain: Bool {
    load.phase != .main && Interrupt.count > interruptCountOfLoad
  }

  // MARK: Phases

  private mutating func initialize() throws(BenchFailure) {
    for node in 0..<nodes.count { load.requestInitialization(of: node) }
    try waitForAnswers(to: "init", nanoseconds: Load.initTimeoutNanoseconds)
    if load.requestSetup(), let request = load.workload.setup(load.nodes) {
      try waitForAnswers(
        to: "\(request.type)", nanoseconds: load.workload.facts.replyTimeoutNanoseconds)
    }
    areNodesInitialized = true
    // One that came with the last answer has not been told.
    if let faultOfInitialization { progress.report(faultOfInitialization) }
  }

  /// Waits until every node has answered a request without which there is no run.
  private mutating func waitForAnswers(
    to request: String, nanoseconds: UInt64
  ) throws(BenchFailure) {
    let deadline = clock.now() + nanoseconds
    while !load.areNodesInitialized, load.nodeOfFailedInitialization == nil, clock.now() < deadline,
      goneCount == 0, !load.isMuted, Interrupt.count == 0
    {
      turn(until: deadline)
    }
    guard load.areNodesInitialized else {
      throw failureToAnswer(request, withinSeconds: nanoseconds / 1_000_000_000)
    }
  }

  /// Why a node has not answered a request, with all that it has said instead.
  private mutating func failureToAnswer(
    _ request: String, withinSeconds seconds: UInt64
  ) -> BenchFailure {
    let waiting = (0..<nodes.count).filter { load.initializations[$0].standing != .done }
    // Blame a node that has failed rather than one that is still starting.
    let node =
      load.nodeOfFailedInitialization ?? waiting.first { !isHeard($0) } ?? waiting.first ?? 0
    let ended = nodes[node].process.endingIfAny().map { " (\($0.text))" } ?? ""
    var answer: String?
    if case .failed(let line) = load.initializations[node].standing { answer = line }
    if let fault = faultOfInitialization, fault.node == nodes[node].name, !nodes[node].isGone {
      answer = [fault.detail, fault.kind.rule, fault.line].filter { !$0.isEmpty }
        .joined(separator: "\n")
    }
    let manner =
      if let answer {
        "answered \(request) with what is no \(request)_ok for "
          + "c\(load.initializations[node].client): "
          + answer
      } else if Interrupt.count > 0 {
        "had not answered \(request) when the bench was interrupted"
      } else if nodes[node].isGone, ended.isEmpty {
        "closed its stdout before it answered \(request)"
      } else if nodes[node].isGone || !ended.isEmpty {
        "ended before it answered \(request)\(ended)"
          + (ProgramFault.textOfEnding(program).map { "; \($0)" } ?? "")
      } else if nodes[node].input.position == 0 {
        "did not answer \(request) within \(seconds) s, and wrote nothing on stdout; most "
          + "languages hold back what is printed to a pipe until it is much: flush stdout after "
          + "each line"
      } else {
        "did not answer \(request) within \(seconds) s"
      }
    endNodes()
    // Nothing is read after the line that ended the run, so that what stands there is not unfinished.
    var words = answer == nil ? unfinishedLineInWords(node) : ""
    let lines = nodes[node].log.lastWords
    if !lines.isEmpty { words += "; it said:\n" + lines.joined(separator: "\n") }
    return BenchFailure("\(nodes[node].name) \(manner)\(words)")
  }

  /// What a node has written without a newline after it; empty when it is nothing.
  private func unfinishedLineInWords(_ node: Int) -> String {
    let unfinished = nodes[node].input.unfinishedLine.bytes
    guard !unfinished.isEmpty else { return "" }
    return "; it wrote \(unfinished.byteCount) bytes on stdout and no newline, and is not heard "
      + "without one:\n\(PrintableText.of(unfinished, byteCountMax: 2000))"
  }

  /// The processor time that all nodes have used, in seconds; `nil` if that of one is not known.
  private var nodeProcessorSeconds: Double? {
    // It takes a look at each process of the machine.
    if options.haste != nil { return nil }
    var sum = 0.0
    for node in 0..<nodes.count {
      guard let seconds = nodes[node].processorSeconds else { return nil }
      sum += seconds
    }
    return sum
  }

  /// The load, from the first operation to the end of the last.
  private mutating func drive() {
    let nodeSeconds = nodeProcessorSeconds
    let benchSeconds = ProcessorClock.secondsOfThisThread ?? 0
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
    while load.outstandingCount > 0 || load.holding.isUnderWay, !isOver { turn() }
    load.endMainPhase()
    if load.workload.facts.finalSubject != nil { healNetwork() }
    if let nodeSeconds, let end = nodeProcessorSeconds {
      load.figures.nodeProcessorSeconds = max(end - nodeSeconds, 0)
    }
    load.figures.benchProcessorSeconds =
      (ProcessorClock.secondsOfThisThread ?? benchSeconds) - benchSeconds
  }

  /// Lets the nodes come together after faults, and waits for late replies as long as Maelstrom rests, and
  /// for second ones a moment.
  ///
  /// When they come to clients that have crashed since, the node is muted.
  private mutating func rest() {
    var nanoseconds: UInt64 = 0
    if load.faults.count(of: .unexpectedReply) > 0 { nanoseconds = Self.momentNanoseconds }
    if load.workload.facts.finalSubject != nil, let seconds = options.recoverySeconds {
      nanoseconds = .nanoseconds(inSeconds: seconds)
    } else if let purpose = purposeOfRest, interruptCountOfLoad == 0 {
      progress.note("waiting 10 s for \(purpose), as Maelstrom does")
      nanoseconds = Self.restNanoseconds
    }
    let start = clock.now()
    while clock.now() < start + nanoseconds / 2, !isOver { turn() }
    // By now everything new has come to everybody, or nearly.
    let counts = load.network.counts
    while clock.now() < start + nanoseconds, !isOver { turn() }
    if nanoseconds >= Self.quietNanoseconds { noteRestlessness(since: counts, nanoseconds / 2) }
  }

  /// Names the node that has said most to other nodes, if they have all said much.
  private mutating func noteRestlessness(since before: NetworkCounts, _ nanoseconds: UInt64) {
    let counts = (0..<nodes.count).map { node in
      (0..<nodes.count).reduce(0) { sum, other in
        let link = (Endpoint.node(node), Endpoint.node(other))
        let after = load.network.counts.link(from: link.0, to: link.1)?.sent ?? 0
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

  /// The reason to rest before the final phase; `nil` if there is no reason, or no such phase.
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
    // The time in which the bench reads what it has got is not the node's.
    let deadline = patience.now + finalPhaseNanoseconds
    while patience.now < deadline, !load.isFinalPhaseOver, !isOver { turn() }
    load.stopBeginning()
    while load.outstandingCount > 0, !isOver { turn() }
    final = FinalPhaseFigures(
      seconds: clock.now().seconds(since: start), subjectCount: load.workload.finalSubjectCount(),
      readerCount: load.finalReaderCount,
      finishedReaderCount: load.finishedReaderCount)
  }
}

/// What happened in a run, as the checker needs it.
package struct RunRecord {
  /// The workload, which has the history.
  package let workload: AnyWorkload
  package let requests: Spool
  package let replies: Spool
  /// What became of messages between nodes.
  package let messages: DeliveryLog
}
