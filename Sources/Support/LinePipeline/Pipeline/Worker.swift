import FastJSON
import MKPlatform

/// The loop of one thread, which processes one block of input (the lines of one read) at a time.
///
///     read ─▶ frame ─▶ parse ─▶ execute ─▶ emit ─▶ write
///                        ▲─── for each batch ──┘
///
/// `LineFramer` frames, the service's `LineParser` parses, and the `Service` executes and emits. If the
/// service has `PendingWrites`, the worker persists them before it writes.
///
/// While requests arrive one at a time, one worker does everything, with one read and one write for each.
/// After a read so large that more input is probably pending, it lets a second worker read and parse the next
/// block. Each block has a ticket, and blocks pass the shared `Stages` in ticket order.
package struct Worker: ~Copyable {
  package enum Turn: Equatable {
    /// Something was read, or a timer fired.
    case served
    /// There was nothing to do, and the host does not block.
    case idle
    /// The pipeline has ended.
    case ended(PipelineEnd)
  }

  /// A block of this size is worth waking another worker for: about 300 requests.
  private static var sharedByteCountMin: Int { 32 * 1024 }

  private let stages: Stages
  private let host: any Host
  let service: AnyService
  /// Starts the other worker with its first ticket; nil if there must be no other worker.
  private let startSecondWorker: ((Int) -> Bool)?
  /// The ticket of the block that this worker reads next, or is working on.
  private var ticket: Int
  /// Whether this worker holds the reading stage, and so the unfinished line.
  private var isReading: Bool = false
  /// When the next timer is due; valid while this worker holds the reading stage.
  private var timerDeadline: Instant?
  /// Whether executing a message may set a timer; false once the service is shareable.
  private var setsTimers: Bool = true
  /// The time after which replies that the reader has not accepted are dropped; nil if there is no limit.
  private var replyDeadline: Instant?
  private var stopDeadline: StopDeadline = StopDeadline()
  /// Whether anything was executed since the last call of `persist`.
  private var needsPersisting: Bool = false
  /// The failure that forbids writing the outbox.
  private var failure: ServiceFailure?
  /// Why the pipeline has ended; nil while it runs.
  private var end: PipelineEnd?
  private var input: LineFramer
  private var outbox: Outbox = Outbox()

  /// Creates the worker for the block with `firstTicket`, and for every second one if there are two workers.
  init(
    _ stages: Stages, _ makeService: (@escaping LineDrop) -> AnyService, firstTicket: Int,
    startSecondWorker: ((Int) -> Bool)?
  ) {
    self.stages = stages
    host = stages.host
    service = makeService { problem, line in stages.report(problem, line: line) }
    self.startSecondWorker = stages.options.threadCountMax > 1 ? startSecondWorker : nil
    ticket = firstTicket
    input = LineFramer(
      lineByteCountMax: stages.options.lineByteCountMax,
      readByteCount: stages.options.readByteCount)
  }

  /// Runs until the pipeline ends.
  mutating func run() -> PipelineEnd {
    while true {
      if case .ended(let end) = turn() { return end }
    }
  }

  // MARK: One block

  /// Fires the timers that are due, reads once, and answers what was read.
  ///
  /// It reads even if the next timer is already due. Otherwise a node whose timers are slowed down by its
  /// output would never read.
  @inline(__always)
  package mutating func turn() -> Turn {
    if !isReading {
      beginReading()
      if let end { return .ended(end) }
    }
    let hasFiredTimers: Bool = timerDeadline != nil && fireDueTimers()
    let outcome: LineFramer.Outcome =
      if let seconds: Double = stages.options.replyDeadline {
        readAndStartReplyDeadline(seconds: seconds)
      } else {
        input.readAndFrame(from: host, before: timerDeadline)
      }
    guard case .filled = outcome, input.completeByteCount < Self.sharedByteCountMin else {
      return finishTurnSlowly(after: outcome, hasFiredTimers: hasFiredTimers)
    }
    processAlone()
    return .served
  }

  /// The slow path of a turn, which handles a large block, no input, or the end of the input.
  @inline(never)
  private mutating func finishTurnSlowly(
    after outcome: LineFramer.Outcome, hasFiredTimers: Bool
  ) -> Turn {
    switch outcome {
    case .nothing:
      // The host may have been woken because the service has pending work.
      updateTimerDeadline()
      return hasFiredTimers ? .served : .idle
    case .filled:
      if hasSecondWorker() {
        processConcurrently()
        return .served
      }
    case .ended, .failed:
      if hasCutOffLastLine { input.removeLines() }
      processAlone()
      writeLastLines()
      return .ended(endPipeline(after: outcome))
    }
    processAlone()
    return .served
  }

  /// Whether the node itself has ended the input, after a signal or a failure, in the middle of a message.
  ///
  /// The sender is not at fault then, so the line is not reported. At the end of the input, the framer holds only
  /// the line without a line feed, which may still be a complete message.
  private var hasCutOffLastLine: Bool {
    guard host.stopSignals != nil || !isOutputWorking else { return false }
    var scanner: JSONScanner = JSONScanner(input.text.extracting(first: input.completeByteCount))
    return (try? scanner.value()) == nil
  }

  /// Answers the block without leaving any stage.
  @inline(__always)
  private mutating func processAlone() {
    parseAndExecute()
    if outbox.hasOnlyLines {
      write()
    } else {
      finishExecuting()
      flush()
    }
    input.removeLines()
    if setsTimers { updateTimerDeadline() }
  }

  /// Answers the block and passes each stage on as early as possible, so that the other worker can follow.
  @inline(never)
  private mutating func processConcurrently() {
    let workerCount: Int = stages.reading.use(with: ticket) { reading in
      input.moveUnfinishedLine(into: &reading.unfinishedLine)
      reading.deadline = timerDeadline
      return reading.workerCount
    }
    isReading = false
    stages.reading.pass(ticket)
    service.parseAhead(input.text, input.completeByteCount)
    parseAndExecute()
    finishExecuting()
    stages.executing.pass(ticket)
    persist()
    stages.persisting.pass(ticket)
    flush()
    stages.writing.pass(ticket)
    input.removeLines()
    // This worker's next turn may be far away.
    outbox.shrink()
    input.shrink()
    ticket += workerCount
  }

  // MARK: Executing

  /// Parses and executes the block's lines; writes the outbox whenever it is full.
  @inline(__always)
  private mutating func parseAndExecute() {
    stages.executing.enter(ticket)
    while !service.parseAndExecute(input.text, input.completeByteCount, &outbox) {
      needsPersisting = true
      persistAndWrite()
    }
  }

  /// Reports the messages that the service has dropped, and marks the outbox for `persist`.
  @inline(never)
  private mutating func finishExecuting() {
    needsPersisting = true
    guard !outbox.dropped.isEmpty else { return }
    for (problem, position) in outbox.dropped {
      stages.report(
        problem, line: input.text.extracting(LineFeed.line(around: position, in: input.text)))
    }
    outbox.dropped.removeAll()
  }

  // MARK: Persisting and writing

  /// Persists the pending writes, writes the replies, and prints the log messages.
  @inline(never)
  private mutating func flush() {
    persistAndWrite()
    guard !outbox.logLines.isEmpty || !outbox.errors.isEmpty else { return }
    for line in outbox.logLines { stages.log(line) }
    for error in outbox.errors { host.report(error) }
    outbox.logLines.removeAll()
    outbox.errors.removeAll()
  }

  /// Writes what the service emits at the end of the input; expendable lines only until the stop deadline.
  private mutating func writeLastLines() {
    stopDeadline.start(at: host.now)
    while true {
      startReplyDeadline()
      let now: Instant = host.now
      let isDone: Bool = service.emitLastLines(now, &outbox)
      let isExpendable: Bool = outbox.isExpendable
      if outbox.lines.count > 0 { needsPersisting = true }
      if isExpendable { writeExpendableLines(emittedAt: now) }
      flush()
      guard !isDone, isExpendable ? mayWriteToOtherNodes : isOutputWorking else { return }
    }
  }

  /// Persists the pending writes and writes the lines one by one, but begins none after the stop deadline.
  private mutating func writeExpendableLines(emittedAt time: Instant) {
    outbox.isExpendable = false
    persist()
    guard failure == nil else { return }
    var start: Int = 0
    while let feed: Int = LineFeed.firstPosition(in: outbox.lines.bytes, from: start),
      mayWriteToOtherNodes
    {
      let outcome: OutputOutcome = stages.writing.use(with: ticket) { _ in
        host.write(outbox.lines.bytes.extracting(start..<feed + 1), before: replyDeadline)
      }
      handleIncompleteWrite(outcome)
      if let signals: StopSignals = host.stopSignals {
        // The time that replies have taken since the signal does not count.
        stopDeadline.start(at: max(signals.firstTime, time))
      }
      start = feed + 1
    }
    outbox.removeLines()
  }

  /// Whether the output works and the stop deadline has not passed.
  private var mayWriteToOtherNodes: Bool { !stopDeadline.hasPassed(on: host) && isOutputWorking }

  private var isOutputWorking: Bool { stages.writing.use(with: ticket) { $0.end == nil } }

  /// Persists the pending writes and writes the replies; after a failure it ends the pipeline instead.
  @inline(never)
  private mutating func persistAndWrite() {
    persist()
    guard let failure else { return write() }
    endOutput(.serviceFailed(failure))
    self.failure = nil
    outbox.removeLines()
  }

  /// Persists the pending writes, or sets `failure`.
  private mutating func persist() {
    guard needsPersisting, outbox.pendingWrites != nil || outbox.failure != nil else { return }
    needsPersisting = false
    failure = stages.persisting.use(with: ticket) { persisting in
      // An earlier failure has already ended the output.
      guard !persisting.hasFailed else { return nil }
      do throws(ServiceFailure) {
        if let failure = outbox.failure { throw failure }
        try outbox.pendingWrites?.persist()
        return nil
      } catch {
        persisting.hasFailed = true
        return error
      }
    }
  }

  /// Writes the lines of the outbox, unless the output has ended.
  @inline(__always)
  private mutating func write() {
    guard outbox.lines.count > 0 else { return }
    let outcome: OutputOutcome = stages.writing.use(with: ticket) { writing in
      guard writing.end == nil else { return .written }
      return outbox.borrowed.isEmpty
        ? host.write(outbox.lines.bytes, before: replyDeadline)
        : host.write(outbox.lines.bytes, with: outbox.borrowed, before: replyDeadline)
    }
    if case .written = outcome {} else { handleIncompleteWrite(outcome) }
    outbox.removeLines()
  }

  @inline(never)
  private mutating func handleIncompleteWrite(_ outcome: OutputOutcome) {
    switch outcome {
    case .written: break
    case .late(let lineCount):
      stages.report(.replyDeadlineExceeded(lineCount: lineCount), line: nil)
    case .closed: endOutput(.outputClosed)
    case .stalled: endOutput(.outputStalled)
    case .failed(let error): endOutput(.writingFailed(error))
    }
  }

  /// Prevents all further writes, and ends the input.
  private mutating func endOutput(_ end: PipelineEnd) {
    stages.writing.use(with: ticket) { writing in
      if writing.end == nil { writing.end = end }
    }
    host.endInput()
  }

  // MARK: Time

  /// Reads once, and starts the reply deadline for that input.
  @inline(never)
  private mutating func readAndStartReplyDeadline(seconds: Double) -> LineFramer.Outcome {
    stages.reading.use(with: ticket) { reading in
      let limit: Instant = reading.inputAge.readDeadline(at: host.now, timer: timerDeadline)
      let outcome: LineFramer.Outcome = input.readAndFrame(from: host, before: limit)
      reading.inputAge.excludeOutputWaits(totalNanoseconds: host.outputWaitNanoseconds)
      if case .nothing = outcome {
        // The clock may be far beyond the limit, if the process was paused after the read had returned.
        reading.inputAge.recordNoInput(at: min(limit, host.now))
      } else {
        replyDeadline = reading.inputAge.recordInput(at: host.now, replySeconds: seconds)
      }
      return outcome
    }
  }

  /// Starts the reply deadline for lines that answer no input.
  @inline(__always)
  private mutating func startReplyDeadline() {
    guard let seconds = stages.options.replyDeadline else { return }
    replyDeadline = host.now.advanced(bySeconds: seconds)
  }

  /// Fires the timers that are due, and writes their output.
  ///
  /// - Returns: whether a timer was due.
  @inline(never)
  private mutating func fireDueTimers() -> Bool {
    let now: Instant = host.now
    guard let due = timerDeadline, due <= now else { return false }
    startReplyDeadline()
    stages.executing.enter(ticket)
    service.fireTimers(now, &outbox)
    timerDeadline = service.nextDeadline()
    needsPersisting = true
    if outbox.isExpendable { writeExpendableLines(emittedAt: now) }
    flush()
    return true
  }

  /// Asks the service when its next timer is due; called while this worker holds the reading stage.
  @inline(never)
  private mutating func updateTimerDeadline() {
    stages.executing.enter(ticket)
    timerDeadline = service.nextDeadline()
    setsTimers = !service.isShareable()
  }

  // MARK: Two workers

  /// Enters the reading stage and takes over its state, which may indicate that the pipeline has ended.
  @inline(never)
  private mutating func beginReading() {
    guard end == nil else { return }
    isReading = true
    stages.reading.use(with: ticket) { reading in
      input.resume(&reading.unfinishedLine)
      timerDeadline = reading.deadline
      end = reading.end
    }
  }

  /// Returns whether a second worker runs; starts it at the first opportunity.
  private mutating func hasSecondWorker() -> Bool {
    stages.reading.use(with: ticket) { reading in
      // Until the second worker has been tried, this worker's block is in every stage.
      if let startSecondWorker, !reading.hasTriedSecondWorker, service.isShareable() {
        reading.hasTriedSecondWorker = true
        if startSecondWorker(ticket + 1) { reading.workerCount = 2 }
      }
      return reading.workerCount > 1
    }
  }

  /// Ends the pipeline for both workers, after the other one has finished its block.
  private mutating func endPipeline(after outcome: LineFramer.Outcome) -> PipelineEnd {
    var end: PipelineEnd = .inputEnded
    if case .failed(let error) = outcome { end = .readingFailed(error) }
    stages.writing.use(with: ticket) { if let earlier = $0.end { end = earlier } }
    stages.reading.use(with: ticket) { $0.end = end }
    stages.reading.pass(ticket)
    self.end = end
    isReading = false
    stages.reportOmitted()
    return end
  }
}
