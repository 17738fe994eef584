import FastJSON
import Platform

/// The work of one thread: it reads a block, decodes its lines in batches, has them served, and writes
/// the replies before it waits for more.
///
///     read ─▶ lines ─▶ batch ─▶ served ─▶ outbox ─▶ kept ─▶ write
///      ▲                └── until the lines are done ──┘       │
///      └────────────────────────────────────────────────────────┘
///
/// If requests come one at a time, one worker does everything, with one read and one write for each. Only if
/// a read is so large that more input is likely to wait does it let the other worker read, while it takes its
/// own block through the stages.
package struct Worker: ~Copyable {
  package enum Turn: Equatable {
    /// Something was read, or a timer was served.
    case served
    /// There was nothing to do, and the host does not wait.
    case idle
    /// There is nothing more to do, ever.
    case ended(PipelineEnd)
  }

  /// A block of so many bytes of lines is worth waking another worker for: some 300 requests.
  private static var sharedByteCountMin: Int { 32 * 1024 }

  private let stages: Stages
  private let host: any Host
  /// Starts the other worker, for blocks from the given one on; nil if there must be none.
  private let startSecondWorker: ((Int) -> Bool)?
  /// The number of the block that is this worker's to read, or the one it has read.
  private var block: Int
  /// Whether this worker has the reading stage, so that its buffer holds the unfinished line.
  private var isReading = false
  /// When the next timer is due, while this worker has the reading stage; nil: never.
  private var deadline: Instant?
  /// Whether serving may set timers: not if two workers may share it.
  private var setsTimers = true
  /// How it has ended; nil while it has not.
  private var end: PipelineEnd?
  private var input: LineBlock
  private var server: BlockServer

  /// A worker for the block of this number, and for every second one if there are two workers.
  init(_ stages: Stages, firstBlock: Int, startSecondWorker: ((Int) -> Bool)?) {
    self.stages = stages
    host = stages.host
    self.startSecondWorker = stages.options.threadCountMax > 1 ? startSecondWorker : nil
    block = firstBlock
    input = LineBlock(
      lineByteCountMax: stages.options.lineByteCountMax,
      readByteCount: stages.options.readByteCount)
    server = BlockServer(stages)
  }

  /// Serves until there is nothing more to do.
  consuming func run() -> PipelineEnd {
    while true {
      if case .ended(let end) = turn() { return end }
    }
  }

  /// Serves the timers that are due, reads once, and serves and writes what came.
  ///
  /// It reads even if the next timer is due already. Otherwise a node whose timers are slowed down by its
  /// output would never read.
  @inline(__always)
  package mutating func turn() -> Turn {
    if !isReading {
      beginReading()
      if let end { return .ended(end) }
    }
    let isTimerDue = deadline != nil && serveTimers()
    let outcome = input.read(from: host, before: deadline)
    guard case .filled = outcome, input.lineByteCount < Self.sharedByteCountMin else {
      return endTurn(after: outcome, isTimerDue: isTimerDue)
    }
    server.noteArrival()
    serveAlone()
    return .served
  }

  /// Finishes a turn that has read a large block, or no lines at all.
  @inline(never)
  private mutating func endTurn(after outcome: LineBlock.Outcome, isTimerDue: Bool) -> Turn {
    server.noteArrival()
    switch outcome {
    case .nothing:
      // The host may have been woken because the service has something to do.
      noteDeadline()
      return isTimerDue ? .served : .idle
    case .lineTooLong: stages.tell(.tooLong(limit: stages.options.lineByteCountMax), line: nil)
    case .filled:
      if isShared() {
        serveInTurn()
        return .served
      }
    case .ended, .failed:
      serveAlone()
      return .ended(finish(after: outcome))
    }
    serveAlone()
    return .served
  }

  /// Serves the block, and keeps the reading stage.
  @inline(__always)
  private mutating func serveAlone() {
    server.serveAndFinish(input, in: block)
    input.removeLines()
    if setsTimers { noteDeadline() }
  }

  /// Serves the timers that are due.
  ///
  /// - Returns: whether one was.
  @inline(never)
  private mutating func serveTimers() -> Bool {
    guard let due = deadline, due <= host.now else { return false }
    deadline = server.serveTimers(in: block)
    return true
  }

  // MARK: Reading

  /// Enters the reading stage and takes over its state, which may say that the pipeline has ended.
  @inline(never)
  private mutating func beginReading() {
    guard end == nil else { return }
    isReading = true
    stages.reading.use(in: block) { reading in
      input.takeUp(&reading.unfinishedLine)
      deadline = reading.deadline
      end = reading.end
    }
  }

  /// Whether two workers share the work, if need be after starting the second.
  @inline(never)
  private func isShared() -> Bool {
    stages.reading.use(in: block) { reading in
      // As long as there is one worker, its block is in the serving stage too.
      if let startSecondWorker, !reading.hasTriedSecondWorker,
        stages.serving.use(in: block, { $0.isShareable() })
      {
        reading.hasTriedSecondWorker = true
        if startSecondWorker(block + 1) { reading.workerCount = 2 }
      }
      return reading.workerCount > 1
    }
  }

  /// Asks the service when its next timer is due, for the next read.
  ///
  /// Called while this worker still has the reading stage, and so the serving stage too.
  @inline(never)
  private mutating func noteDeadline() {
    stages.serving.use(in: block) { service in
      deadline = service.nextDeadline()
      setsTimers = !service.isShareable()
    }
  }

  /// Serves the block while the other worker reads the next one.
  @inline(never)
  private mutating func serveInTurn() {
    let workerCount = stages.reading.use(in: block) { reading in
      input.putAside(into: &reading.unfinishedLine)
      reading.deadline = deadline
      return reading.workerCount
    }
    isReading = false
    stages.reading.pass(block)
    // The other worker goes through its block meanwhile.
    server.decode(input)
    server.serve(input, in: block)
    stages.serving.pass(block)
    // While this block is kept the next one is served, and kept while this one is written.
    server.keep(in: block)
    stages.keeping.pass(block)
    server.finish(in: block)
    stages.writing.pass(block)
    input.removeLines()
    // It may be long until this worker's next turn.
    server.shrink()
    input.shrink()
    block += workerCount
  }

  // MARK: The end

  /// Ends the pipeline for both workers, after what the other one has under way.
  @inline(never)
  private mutating func finish(after outcome: LineBlock.Outcome) -> PipelineEnd {
    var end = PipelineEnd.inputEnded
    if case .failed(let error) = outcome { end = .readingFailed(error) }
    stages.writing.use(in: block) { if let earlier = $0.end { end = earlier } }
    stages.reading.use(in: block) { $0.end = end }
    stages.reading.pass(block)
    self.end = end
    isReading = false
    stages.tellLeftOut()
    return end
  }
}
