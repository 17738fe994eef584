import LinePipeline
import FastJSON
import Platform

/// A node as the pipeline sees it.
struct NodeService: Service, ~Copyable {
  typealias Parser = MessageParser

  let node: Node
  /// Not in the node, since the runtime checks each access to an actor's variables.
  private var sourceNames = SourceNames()
  /// When the next timer was due when the node was served last.
  private var timerDeadline: Instant?

  init(node: Node) {
    self.node = node
    timerDeadline = node.run { $0.timers.nextDeadline }
  }

  /// Handlers run on one thread.
  var isShareable: Bool { false }

  /// At once if jobs wait.
  var nextDeadline: Instant? { node.executor.hasJobs ? 0 : timerDeadline }

  mutating func execute(
    _ batch: borrowing NodeBatch, from index: Int, of lines: RawSpan, into outbox: inout Outbox
  ) -> Int {
    node.run { node in
      defer { timerDeadline = node.timers.nextDeadline }
      return node.serve(batch, from: index, of: lines, &sourceNames, into: &outbox)
    }
  }

  mutating func fireTimers(at now: Instant, into outbox: inout Outbox) {
    node.run { node in
      node.fireTimers(at: now, into: &outbox)
      timerDeadline = node.timers.nextDeadline
    }
  }
}

extension Node {
  /// Runs `body` as code of the node.
  ///
  /// It does the same as `assumeIsolated`, whose check takes longer than serving a short message.
  fileprivate nonisolated func run<Result>(_ body: (isolated Node) -> Result) -> Result {
    executor.checkIsolated()
    // SAFETY: this is the node's thread, so the body may use the node as any function may that is isolated to it;
    // the two kinds of functions are called alike. `assumeIsolated` relies on the same.
    return withoutActuallyEscaping(body) { body in
      unsafe unsafeBitCast(body, to: ((Node) -> Result).self)(self)
    }
  }
}
