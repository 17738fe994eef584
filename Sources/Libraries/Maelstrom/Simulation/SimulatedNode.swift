import LinePipeline
import Platform

/// A node of any service in a simulated network, on a host of its own.
package final class SimulatedNode {
  package let host: SimulatedHost
  /// Runs one turn of the worker; false if it had nothing to do.
  private let turn: () -> Bool
  private let end: () -> Void
  private var isKilled = false
  /// When it is to be woken; nil: not.
  var wakeTime: Instant?
  var isPaused = false
  /// Whether the read of its next line is scheduled.
  var isBeingRead = false

  /// A node that serves as `service` does.
  package init<S: Service & ~Copyable>(
    _ service: consuming S, on host: SimulatedHost, _ options: PipelineOptions = PipelineOptions()
  ) {
    var worker = Pipeline(service, on: host, options).soleWorker()
    self.host = host
    turn = { worker.turn() == .served }
    end = {}
  }

  /// A node that runs a program.
  init(
    _ options: NodeOptions, on clock: SimulatedClock, seed: UInt64,
    _ program: @Sendable (isolated Node) throws -> Void
  ) rethrows {
    let host = SimulatedHost(clock: clock)
    // There is one thread, so no other one ever has to be woken.
    let node = Node(
      options, seed: seed, clock: { host.now }, wallClock: { host.wallClock },
      unreadByteCount: { host.unreadByteCount }, wake: {})
    var worker = try node.pipeline(on: host, program).soleWorker()
    self.host = host
    turn = {
      node.executor.adopt()
      return worker.turn() == .served
    }
    end = {
      node.executor.adopt()
      node.executor.close()
      node.assumeIsolated { $0.forget() }
    }
  }

  /// Gives it input and lets it work until there is nothing left to do.
  ///
  /// - Returns: what it has written.
  package func serve(_ bytes: [UInt8]) -> [UInt8] {
    work(on: bytes)
    return host.takeOutput()
  }

  /// Gives it input and lets it work until it is idle, paused, or blocked by its output.
  func work(on bytes: [UInt8]) {
    host.send(bytes)
    var turnCount = 0
    while !isPaused, !isKilled, !isWriting, turn() {
      turnCount += 1
      precondition(turnCount < 1_000_000, "a node never rests: a timer sets itself to now")
    }
  }

  /// Whether it is blocked because its output pipe is full.
  var isWriting: Bool { host.unreadByteCount > Descriptor.defaultPipeByteCount }

  /// Ends it where it is.
  func kill() {
    isKilled = true
    end()
  }
}

extension Node {
  /// Drops the program's closures, to break their reference cycle with the node.
  fileprivate func forget() {
    handlers.removeAll()
    initialActions = []
    timers = NodeTimers()
    calls = CallTable()
  }
}
