import FastJSON
import FastJSONCoding
import Platform

// A node is an actor whose executor is the loop that reads its input (`NodeExecutor`). A program is a
// function isolated to it, called once, before anything is read; the closures that it makes are isolated
// to the node as well. So variables that they share need no lock and no actor of their own, and the
// compiler sees to it that no other code uses them.

/// A node of Maelstrom: receives messages, answers them, and talks to other nodes and to services.
///
///     try Node.run { node in
///       var messages: [RawJSON] = []
///       node.on("broadcast") { message in
///         messages.append(message["message"])
///         return .reply("broadcast_ok")
///       }
///       node.on("read") { _ in .reply("read_ok", ["messages": messages]) }
///     }
///
/// Handlers, timers and answers to calls run one at a time on the thread that called `run`, in the order in which
/// they came. While a handler awaits a call, others run.
///
/// The node answers `init` itself, and a type without a handler with error 10. If a handler throws an `RPCError`,
/// that is the answer; any other error becomes error 13.
public actor Node {
  nonisolated let executor: NodeExecutor
  nonisolated let options: NodeOptions
  /// The host's monotonic clock and wall clock.
  nonisolated let clock: @Sendable () -> Instant
  nonisolated let wallClock: @Sendable () -> Instant
  /// How much of what the host has written was not read yet, in bytes.
  private nonisolated let unreadByteCount: @Sendable () -> Int

  /// The thread that serves the node, as an executor.
  public nonisolated var unownedExecutor: UnownedSerialExecutor {
    // SAFETY: the node keeps its executor, and each job of the node keeps the node.
    unsafe executor.asUnownedSerialExecutor()
  }

  /// The node's name; empty before `init`.
  public internal(set) var name = ""
  /// The names of all nodes, its own included, in the order of `init`.
  public internal(set) var names: [String] = []
  /// Random numbers: the same in each run of a simulation with the same seed.
  public var random: NodeRandom

  let handlers = Handlers()
  var initialActions: [Action] = []
  var timers = NodeTimers()
  var calls = CallTable()
  var output: NodeOutput = NodeOutput()
  /// Lines to nodes and services that are held back until `maySpeak`.
  var held = JSONEmitter(capacity: 64)
  var maySpeak = false
  /// The start of each line, up to the value of `dest`; empty before `init`.
  var opening: [UInt8] = []
  /// When the current batch was read.
  var now = Instant(nanoseconds: 0)

  init(
    _ options: NodeOptions, seed: UInt64, clock: @escaping @Sendable () -> Instant,
    wallClock: @escaping @Sendable () -> Instant,
    unreadByteCount: @escaping @Sendable () -> Int, wake: @escaping @Sendable () -> Void
  ) {
    self.options = options
    self.clock = clock
    self.wallClock = wallClock
    self.unreadByteCount = unreadByteCount
    random = NodeRandom(seed: seed)
    executor = NodeExecutor(wake: wake)
  }

  /// The names of all other nodes.
  public var peers: [String] { names.filter { $0 != name } }

  /// The time on the node's monotonic clock, whose zero lies before the node's start.
  public var time: Duration { .nanoseconds(Int64(clamping: clock().nanoseconds)) }

  /// The time on the wall clock, which may be wrong or be set back.
  public var timeSince1970: Duration {
    .nanoseconds(Int64(clamping: wallClock().nanoseconds))
  }

  // MARK: Handlers

  /// Sets the handler for messages of a type.
  ///
  /// - Precondition: there is none yet.
  public func on(_ type: String, _ handler: @escaping (Message) throws -> Reply) {
    handlers.add(type, .immediate(handler))
  }

  /// Sets a handler that may wait for messages of a type.
  ///
  /// Each message gets a task of its own, on the node's thread.
  ///
  /// - Precondition: there is none yet.
  @_disfavoredOverload
  public func on(
    _ type: String,
    _ handler: nonisolated(nonsending) @escaping (Message) async throws -> Reply
  ) {
    handlers.add(type, .suspending(handler))
  }

  /// Adds an action that runs after `init` has been answered, when the node knows its name.
  ///
  /// Several actions run in the order in which they were added.
  public func onInit(_ action: @escaping () throws -> Void) {
    initialActions.append(.immediate(action))
  }

  /// Adds an action that may wait and runs after `init` has been answered.
  @_disfavoredOverload
  public func onInit(_ action: nonisolated(nonsending) @escaping () async throws -> Void) {
    initialActions.append(.suspending(action))
  }

  // MARK: Speaking

  /// Sends a message that expects no answer to a node or a service.
  ///
  /// Before any message but `init` has come, it is held back (`NodeOptions.speaksAtOnce`).
  ///
  /// - Complexity: O(n) in the bytes of the message.
  public func send(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable> = [:],
    to destination: String
  ) {
    send(Body(type, members), to: destination)
  }

  /// Sends a message that expects no answer.
  ///
  /// If a member cannot be encoded, nothing is sent, and a line on standard error says so.
  public func send(_ body: Body, to destination: String) {
    do {
      try write(body, to: destination, messageID: nil)
    } catch {
      note("dropped a message of type \"\(body.type)\" that cannot be encoded: \(error)")
    }
  }

  /// Answers a message whose handler has returned `.nothing`.
  ///
  /// Nothing is sent if no answer is expected, or if the client has given up waiting
  /// (`NodeOptions.replyPatience`).
  public func reply(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable> = [:],
    to message: Message
  ) {
    reply(Body(type, members), to: message)
  }

  /// Answers a message whose handler has returned `.nothing`.
  public func reply(_ body: Body, to message: Message) {
    answer(body, to: message)
  }

  /// Answers a message with an error.
  public func reply(_ error: RPCError, to message: Message) {
    answer(error, to: message)
  }

  /// Whether the node's output is read slowly, as by a busy Maelstrom: something that was written more than
  /// 20 ms ago still waits there.
  ///
  /// Ask this before you repeat a message or send one that can wait. It would only delay the replies after it.
  public func isOutputWaiting() -> Bool {
    output.written.byteCount - unreadByteCount() < output.written.oldByteCount(at: clock())
  }

  /// Writes a line to standard error, which Maelstrom keeps as the node's log.
  public func note(_ line: String) {
    output.notes.append(line)
  }
}
