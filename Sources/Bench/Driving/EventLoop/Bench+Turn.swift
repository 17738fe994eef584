import Libc
import Cluster
import Platform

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
  private static let endingNanoseconds: UInt64 = 1_000_000_000
  /// How long a line may stay unfinished before its missing newline is reported.
  private static let silenceNanoseconds: UInt64 = 1_000_000_000

  /// Runs one turn of the event loop.
  ///
  /// - Parameter deadline: the latest time until which the turn may sleep.
  mutating func turn(until deadline: Instant = .distantFuture) {
    let start = setTime()
    load.beginDue()
    while let event = load.nextReplayEvent() {
      apply(event)
      load.beginDue()
    }
    load.router.deliverDue(at: load.now)
    flushAll()
    // Check this before reading, because a node may have written just before it went to sleep.
    let mayRelease = isHeldMessageDue
    let replyCount: Int = load.awaitedReplyCount
    var hasRead = false
    for node in 0..<nodes.count where isHeard(node) {
      if nodes[node].mayHaveOutput || mayRelease, fillInput(of: node) {
        hasRead = true
        takeLines(of: node)
        checkPause(of: node)
      } else if !nodes[node].isGone {
        nodes[node].drain.noteEmptyPipe(position: nodes[node].input.position, at: patience.now)
      }
      nodes[node].mayHaveOutput = true
    }
    if mayRelease { load.releaseHeld() }
    if hasRead || mayRelease {
      patience.endTurn(
        busy: clock.now().since(start), hadReplies: load.awaitedReplyCount > replyCount)
    } else if goneCount < nodes.count {
      waitForSomething(turnBeganAt: start, until: deadline)
    }
    if clock.now() >= nextTick { tick() }
  }

  /// Handles the lines that have been read from a node.
  private mutating func takeLines(of node: Int) {
    setTime()
    let flushByteCount = flushByteCount
    while !load.mutedNodes[node], let taken = load.receiveLine(from: &nodes[node].input, of: node) {
      if let fault = taken.violation { tell(fault) }
      if load.router.outboxes[node].pendingCount >= flushByteCount { flush(node) }
    }
    nodes[node].drain.noteRead(position: nodes[node].input.position, at: patience.now)
    if nodes[node].input.isLineTooLong { note(.endlessLine, of: node) }
    flush(node)
  }

  /// Advances the load's clock to the current time, and returns that time.
  @discardableResult
  mutating func setTime() -> Instant {
    let now = clock.now()
    load.advance(to: now, timeoutTime: patience.now)
    return now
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
        if nodes[node].process.hasEnded { outputHasEnded(of: node, "it ended") }
      case .endOfStream: outputHasEnded(of: node, "its stdout ended")
      }
    } catch {
      outputHasEnded(of: node, error.description)
    }
    return false
  }

  /// Handles the lines that a node wrote before it ended.
  mutating func readRest(of node: Int) {
    // A process that survived the kill may write forever. The remaining output cannot exceed a pipe's
    // capacity.
    let end: Int64 = nodes[node].input.position + Int64(Descriptor.pipeByteCountMax)
    while nodes[node].input.position < end,
      case .bytes? = try? nodes[node].input.fill(from: nodes[node].process.output)
    {
      takeLines(of: node)
    }
  }

  private mutating func flushAll() {
    for node in 0..<nodes.count { flush(node) }
  }

  /// Writes as much of a node's outbox as its pipe takes.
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
  private mutating func waitForSomething(turnBeganAt start: Instant, until deadline: Instant) {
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
    let asked = until.since(now)
    if asked > 0 { sleep(asked, precision) }
    let slept = clock.now().since(now)
    patience.endTurn(busy: now.since(start), slept: slept, asked: asked)
  }

  private mutating func sleep(_ nanoseconds: UInt64, _ precision: Sleeper.Precision) {
    for node in 0..<nodes.count {
      if isHeard(node) { sleeper.listen(to: nodes[node].process.output, for: POLLIN) }
      if load.router.outboxes[node].pendingCount > 0 {
        sleeper.listen(to: nodes[node].process.input, for: POLLOUT)
      }
      if nodes[node].logPieceCount > 0, let errors = nodes[node].process.errors {
        sleeper.listen(to: errors, for: POLLIN)
      }
    }
    sleeper.sleep(nanoseconds, precision)
    for node in 0..<nodes.count {
      nodes[node].mayHaveOutput = sleeper.isReady(nodes[node].process.output)
      if nodes[node].logPieceCount > 0, let errors = nodes[node].process.errors,
        sleeper.isReady(errors)
      {
        nodes[node].readLogPiece()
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
        noteMissingNewline(of: node, now)
        noteSilence(of: node)
        latestTimeoutAt = now
      }
    }
    if now.since(trafficIntervalStart) >= Self.trafficIntervalNanoseconds { detectFloods(at: now) }
    if let limit: PhaseLimit = phaseLimit, patience.elapsed.since(limit.start) > limit.nanoseconds {
      expiredPhase = limit
    }
    if load.phase == .final { load.resumeFinal() }
    if load.phase != .initial, load.advanceTimeline() {
      progress.show(load.snapshot)
      notePeakMemory()
    }
    lookAfterNodes()
    lookAfterRestarts()
  }

  /// The time up to which all of a node's output has been handled, by the clock of `TimeoutClock`.
  func drainedAt(_ node: Int) -> Instant {
    // If a node floods its own pipe, the delay of its replies counts against it.
    isHeard(node) && !load.traffic[node].isFlooding ? nodes[node].drain.time : patience.now
  }

  /// Reads the nodes' stderr, and checks whether each node has exited or closed its stdin.
  mutating func lookAfterNodes() {
    for node in 0..<nodes.count {
      nodes[node].beginLogPieces()
      guard nodes[node].isRunning else { continue }
      _ = nodes[node].process.endingIfAny()
      let now = clock.now()
      if let closedAt = nodes[node].inputClosedAt, !nodes[node].process.hasEnded, isHeard(node),
        now.since(closedAt) > Self.endingNanoseconds
      {
        note(.inputClosed, of: node)
      }
    }
  }

  mutating func notePeakMemory() {
    for node in 0..<nodes.count { nodes[node].process.notePeakMemory() }
  }

  /// The number of nodes that will produce no more output.
  var goneCount: Int { (0..<nodes.count).count { nodes[$0].isGone } }

  /// Reports an unterminated line, because a node that omits newlines appears not to answer at all.
  private mutating func noteMissingNewline(of node: Int, _ now: Instant) {
    guard isHeard(node), !nodes[node].input.unfinishedLine.bytes.isEmpty,
      load.violations.count(of: .noNewline) == 0,
      now.since(nodes[node].latestReadAt) > Self.silenceNanoseconds
    else { return }
    note(.noNewline, of: node)
  }

  /// Reports, once, a node that has written nothing since the load began.
  private mutating func noteSilence(of node: Int) {
    guard isHeard(node), nodes[node].input.unfinishedLine.bytes.isEmpty,
      nodes[node].latestReadAt < load.mainPhase.lowerBound, !nodes[node].isToldSilent
    else { return }
    nodes[node].isToldSilent = true
    note(.silent, of: node)
  }

  mutating func note(_ kind: ProtocolViolationKind, of node: Int, _ detail: String = "") {
    setTime()
    if let fault = load.record(kind, of: node, detail, behind: &nodes[node].input) { tell(fault) }
  }

  /// Reports a protocol violation at once, or defers it during `init` until it is known whether the run
  /// starts.
  mutating func tell(_ fault: ProtocolViolation) {
    guard areNodesInitialized else { return faultsOfInitialization.append(fault) }
    // A correct node may answer late once it has been partitioned or paused.
    if fault.kind != .lateReply || injectedFaults.isEmpty { progress.report(fault) }
  }

  /// Handles the end of a node's stdout, which usually means that the node has exited.
  private mutating func outputHasEnded(of node: Int, _ reason: String) {
    nodes[node].isGone = true
    // A pipe closes shortly before its process can be waited for, and a node may write a lot to stderr before
    // it exits. Once one node has closed its stdout and kept running, the others are not waited for.
    let isFirst: Bool = load.violations.count(of: .outputClosed) == 0
    let deadline = clock.now() + (isFirst ? Self.endingNanoseconds : 0)
    var ending = nodes[node].process.endingIfAny()
    while ending == nil, clock.now() < deadline {
      usleep(2000)
      nodes[node].readLog()
      ending = nodes[node].process.endingIfAny()
    }
    if let ending {
      note(.exited, of: node, ending.text)
    } else {
      note(.outputClosed, of: node, reason)
    }
  }
}

extension NodeProcess.Ending {
  /// The exit status or the signal, as text.
  var text: String {
    switch cause {
    case .exit(let status): "exit status \(status)"
    case .signal(let number): "signal \(number)"
    }
  }
}
