import FastJSON
import MKLinePipeline
import MKPlatform

/// Connects a `Node` to the pipeline.
struct NodeService: Service, ~Copyable {
  typealias Parser = MessageParser

  /// State that only the pipeline's calls use; outside the actor it needs no exclusivity checks at run time.
  struct State {
    var sourceNames: SourceNames = SourceNames()
    /// The array that held the body of the previous message; reused unless a handler has kept that message.
    var body: [UInt8] = []
    /// Nil unless `init` has shown a restart.
    var restart: Restart?
    /// When the node's next timer is due, as of the last call.
    var timerDeadline: Instant?
    var jobLimiter: JobLimiter = JobLimiter()
    /// How long tasks have run since the end of the input, or since their latest reply after it.
    var nanosecondsWithoutReply: UInt64 = 0
  }

  /// How long tasks may run without a reply after the end of the input; waiting for the output does not count.
  ///
  /// A fixed total would lose the replies to requests that have accumulated behind a long task.
  private static var nanosecondsWithoutReplyMax: UInt64 { 2_000_000_000 }

  let node: Node
  private let host: any Host
  private var state: State = State()

  init(node: Node, on host: any Host) {
    self.node = node
    self.host = host
    state.timerDeadline = node.assumeIsolated { $0.timers.nextDeadline }
  }

  /// Handlers run on one thread.
  var isShareable: Bool { false }

  /// The next timer's due time, or time zero if jobs are queued.
  var nextDeadline: Instant? { node.executor.hasJobs ? 0 : state.timerDeadline }

  mutating func execute(
    _ batch: borrowing NodeBatch, from index: Int, of lines: RawSpan, into outbox: inout Outbox
  ) -> Int {
    typealias Isolated = (
      isolated Node, borrowing NodeBatch, Int, RawSpan, inout State, inout Outbox
    ) -> Int
    typealias Plain = (Node, borrowing NodeBatch, Int, RawSpan, inout State, inout Outbox) -> Int
    let execute: Isolated = { node, batch, index, lines, state, outbox in
      node.execute(batch, from: index, of: lines, &state, into: &outbox)
    }
    // This is `assumeIsolated` without its allocations, which are significant for short messages.
    node.executor.checkIsolated()
    // SAFETY: this is the node's thread, and isolation does not change how a synchronous function is called.
    // `assumeIsolated` relies on the same cast.
    return unsafe unsafeBitCast(execute, to: Plain.self)(node, batch, index, lines, &state, &outbox)
  }

  mutating func fireTimers(at now: Instant, into outbox: inout Outbox) {
    perform(at: now, into: &outbox) { node, now, state, outbox in
      node.fireTimers(at: now, &state, into: &outbox)
    }
  }

  /// Lets tasks that are still running finish and reply, unless a signal has asked the node to stop.
  ///
  /// The lines are not expendable, because they include replies.
  mutating func emitLastLines(at now: Instant, into outbox: inout Outbox) -> Bool {
    guard node.executor.hasJobs else { return true }
    guard host.stopSignals == nil, state.nanosecondsWithoutReply < Self.nanosecondsWithoutReplyMax
    else {
      outbox.logLines.append("the input has ended, so the tasks that still run were abandoned")
      return true
    }
    perform(at: now, into: &outbox) { node, now, state, outbox in
      node.runLastJobs(at: now, &state, into: &outbox)
    }
    return false
  }

  /// Calls a function that is isolated to the node.
  private mutating func perform(
    at now: Instant, into outbox: inout Outbox,
    _ body: @escaping (isolated Node, Instant, inout State, inout Outbox) -> Void
  ) {
    typealias Plain = (Node, Instant, inout State, inout Outbox) -> Void
    node.executor.checkIsolated()
    // SAFETY: as in `execute`.
    unsafe unsafeBitCast(body, to: Plain.self)(node, now, &state, &outbox)
  }
}
