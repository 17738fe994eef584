/// The main loop of a node, for any service.
///
///     read ─▶ decode ─▶ serve ─▶ keep ─▶ write
///
/// Blocks of input pass reading, serving, keeping (`Ledger`) and writing in their order of arrival, so
/// replies leave in the order of the requests. Decoding needs no shared state. One worker does everything
/// until much input waits; then a second one starts, and the two take blocks in turns (`Worker`).
@usableFromInline
package struct Pipeline {
  private let stages: Stages

  @inlinable
  package init<S: Service & ~Copyable>(
    _ service: consuming S, on host: any Host, _ options: PipelineOptions = PipelineOptions()
  ) {
    self.init(
      AnyService(service, lineByteCountMax: options.lineByteCountMax), on: host, options)
  }

  @usableFromInline
  init(_ service: AnyService, on host: any Host, _ options: PipelineOptions) {
    stages = Stages(service, on: host, options)
  }

  /// Serves until the input or the output ends, and then ends the service.
  package func run() -> PipelineEnd {
    let stages = stages
    let end = Worker(stages, firstBlock: 0) { block in
      stages.host.startThread {
        _ = Worker(stages, firstBlock: block, startSecondWorker: nil).run()
      }
    }.run()
    let failure = stages.serving.useAlone { $0.end() }
    guard end.problem == nil, let failure else { return end }
    return .serviceFailed(failure)
  }

  /// A single worker whose turns the caller drives, for a host that does not wait.
  package func soleWorker() -> Worker {
    Worker(stages, firstBlock: 0, startSecondWorker: nil)
  }
}

@usableFromInline
package struct PipelineOptions: Sendable {
  /// How long a line may be, in bytes, without its line feed.
  @usableFromInline package var lineByteCountMax = 64 << 20
  /// How many bytes one read takes, if that many are available.
  ///
  /// The lines of one read are served and kept together.
  package var readByteCount = LineBlock.usualByteCount
  /// Seconds after which a reply that its reader has not taken is dropped; nil: never.
  package var replyDeadline: Double?
  /// How many threads may serve when much input waits: 1 or 2.
  package var threadCountMax = 1
  /// Whether to say nothing to the operator.
  package var isQuiet = false

  @usableFromInline
  package init() {}
}

/// How a pipeline came to its end.
package enum PipelineEnd: Equatable, Sendable {
  /// The input has ended, and everything in it is answered.
  case inputEnded
  /// The output has been closed by its reader.
  case outputClosed
  /// A signal has ended the input, and the reader of the output takes no more.
  case outputStalled
  /// Reading failed, with this error number; what was read before is answered.
  case readingFailed(Int32)
  /// Writing failed, with this error number.
  case writingFailed(Int32)
  /// The service could not go on, or not keep what it must; nothing that depends on it was written.
  case serviceFailed(ServiceFailure)
}
