import MKLinePipeline
import MKPlatform

/// A node in a simulated network, which runs any `Service` on its own host.
package final class SimulatedNode {
  /// The most turns at one instant of virtual time, which advances only while all nodes are idle.
  private static var turnCountMax: Int { 4_000_000 }

  package let host: SimulatedHost
  /// The executor of a program's node; nil for other services.
  private let executor: NodeExecutor?
  /// Runs one turn of the worker, and returns false if it was idle.
  private let turn: () -> Bool
  private let end: () -> Void
  private var isKilled = false
  /// The time of the scheduled wake-up; `nil` if there is none.
  var wakeTime: Instant?
  var isPaused = false
  /// Whether the read of its next line is scheduled.
  var isBeingRead = false

  /// Creates a node that runs a service.
  package init<S: Service & ~Copyable>(
    _ service: consuming S, on host: SimulatedHost, _ options: PipelineOptions = PipelineOptions()
  ) {
    var worker = Pipeline(service, on: host, options).soleWorker()
    self.host = host
    executor = nil
    turn = { worker.turn() == .served }
    end = {}
  }

  /// Creates a node that runs a program.
  init(
    _ options: NodeOptions, on clock: SimulatedClock, seed: UInt64,
    _ program: @Sendable (isolated Node) throws -> Void
  ) rethrows {
    let host = SimulatedHost(clock: clock)
    // The simulation is single-threaded, so `wake` has nothing to do.
    let node = Node(
      options, seed: seed, clock: { host.now }, wallClock: { host.wallClock },
      unreadByteCount: { host.unreadByteCount }, writeStandardError: { host.report($0) }, wake: {})
    var worker = try node.pipeline(on: host, program).soleWorker()
    self.host = host
    executor = node.executor
    turn = {
      node.executor.adopt()
      return worker.turn() == .served
    }
    end = {
      node.executor.adopt()
      node.executor.close()
      node.assumeIsolated { $0.removeClosures() }
    }
  }

  /// Passes input to the node and runs it until it is idle.
  ///
  /// - Returns: the node's output.
  package func serve(_ bytes: [UInt8]) -> [UInt8] {
    work(on: bytes)
    return host.removeOutput()
  }

  /// Passes input to the node and runs it until it is idle, paused, or blocked by its output.
  func work(on bytes: [UInt8]) {
    host.send(bytes)
    var turnCount = 0
    while !isPaused, !isKilled, !isWriting, turn() {
      // A turn that leaves jobs has run at least a slice of them, and each of its rounds counts as a turn.
      let hasJobs: Bool = executor?.hasJobs == true
      turnCount += hasJobs ? NodeExecutor.sliceRoundCount : 1
      guard turnCount < Self.turnCountMax else {
        let cause: String =
          hasJobs
          ? "a task never waits, but keeps yielding or calling actors; let it wait with node.sleep(for:)"
          : "a timer keeps firing without delay"
        // Unlike `precondition`, this prints its message in an optimised build too.
        fatalError("a node never becomes idle, so virtual time cannot advance: \(cause)")
      }
    }
  }

  /// Whether the node is blocked because its output pipe is full.
  var isWriting: Bool { host.unreadByteCount > Descriptor.defaultPipeByteCount }

  /// Stops the node immediately.
  func kill() {
    isKilled = true
    end()
  }
}

extension Node {
  /// Drops the program's closures, to break their reference cycle with the node.
  fileprivate func removeClosures() {
    handlers.removeAll()
    initialActions = []
    timers = NodeTimers()
    calls = CallTable()
  }
}
