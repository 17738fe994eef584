import MKPlatform

/// The main loop of a node, for any service.
///
/// Blocks of input are read, executed, persisted and written in their order of arrival, so replies leave in
/// the order of the requests. `Worker` describes the steps.
@usableFromInline
package struct Pipeline: Sendable {
  private let stages: Stages
  /// Creates one worker's handle on the service.
  private let makeService: @Sendable (@escaping LineDrop) -> AnyService

  @inlinable
  package init<S: Service & ~Copyable>(
    _ service: consuming S, on host: any Host, _ options: PipelineOptions = PipelineOptions()
  ) {
    let deadline: Instant? = service.nextDeadline
    let shared: Shared<S> = Shared(service)
    self.init(on: host, options, deadline: deadline) { drop in
      AnyService(shared, lineByteCountMax: options.lineByteCountMax, drop: drop)
    }
  }

  @usableFromInline
  init(
    on host: any Host, _ options: PipelineOptions, deadline: Instant?,
    makeService: @escaping @Sendable (@escaping LineDrop) -> AnyService
  ) {
    stages = Stages(on: host, options, deadline: deadline)
    self.makeService = makeService
  }

  /// Runs until the input or the output ends, and then ends the service.
  package func run() -> PipelineEnd {
    var worker: Worker = Worker(stages, makeService, firstTicket: 0) { ticket in
      stages.host.startThread {
        var second: Worker = Worker(
          stages, makeService, firstTicket: ticket, startSecondWorker: nil)
        _ = second.run()
      }
    }
    let end: PipelineEnd = worker.run()
    // Every block has been written, so the other worker no longer uses the service.
    guard let failure = worker.service.end(), end.problem == nil else { return end }
    return .serviceFailed(failure)
  }

  /// Returns a single worker whose turns the caller drives, for a host that does not block.
  package func soleWorker() -> Worker {
    Worker(stages, makeService, firstTicket: 0, startSecondWorker: nil)
  }
}

@usableFromInline
package struct PipelineOptions: Sendable {
  /// The maximum length of a line in bytes, excluding its line feed.
  @usableFromInline package var lineByteCountMax = 64 << 20
  /// The preferred size of one read, in bytes.
  ///
  /// The lines of one read are executed and persisted together.
  package var readByteCount = LineFramer.defaultReadByteCount
  /// The number of seconds after which a reply that the reader has not accepted is dropped; nil for no limit.
  ///
  /// Input that has waited through a stall of this length gets no reply either; see `InputAge`.
  package var replyDeadline: Double?
  /// The maximum number of threads for bulk input: 1 or 2.
  package var threadCountMax = 1
  /// Whether to suppress `Outbox.logLines` and reports of dropped lines.
  package var isQuiet = false

  @usableFromInline
  package init() {}
}

/// The reason why a pipeline ended.
package enum PipelineEnd: Equatable, Sendable {
  /// The input has ended, and all of it has been answered.
  case inputEnded
  /// The output has been closed by its reader.
  case outputClosed
  /// A signal has ended the input, and the reader of the output has stalled.
  case outputStalled
  /// Reading failed, with this error number; all earlier input has been answered.
  case readingFailed(Int32)
  /// Writing failed, with this error number.
  case writingFailed(Int32)
  /// The service failed or could not persist its changes; no reply that depends on them was written.
  case serviceFailed(ServiceFailure)
}
