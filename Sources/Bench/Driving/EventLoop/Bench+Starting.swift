import FastJSON
import MKCluster
import MKExplaining
import MKLibc
import MKPlatform

// Starting the nodes' processes, and waiting for their replies to `init`.

extension Bench {
  /// The pipes of a node's three standard streams.
  private static let descriptorCountPerNode: Int = 3
  /// The bench's own files, and the child's ends of the pipes while a node is started.
  private static let descriptorCountOfBench: Int = 32
  /// No further node is started if the machine has less memory available than this.
  private static let availableByteCountMin: Int = 64 << 20
  /// Clusters larger than this take long enough to start that a progress line is shown.
  private static let quickNodeCountMax: Int = 100
  /// How long the nodes of a cluster are observed after `init`, to catch messages that follow `init_ok`.
  private static let observationNanoseconds: UInt64 = 20_000_000

  // MARK: Processes

  /// Raises the limit on open files for a cluster of this size, or refuses the size.
  static func reserveDescriptors(nodeCount: Int) throws(BenchFailure) {
    let count: Int = nodeCount * descriptorCountPerNode + descriptorCountOfBench
    let limit: Int = OpenDescriptors.raiseLimit(to: count)
    guard limit < count else { return }
    throw BenchFailure(
      "--node-count \(nodeCount) needs \(Quantity.grouped(count)) open files, and the limit "
        + "(ulimit -n) is \(Quantity.grouped(limit))")
  }

  /// Starts all nodes; if one cannot be started, those already running are killed.
  static func startNodes(
    _ names: NodeNames, _ options: Options, program: String
  ) throws(BenchFailure) -> UniqueBuffer<NodeUnderTest> {
    let forward: (@Sendable (String) -> Void)? =
      if options.standardError == .forwarded { { ErrorStream.forward($0) } } else { nil }
    if case .file(let path) = options.standardError {
      // The nodes append to the file, so the previous run's content is removed here.
      let file: Int32 = Paths.openFile(path, O_WRONLY | O_TRUNC)
      if file >= 0 { close(file) }
    }
    var progress: Progress = Progress(isQuiet: options.isQuiet)
    defer { progress.finish() }
    var nodes: UniqueBuffer<NodeUnderTest> = UniqueBuffer(capacity: names.count)
    for name in names.all {
      if names.count > quickNodeCountMax, nodes.count % quickNodeCountMax == 0 {
        progress.showStatus("starting nodes: \(nodes.count) of \(Quantity.grouped(names.count))")
      }
      do throws(BenchFailure) {
        let process: NodeProcess = try startProcess(options, program: program)
        nodes.append(NodeUnderTest(name: name, process, NodeLog(of: name, forwardingTo: forward)))
      } catch {
        let table: ProcessTable = ProcessTable()
        for node in 0..<nodes.count { nodes[node].process.end(in: table) }
        throw BenchFailure("\(name) cannot be started: \(error)")
      }
    }
    return nodes
  }

  private static func startProcess(
    _ options: Options, program: String
  ) throws(BenchFailure) -> NodeProcess {
    if options.nodeCount > quickNodeCountMax, Interrupt.count > 0 {
      throw BenchFailure("the bench was interrupted")
    }
    if let available: Int = OutOfMemory.availableByteCount, available < availableByteCountMin {
      throw BenchFailure("the machine has only \(Quantity.size(available)) of memory left")
    }
    do {
      return try NodeProcess(
        program: program, arguments: options.nodeArguments, standardError: options.standardError)
    } catch {
      throw BenchFailure(ProgramError.text(of: error, program))
    }
  }

  // MARK: init

  /// Sends `init`, and the workload's setup request if it has one, and waits for the answers.
  mutating func initialize() throws(BenchFailure) {
    setTime()
    for node in 0..<nodes.count { load.requestInitialization(of: node) }
    try waitForReplies(to: "init", nanoseconds: Load.initTimeoutNanoseconds)
    if nodes.count > 1, options.trial == nil {
      let deadline: Instant = clock.now() + Self.observationNanoseconds
      while clock.now() < deadline, !isOver { turn(until: deadline) }
    }
    if !isOver, load.requestSetup(), let request: SetupRequest = load.workload.setup(load.nodes) {
      try waitForReplies(
        to: "\(request.type)", nanoseconds: load.workload.description.replyTimeoutNanoseconds)
    }
    areNodesInitialized = true
    for violation in deferredViolations { report(violation) }
  }

