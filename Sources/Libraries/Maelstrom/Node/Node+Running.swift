import LinePipeline
import Platform

extension Node {
  /// Why a node has failed.
  public struct Failure: Error, CustomStringConvertible {
    /// What went wrong, in words.
    public let description: String
  }

  /// Runs a node on standard input and standard output, on this thread, until its input ends.
  ///
  /// SIGTERM and SIGINT end the input. The node then answers what it has read and ends; handlers that still wait
  /// are dropped.
  ///
  /// - Parameter program: sets the node's handlers and timers; called once, before anything is read.
  /// - Throws: what `program` throws; `Failure` if reading or writing has failed.
  public static func run(_ program: @Sendable (isolated Node) throws -> Void) throws {
    try run(NodeOptions(), program)
  }

  /// Runs a node with options.
  public static func run(
    _ options: NodeOptions, _ program: @Sendable (isolated Node) throws -> Void
  ) throws {
    let host = ProcessHost(name: options.programName, isWakeable: true)
    let node = Node(
      options, seed: .random(in: .min ... .max), clock: { host.now }, wallClock: { WallClock.now },
      unreadByteCount: { host.unreadByteCount }, wake: { host.wake() })
    let end = try node.pipeline(on: host, program).run()
    if let problem = end.problem { throw Failure(description: problem) }
  }

  /// The pipeline of a node that has not begun, on the calling thread.
  nonisolated func pipeline(
    on host: any Host, _ program: @Sendable (isolated Node) throws -> Void
  ) rethrows -> Pipeline {
    executor.adopt()
    try assumeIsolated { try program($0) }
    var pipelineOptions = PipelineOptions()
    pipelineOptions.lineByteCountMax = options.lineByteCountMax
    pipelineOptions.isQuiet = options.isQuiet
    return Pipeline(NodeService(node: self), on: host, pipelineOptions)
  }
}
