import MKLinePipeline
import MKPlatform

extension Node {
  /// An error that stopped a node.
  public struct Failure: Error, CustomStringConvertible {
    /// A human-readable description of the failure.
    public let description: String
  }

  /// Runs a node on standard input and output, on the calling thread, until its input ends.
  ///
  /// SIGTERM and SIGINT end the input. The node then handles the messages that it has already read and
  /// returns; handlers that are still suspended are abandoned. If the input ends without a signal, tasks that are
  /// still running continue until two seconds pass without a reply. The node logs a line if it abandons one.
  ///
  /// - Parameter program: registers the node's handlers and timers; called once, before any input is read.
  /// - Throws: any error that `program` throws; `Failure` if reading or writing fails.
  public static func run(_ program: @Sendable (isolated Node) throws -> Void) throws {
    try run(NodeOptions(), program)
  }

  /// Runs a node with the given options on standard input and output, on the calling thread, until its input
  /// ends.
  ///
  /// SIGTERM and SIGINT end the input. The node then handles the messages that it has already read and
  /// returns; handlers that are still suspended are abandoned. If the input ends without a signal, tasks that are
  /// still running continue until two seconds pass without a reply. The node logs a line if it abandons one.
  ///
  /// - Parameters:
  ///   - options: the node's limits and settings.
  ///   - program: registers the node's handlers and timers; called once, before any input is read.
  /// - Throws: any error that `program` throws; `Failure` if reading or writing fails.
  public static func run(
    _ options: NodeOptions, _ program: @Sendable (isolated Node) throws -> Void
  ) throws {
    let host = ProcessHost(name: options.programName, isWakeable: true)
    let node = Node(
      options, seed: .random(in: .min ... .max), clock: { host.now }, wallClock: { WallClock.now },
      unreadByteCount: { host.unreadByteCount }, writeStandardError: { host.report($0) },
      wake: { host.wake() })
    let end = try node.pipeline(on: host, program).run()
    if let problem = end.problem { throw Failure(description: problem) }
  }

  /// Binds a new node to the calling thread, runs `program`, and returns the node's pipeline.
  nonisolated func pipeline(
    on host: any Host, _ program: @Sendable (isolated Node) throws -> Void
  ) rethrows -> Pipeline {
    executor.adopt()
    try assumeIsolated { try program($0) }
    var pipelineOptions = PipelineOptions()
    pipelineOptions.lineByteCountMax = options.lineByteCountMax
    pipelineOptions.isQuiet = options.isQuiet
    return Pipeline(NodeService(node: self, on: host), on: host, pipelineOptions)
  }
}