  /// Waits until every node has answered a request that the run depends on.
  ///
  /// A node that fails after its answer does not prevent the run. The verdict reports it.
  private mutating func waitForReplies(
    to request: String, nanoseconds: UInt64
  ) throws(BenchFailure) {
    let deadline: Instant = clock.now() + nanoseconds
    let lost: [Int] = (0..<nodes.count).filter { !isReadable($0) }
    while true {
      let waiting: [Int] = (0..<nodes.count).filter { node in
        load.initializations[node].standing != .done && !lost.contains(node)
          && !hasAnsweredInitTwice(node)
      }
      let failed: Int? = load.nodeOfFailedInitialization ?? waiting.first { !isReadable($0) }
      if failed == nil, waiting.isEmpty || isOver && Interrupt.count == 0 { return }
      if failed != nil || clock.now() >= deadline || Interrupt.count > 0 {
        throw failure(
          of: failed ?? waiting[0], toAnswer: request, withinSeconds: nanoseconds / 1_000_000_000)
      }
      turn(until: deadline)
    }
  }

  private func hasAnsweredInitTwice(_ node: Int) -> Bool {
    load.mutedNodes[node] && latestViolation(of: node)?.kind == .secondInitOK
  }

  /// The node's latest protocol violation that may have prevented its answer from being read.
  private func latestViolation(of node: Int) -> ProtocolViolation? {
    deferredViolations.last {
      $0.node == nodes[node].name && $0.kind != .earlyMessage && !$0.kind.isAdvisory
    }
  }

  /// Stops the nodes, and explains why one has not answered a request.
  private mutating func failure(
    of node: Int, toAnswer request: String, withinSeconds seconds: UInt64
  ) -> BenchFailure {
    let reason: StartupError = startupError(of: node)
    endNodes()
    return BenchFailure(
      reason.text(
        node: nodes[node].name, program: program, request: request, seconds: seconds,
        unterminatedLine: nodes[node].input.unfinishedLine.bytes.copy,
        flood: deferredViolations.first { $0.kind == .flood },
        stderrTail: nodes[node].log.stderrTail))
  }

  private mutating func startupError(of node: Int) -> StartupError {
    let ending: NodeProcess.Ending? = nodes[node].process.endingIfAny()
    let client: Int = load.initializations[node].client
    if let violation: ProtocolViolation = latestViolation(of: node), !nodes[node].isGone {
      let lines: [String] = [violation.detail, violation.kind.rule, violation.line]
      return .wrongReply(client: client, lines.filter { !$0.isEmpty }.joined(separator: "\n"))
    }
    if case .failed(let reply) = load.initializations[node].standing {
      return .wrongReply(client: client, reply)
    }
    if Interrupt.count > 0 { return .interrupted }
    if let ending { return .exited(ending) }
    if nodes[node].isGone { return .closedOutput }
    guard isStarved(node) else { return .timedOut(hasWritten: nodes[node].input.position > 0) }
    return .starved(
      answeredCount: load.initializations.count { $0.standing == .done }, nodeCount: nodes.count)
  }

  /// Whether a node is runnable but starved of processor time.
  private func isStarved(_ node: Int) -> Bool {
    let table: ProcessTable = ProcessTable()
    guard nodes[node].process.isWorking(in: table) else { return false }
    let workingCount: Int = (0..<nodes.count).count { nodes[$0].process.isWorking(in: table) }
    let halfTimeoutSeconds: Double = Double(Load.initTimeoutNanoseconds) / 2e9
    return workingCount > 2 * System.availableProcessorCount
      || nodes[node].process.runQueueSeconds(in: table) > halfTimeoutSeconds
  }
}
