import Platform
import Synchronization

/// What two workers share: the stages that each block of input goes through, and the state of each.
///
/// Why no worker waits for ever: a block waits only for blocks before it, and a worker finishes each of
/// its blocks before it begins another. So the first unfinished block never waits.
final class Stages: Sendable {
  let host: any Host
  let options: PipelineOptions
  let reading: PipelineStage<Reading>
  /// The service is used in this stage alone.
  let serving: PipelineStage<AnyService>
  let makeLineServer: @Sendable (@escaping LineDrop) -> AnyLineServer
  let keeping: PipelineStage<Keeping>
  let writing: PipelineStage<Writing>
  private let diagnostics: Mutex<Diagnostics>

  struct Reading {
    /// The beginning of the next line, left over from the block before.
    var unfinishedLine = UnfinishedLine()
    /// When the next timer is due; nil: never.
    var deadline: Instant?
    var workerCount = 1
    var hasTriedSecondWorker = false
    /// How the pipeline has ended; nil while it has not.
    var end: PipelineEnd?
  }

  struct Keeping {
    /// Whether something could not be kept, so that nothing after it may be either.
    var hasFailed = false
  }

  struct Writing {
    /// Why nothing is written any more; nil while all is well.
    var end: PipelineEnd?
  }

  init(_ service: AnyService, on host: any Host, _ options: PipelineOptions) {
    self.host = host
    self.options = options
    reading = PipelineStage(Reading(deadline: service.nextDeadline()))
    serving = PipelineStage(service)
    makeLineServer = service.makeLineServer
    keeping = PipelineStage(Keeping())
    writing = PipelineStage(Writing())
    diagnostics = Mutex(Diagnostics(isQuiet: options.isQuiet))
  }

  /// Reports a dropped line.
  func tell(_ problem: LineProblem, line: RawSpan?) {
    diagnostics.withLock { $0.tell(problem, line: line, at: host.now) { host.say($0) } }
  }

  /// Prints a note, without the rate limit for problems.
  func say(_ note: String) {
    if !options.isQuiet { host.say(note) }
  }

  /// Says how many problems were not told.
  func tellLeftOut() {
    diagnostics.withLock { $0.tellLeftOut { host.say($0) } }
  }
}
