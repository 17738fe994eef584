import FastJSON
import FastJSONCoding
import MKPlatform

// A node is an actor whose executor is the loop that reads its input (`NodeExecutor`). A program is a
// function isolated to that actor and called once, before any input is read. The closures that it creates are
// isolated to the node too, so the variables that they share need no lock or actor of their own, and the
// compiler ensures that no other code accesses them.

/// A Maelstrom node, which handles requests and exchanges messages with other nodes and services.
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
/// Handlers, timers and replies to calls are processed one at a time, in arrival order, on the thread that
/// called `run`. Others can run while a handler waits for a reply or a timer. If a task runs for about a second, or
/// is suspended tens of thousands of times, without such a wait, handlers can interleave until no task is running.
///
/// The node replies to `init` itself, and with error 10 to a type that has no handler. If a handler throws an
/// `RPCError`, that error is the reply; any other error becomes error 13. A handler for `init` starts after the
/// node's own reply and before the actions of `onInit`, and its replies are not sent. If it suspends, those actions
/// and other handlers can run in the meantime.
///
/// After a restart, the node drops the requests that clients have sent before its `init`, because those clients may
/// be gone.
public actor Node {
  nonisolated let executor: NodeExecutor
  nonisolated let options: NodeOptions
  /// The host's monotonic clock and wall clock.
  nonisolated let clock: @Sendable () -> Instant
  nonisolated let wallClock: @Sendable () -> Instant
  /// Returns the number of bytes that the host has written and its reader has not consumed yet.
  private nonisolated let unreadByteCount: @Sendable () -> Int
  /// Writes a line to the host's standard error.
  private nonisolated let writeStandardError: @Sendable (String) -> Void

  /// The serial executor that runs the node's jobs on the node's thread.
  public nonisolated var unownedExecutor: UnownedSerialExecutor {
    // SAFETY: the node retains its executor, and each of its jobs retains the node.
    unsafe executor.asUnownedSerialExecutor()
  }

  /// The node's name; empty before `init`.
  public internal(set) var name = ""
  /// The names of all nodes, including this one, in the order given by `init`.
  public internal(set) var names: [String] = []
  /// The node's random number generator, which is deterministic for a given simulation seed.
  public var random: NodeRandom

  let handlers = Handlers()
  var initialActions: [Action] = []
  var timers = NodeTimers()
  var calls = CallTable()
  var output: NodeOutput = NodeOutput()
  /// Lines to nodes and services that are buffered until `canSend` is set.
  ///
  /// They lack their `linePrefix`, which is not known before `init`.
  var bufferedLines: [[UInt8]] = []
  var canSend = false
  /// The start of each line, up to the value of `dest`; empty before `init`.
  var linePrefix: [UInt8] = []
  /// When the current batch was read.
  var now = Instant(nanoseconds: 0)

  init(
    _ options: NodeOptions, seed: UInt64, clock: @escaping @Sendable () -> Instant,
    wallClock: @escaping @Sendable () -> Instant,
    unreadByteCount: @escaping @Sendable () -> Int,
    writeStandardError: @escaping @Sendable (String) -> Void, wake: @escaping @Sendable () -> Void
  ) {
    self.options = options
    self.clock = clock
    self.wallClock = wallClock
    self.unreadByteCount = unreadByteCount
    self.writeStandardError = writeStandardError
    random = NodeRandom(seed: seed)
    executor = NodeExecutor(wake: wake)
  }

  /// The names of all other nodes.
  public var peers: [String] { names.filter { $0 != name } }

  /// The time on the node's monotonic clock, measured from a point before the node started.
  public var time: Duration { .nanoseconds(Int64(clamping: clock().nanoseconds)) }

  /// The wall-clock time since 1970, which may be inaccurate or jump backwards.
  public var timeSince1970: Duration {
    .nanoseconds(Int64(clamping: wallClock().nanoseconds))
  }

  // MARK: Handlers

  /// Registers the handler for messages of a type.
  ///
  /// - Precondition: the type has no handler yet.
  public func on(_ type: String, _ handler: @escaping (Message) throws -> Reply) {
    handlers.add(type, .immediate(handler))
  }

  /// Registers an asynchronous handler for messages of a type.
  ///
  /// Each message is handled in its own task, on the node's thread.
  ///
  /// - Precondition: the type has no handler yet.
  @_disfavoredOverload
  public func on(
    _ type: String,
    _ handler: nonisolated(nonsending) @escaping (Message) async throws -> Reply
  ) {
    handlers.add(type, .suspending(handler))
  }

  /// Adds an action that runs after the node has replied to `init` and knows its name.
  ///
  /// Actions run in the order in which they were added.
  public func onInit(_ action: @escaping () throws -> Void) {
    initialActions.append(.immediate(action))
  }

  /// Adds an asynchronous action that starts after the node has replied to `init` and knows its name.
  ///
  /// Actions start in the order in which they were added.
  @_disfavoredOverload
  public func onInit(_ action: nonisolated(nonsending) @escaping () async throws -> Void) {
    initialActions.append(.suspending(action))
  }

  // MARK: Sending

  /// Sends a message with the given type and members to a node or a service, without expecting a reply.
  ///
  /// Messages sent before or right after `init` are buffered; see `NodeOptions.sendsImmediately`. If a member
  /// cannot be encoded, the message is dropped and reported on standard error.
  ///
  /// - Complexity: O(n) in the bytes of the message.
  public func send(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable> = [:],
    to destination: String
  ) {
    send(Body(type, members), to: destination)
  }

  /// Sends a message with the given body to a node or a service, without expecting a reply.
  ///
  /// Messages sent before or right after `init` are buffered; see `NodeOptions.sendsImmediately`. If a member
  /// cannot be encoded, the message is dropped and reported on standard error.
  public func send(_ body: Body, to destination: String) {
    do {
      try write(body, to: destination, messageID: nil)
    } catch {
      writeLog("dropped a message of type \"\(body.type)\" that cannot be encoded: \(error)")
    }
  }

  /// Sends a reply with the given type and members to a message whose handler returned `.nothing`.
  ///
  /// Nothing is sent if the message has no `msg_id`, or if its client has timed out
  /// (`NodeOptions.clientTimeout`).
  public func reply(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable> = [:],
    to message: Message
  ) {
    reply(Body(type, members), to: message)
  }

  /// Returns whether output written more than 20 ms ago is still unread, as happens when Maelstrom is busy.
  ///
  /// Check this before retransmitting a message or sending one that is not urgent. While the output is backed
  /// up, such a message only delays the replies behind it.
  public func isOutputWaiting() -> Bool {
    output.written.byteCount - unreadByteCount() < output.written.oldByteCount(at: clock())
  }

  /// Writes a line to standard error, which Maelstrom saves as the node's log.
  ///
  /// The line is written at once, so it survives a trap later in the same handler.
  ///
  /// The node does not wait for a full pipe or socket. There, a line may be dropped, and one of more than 4,096
  /// bytes may be truncated, or mixed with the lines of other processes. A file or a terminal gets a line in one
  /// write. Lines are dropped while a terminal is stopped, but one whose reader has stalled can block the node.
  public func writeLog(_ line: String) {
    if !options.isQuiet { writeStandardError(line) }
  }
}
