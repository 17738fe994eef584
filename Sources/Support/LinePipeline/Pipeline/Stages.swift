import MKPlatform
import Synchronization

/// What two workers share: the stages that each block of input passes, and the state of each stage.
///
/// The stages cannot deadlock: a block waits only for earlier blocks, and a worker finishes each of its
/// blocks before it begins another, so the first unfinished block never waits.
final class Stages: Sendable {
  let host: any Host
  let options: PipelineOptions
  let reading: PipelineStage<Reading>
  /// Guards the service.
  let executing: PipelineStage<Void> = PipelineStage(())
  let persisting: PipelineStage<Persisting> = PipelineStage(Persisting())
  let writing: PipelineStage<Writing> = PipelineStage(Writing())
  private let diagnostics: Mutex<Diagnostics>

  struct Reading {
    /// The beginning of the next line, left over from the previous block.
    var unfinishedLine = UnfinishedLine()
    /// When the next timer is due; nil if none is set.
    var deadline: Instant?
    /// Used only if replies have a deadline.
    var inputAge: InputAge = InputAge()
    var workerCount = 1
    var hasTriedSecondWorker = false
    /// Why the pipeline has ended; nil while it runs.
    var end: PipelineEnd?
  }

  struct Persisting {
    /// Whether a block could not be persisted; later blocks then must not be persisted either.
    var hasFailed = false
  }

  struct Writing {
    /// Why no more replies are written; nil while the output works.
    var end: PipelineEnd?
  }

  /// - Parameter deadline: when the service's first timer is due.
  init(on host: any Host, _ options: PipelineOptions, deadline: Instant?) {
    self.host = host
    self.options = options
    reading = PipelineStage(Reading(deadline: deadline))
    diagnostics = Mutex(Diagnostics(isQuiet: options.isQuiet))
  }

  /// Reports a dropped line, subject to the rate limit.
  func report(_ problem: LineProblem, line: RawSpan?) {
    diagnostics.withLock { $0.report(problem, line: line, at: host.now) { host.report($0) } }
  }

  /// Prints a log message, without a rate limit.
  func log(_ line: String) {
    if !options.isQuiet { host.report(line) }
  }

  /// Prints how many problems the rate limit has omitted.
  func reportOmitted() {
    diagnostics.withLock { $0.reportOmitted { host.report($0) } }
  }
}
