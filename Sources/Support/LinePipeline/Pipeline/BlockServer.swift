import FastJSON
import Platform

/// Takes a block that a worker has read through the other stages: serving, keeping and writing.
struct BlockServer: ~Copyable {
  private let stages: Stages
  private let host: any Host
  private let lineServer: AnyLineServer
  private var outbox = Outbox()
  /// The deadline for the reader to take the replies; nil: none.
  private var due: Instant?
  /// Whether something was served since `keep` was called.
  private var isUnkept = false
  /// The failure that forbids writing the outbox, if any.
  private var failure: ServiceFailure?

  init(_ stages: Stages) {
    self.stages = stages
    host = stages.host
    lineServer = stages.makeLineServer { problem, line in stages.tell(problem, line: line) }
  }

  /// Starts the reply deadline for the input that has just arrived.
  @inline(__always)
  mutating func noteArrival() {
    if stages.options.replyDeadline != nil { setDue() }
  }

  @inline(never)
  private mutating func setDue() {
    due = stages.options.replyDeadline.map { host.now.advanced(bySeconds: $0) }
  }

  /// Decodes all lines of a block; this need not wait for the block's turn.
  mutating func decode(_ input: borrowing LineBlock) {
    lineServer.decode(input.text, input.lineByteCount)
  }

  /// Serves the complete lines of a block, and writes the replies.
  @inline(__always)
  mutating func serveAndFinish(_ input: borrowing LineBlock, in block: Int) {
    serveLines(input, in: block)
    if outbox.hasOnlyLines {
      writeLines(in: block)
    } else {
      noteServed(input)
      finish(in: block)
    }
  }

  /// Serves the complete lines of a block, and leaves the replies in the outbox.
  mutating func serve(_ input: borrowing LineBlock, in block: Int) {
    serveLines(input, in: block)
    noteServed(input)
  }

  /// Writes the outbox whenever it is full.
  @inline(__always)
  private mutating func serveLines(_ input: borrowing LineBlock, in block: Int) {
    stages.serving.enter(block)
    while !lineServer.serve(input.text, input.lineByteCount, &outbox) {
      writeMeanwhile(in: block)
    }
  }

  @inline(never)
  private mutating func noteServed(_ input: borrowing LineBlock) {
    if !outbox.dropped.isEmpty { tellDropped(of: input.text) }
    isUnkept = true
  }

  /// Whether the service wants something kept before its lines leave, or cannot go on.
  private var hasConditions: Bool { outbox.ledger != nil || outbox.failure != nil }

  /// Keeps the ledger, so that the replies so far may be written.
  @inline(never)
  mutating func keep(in block: Int) {
    guard hasConditions, isUnkept else { return }
    isUnkept = false
    failure = stages.keeping.use(in: block) { keeping in
      // The failure has ended the pipeline, and nothing is written any more.
      guard !keeping.hasFailed else { return nil }
      do throws(ServiceFailure) {
        if let failure = outbox.failure { throw failure }
        try outbox.ledger?.keep()
        return nil
      } catch {
        keeping.hasFailed = true
        return error
      }
    }
  }

  /// Keeps the ledger, writes the replies, and prints the notes.
  @inline(never)
  mutating func finish(in block: Int) {
    write(in: block)
    if !outbox.notes.isEmpty { sayNotes() }
  }

  /// Serves the timers that are due.
  ///
  /// - Returns: when the next is due.
  mutating func serveTimers(in block: Int) -> Instant? {
    noteArrival()
    let now = host.now
    let next = stages.serving.use(in: block) { service in
      service.serveTimers(now, &outbox)
      return service.nextDeadline()
    }
    isUnkept = true
    finish(in: block)
    return next
  }

  /// Frees the memory of unusually large replies.
  mutating func shrink() {
    outbox.shrink()
  }

  /// Writes a full outbox in the middle of a block.
  @inline(never)
  private mutating func writeMeanwhile(in block: Int) {
    isUnkept = true
    write(in: block)
  }

  /// Keeps the ledger, and then writes the replies.
  private mutating func write(in block: Int) {
    if hasConditions {
      keep(in: block)
      if failure != nil { endWithFailure(in: block) }
    }
    writeLines(in: block)
  }

  /// Writes the lines in the outbox; ends the input if the output has been closed.
  @inline(__always)
  private mutating func writeLines(in block: Int) {
    guard outbox.lines.count > 0 else { return }
    let outcome = stages.writing.use(in: block) { writing in
      guard writing.end == nil else { return OutputOutcome.written }
      return outbox.lent.isEmpty
        ? host.write(outbox.lines.bytes, before: due)
        : host.write(outbox.lines.bytes, with: outbox.lent, before: due)
    }
    if case .written = outcome {} else { note(outcome, in: block) }
    outbox.removeLines()
  }

  /// Notes that not all was written, and why.
  @inline(never)
  private func note(_ outcome: OutputOutcome, in block: Int) {
    let end: PipelineEnd
    switch outcome {
    case .written: return
    case .late(let lineCount):
      stages.tell(.notTakenInTime(lineCount: lineCount), line: nil)
      return
    case .closed: end = .outputClosed
    case .stalled: end = .outputStalled
    case .failed(let error): end = .writingFailed(error)
    }
    stages.writing.use(in: block) { $0.end = end }
    host.endInput()
  }

  /// Ends the pipeline: nothing that is in the outbox, or comes after it, may be written.
  @inline(never)
  private mutating func endWithFailure(in block: Int) {
    stages.writing.use(in: block) { writing in
      if writing.end == nil { writing.end = failure.map { .serviceFailed($0) } }
    }
    host.endInput()
    failure = nil
    outbox.removeLines()
  }

  /// Reports the messages that the service has dropped.
  @inline(never)
  private mutating func tellDropped(of lines: RawSpan) {
    for (problem, position) in outbox.dropped {
      stages.tell(problem, line: lines.extracting(LineFeed.line(around: position, in: lines)))
    }
    outbox.dropped.removeAll()
  }

  @inline(never)
  private mutating func sayNotes() {
    for note in outbox.notes { stages.say(note) }
    outbox.notes.removeAll()
  }
}
