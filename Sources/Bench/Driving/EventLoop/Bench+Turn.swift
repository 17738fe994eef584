import MKCluster
import MKLibc
import MKPlatform

// One iteration, or turn, of the event loop, and the periodic checks between turns.

extension Bench {
  /// The interval at which timeouts, progress and the nodes' processes are checked.
  static let tickNanoseconds: UInt64 = 20_000_000
  /// The outbox size that triggers a write while a block is handled: about a third of the clients' requests.
  ///
  /// Writing early lets the bench and the node work in parallel; with one write per block they would
  /// alternate.
  private var flushByteCount: Int { min(40 * options.clientCount, 16 << 10) }
  /// How long a node that closed its stdin or stdout is given to exit.
  private static let exitNanoseconds: UInt64 = 1_000_000_000

  /// Runs one turn of the event loop.
  ///
  /// - Parameter deadline: the latest time until which the turn may sleep.
  mutating func turn(until deadline: Instant = .distantFuture) {
    // The timeline does not advance yet, because closing a second would delay the operations that are due.
    let start: Instant = clock.now()
    load.advance(to: start, timeoutTime: timeoutClock.now)
    load.beginDue()
    while let event = load.nextReplayEvent() {
      apply(event)
      load.beginDue()
    }
    load.router.deliverDue(at: load.now)
    for node in 0..<nodes.count { flush(node) }
    // Check this before reading, because a node may have written just before it went to sleep.
    let mayRelease = isHeldMessageDue
    let replyCount: Int = load.awaitedReplyCount
    var hasRead = false
    for node in 0..<nodes.count where isReadable(node) {
      // The result of the last sleep is older than `start`, so it cannot show that a pipe is still empty.
      let mustRead: Bool = mayRelease || load.awaitsInitialization(of: node)
      if nodes[node].mayHaveOutput || mustRead, fillInput(of: node) {
        hasRead = true
        handleLines(of: node)
        detectWritesWhilePaused(of: node)
      } else if !nodes[node].isGone {
        load.recordEmptyPipe(of: node, at: start)
        nodes[node].watermark.recordEmptyPipe(
          position: nodes[node].input.position, at: timeoutClock.now)
      }
      nodes[node].mayHaveOutput = true
    }
    if mayRelease { load.releaseHeld() }
    if hasRead || mayRelease {
      timeoutClock.endTurn(
        busy: clock.now().since(start), hadReplies: load.awaitedReplyCount > replyCount)
    } else if goneCount < nodes.count {
      waitForEvent(turnBeganAt: start, until: deadline)
    }
    if clock.now() >= nextTick { tick() }
  }

  /// Handles the lines that have been read from a node.
  private mutating func handleLines(of node: Int) {
    setTime()
    let flushByteCount = flushByteCount
    while !load.mutedNodes[node],
      let received = load.receiveLine(from: &nodes[node].input, of: node)
    {
      if let violation = received.violation { report(violation) }
      if load.router.outboxes[node].pendingCount >= flushByteCount { flush(node) }
    }
    nodes[node].watermark.recordRead(position: nodes[node].input.position, at: timeoutClock.now)
    if nodes[node].input.isLineTooLong { recordViolation(.endlessLine, of: node) }
    flush(node)
  }

  /// Advances the load's clock and timeline to the current time, and returns that time.
  @discardableResult
  mutating func setTime() -> Instant {
    let now = clock.now()
    load.advance(to: now, timeoutTime: timeoutClock.now)
    closeElapsedSeconds()
    return now
  }

  /// Advances the timeline to the load's clock; an operation that ends without this would count in an earlier second.
  mutating func closeElapsedSeconds() {
    if load.phase != .initial, load.advanceTimeline() { isProgressDue = true }
  }

  /// Reads once from a node's stdout; returns whether any bytes were read.
  private mutating func fillInput(of node: Int) -> Bool {
    do {
      switch try nodes[node].input.fill(from: nodes[node].process.output) {
      case .bytes:
        nodes[node].latestReadAt = clock.now()
        return true
      case .nothing:
        // The node's child processes were killed with it, so no more output can arrive.
        if nodes[node].process.hasEnded { handleEndOfOutput(of: node, "it exited") }
      case .endOfStream: handleEndOfOutput(of: node, "end of file")
      }
    } catch {
      handleEndOfOutput(of: node, error.description)
    }
    return false
  }

  /// Handles the lines that a node wrote before it ended.
  mutating func readRemainingOutput(of node: Int) {
    // A process that survived the kill may write forever. The remaining output cannot exceed a pipe's
    // capacity.
    let end: Int64 = nodes[node].input.position + Int64(Descriptor.pipeByteCountMax)
    while nodes[node].input.position < end,
      case .bytes? = try? nodes[node].input.fill(from: nodes[node].process.output)
    {
      handleLines(of: node)
    }
  }

  /// Writes as much of a node's outbox as its pipe accepts.
  private mutating func flush(_ node: Int) {
    guard load.router.outboxes[node].pendingCount > 0 else { return }
    guard nodes[node].isRunning else { return load.router.outboxes[node].removeAll() }
    guard !nodes[node].isGone, nodes[node].inputClosedAt == nil,
      load.router.outboxes[node].write(to: nodes[node].process.input)
    else {
      // Its last output is still in the pipe. The end of stdout or a later tick reports the failure.
      if nodes[node].inputClosedAt == nil { nodes[node].inputClosedAt = clock.now() }
      load.router.outboxes[node].removeAll()
      return
    }
  }

  // MARK: Sleep

  /// Sleeps until a node's pipe is ready, or an operation, a message or the next tick is due.
  private mutating func waitForEvent(turnBeganAt start: Instant, until deadline: Instant) {
    let now = clock.now()
    var until = min(nextTick, deadline)
    var precision = Sleeper.Precision.millisecond
    if let due = load.nextDueTime, due < until {
      until = due
      if let rate = options.ratePerSecond, rate > 0 {
        precision = .periodic(.nanoseconds(inSeconds: 1 / rate))
      }
    }
    if load.mayBegin, let due = schedule?.nextTime, due < until { until = due }
    if let due = load.router.network.nextDeadline, due < until {
      until = due
      precision = .periodic(due.since(now))
    }
    let requested = until.since(now)
    if requested > 0 { sleep(requested, precision) }
    let slept = clock.now().since(now)
    timeoutClock.endTurn(busy: now.since(start), slept: slept, requested: requested)
  }

  private mutating func sleep(_ nanoseconds: UInt64, _ precision: Sleeper.Precision) {
    for node in 0..<nodes.count {
      if isReadable(node) { sleeper.listen(to: nodes[node].process.output, for: POLLIN) }
      if load.router.outboxes[node].pendingCount > 0 {
        sleeper.listen(to: nodes[node].process.input, for: POLLOUT)
      }
      if nodes[node].logReadBudget > 0, let errors = nodes[node].process.errors {
        sleeper.listen(to: errors, for: POLLIN)
      }
    }
    sleeper.sleep(nanoseconds, precision)
    for node in 0..<nodes.count {
      nodes[node].mayHaveOutput = sleeper.isReady(nodes[node].process.output)
      if nodes[node].logReadBudget > 0, let errors = nodes[node].process.errors,
        sleeper.isReady(errors)
      {
        nodes[node].readLogChunk()
      }
    }
  }

  // MARK: The nodes

  private mutating func tick() {
    let now = setTime()
    nextTick = now + Self.tickNanoseconds
    recordNodeActivity()
    for node in 0..<nodes.count {
      let timeoutCount = load.figures.timeoutCount
      load.timeOutOverdueRequests(of: node, drainedAt: drainedAt(node))
      if load.figures.timeoutCount > timeoutCount {
        diagnoseTimeout(of: node, at: now)
        latestTimeoutAt = now
      }
    }
    if now.since(trafficIntervalStart) >= Self.trafficIntervalNanoseconds { detectFloods(at: now) }
    if let limit: PhaseLimit = phaseLimit,
      timeoutClock.elapsed.since(limit.start) > limit.nanoseconds
    {
      expiredPhase = limit
    }
    if load.phase == .final { load.resumeFinal() }
    reportProgressIfDue()
    checkProcesses()
    checkRestarts()
    if failFastChecker?.poll(load) == true { isStoppedEarly = true }
  }

  /// Shows the second that has just ended, if there is one, and samples the nodes' memory.
  ///
  /// This is separate from closing the second, so that its system calls do not delay replies that have been read.
  mutating func reportProgressIfDue() {
    guard isProgressDue else { return }
    isProgressDue = false
    progress.show(
      load.timeline, outstandingCount: load.clients.outstandingCount,
      errorCount: load.figures.errorCount)
    samplePeakMemory()
  }

  /// The time up to which all of a node's output has been handled, by the clock of `TimeoutClock`.
  func drainedAt(_ node: Int) -> Instant {
    // If a node floods its own pipe, the delay of its replies counts against it.
    isReadable(node) && !load.traffic[node].isFlooding
      ? nodes[node].watermark.time : timeoutClock.now
  }

  /// Reads the nodes' stderr, and checks whether each node has exited or closed its stdin.
  mutating func checkProcesses() {
    for node in 0..<nodes.count {
      nodes[node].resetLogBudget()
      guard nodes[node].isRunning else { continue }
      _ = nodes[node].process.endingIfAny()
      let now = clock.now()
      if let closedAt = nodes[node].inputClosedAt, !nodes[node].process.hasEnded, isReadable(node),
        now.since(closedAt) > Self.exitNanoseconds
      {
        recordViolation(.inputClosed, of: node)
      }
    }
  }

  mutating func samplePeakMemory() {
    for node in 0..<nodes.count { nodes[node].process.samplePeakMemory() }
  }

  /// The number of nodes that will produce no more output.
  var goneCount: Int { (0..<nodes.count).count { nodes[$0].isGone } }

  /// Handles the end of a node's stdout, which usually means that the node has exited.
  private mutating func handleEndOfOutput(of node: Int, _ reason: String) {
    nodes[node].isGone = true
    // A pipe closes shortly before its process can be waited for, and a node may write a lot to stderr before
    // it exits. Once one node has closed its stdout and kept running, the others are not waited for.
    let isFirst: Bool = load.violations.count(of: .outputClosed) == 0
    let deadline = clock.now() + (isFirst ? Self.exitNanoseconds : 0)
    var ending = nodes[node].process.endingIfAny()
    while ending == nil, clock.now() < deadline {
      usleep(2000)
      nodes[node].readLog()
      ending = nodes[node].process.endingIfAny()
    }
    if let ending {
      recordViolation(.exited, of: node, ending.text)
    } else {
      recordViolation(.outputClosed, of: node, reason)
    }
  }
}
