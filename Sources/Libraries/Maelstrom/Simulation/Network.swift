import FastJSON
import MKNodeServices
import MKPlatform

// This is a discrete-event simulation. Simultaneous events run in the order in which they were scheduled. A
// node runs until it is idle, and its output becomes new events. Everything runs on the calling thread and
// all randomness derives from one seed, so a seed reproduces a run byte for byte.

/// A deterministic simulation of nodes, clients and Maelstrom's services, for a program's own tests.
///
///     try Network.simulate(seeds: 1_000, nodes: 5, Broadcast.program) { network in
///       network.latency = .exponential(mean: .milliseconds(100))
///       let client = network.client()
///       try client.call("broadcast", ["message": 17], to: "n0")
///       network.partition(["n0", "n1"], ["n2", "n3", "n4"])
///       network.run(for: .seconds(10))
///       network.heal()
///       network.run(for: .seconds(2))
///       for name in network.names {
///         let messages = try client.call("read", to: name).value("messages", as: [Int].self)
///         try network.require(messages == [17], "\(name) has not received it")
///       }
///     }
///
/// The simulation runs in one process and in virtual time, so idle periods cost nothing. Code that a program
/// runs on other threads is not simulated, and a plain `Task` may run there. Start background work with
/// `node.after(.zero)`. The seed does not determine the order of a `Dictionary` or a `Set`.
public final class Network {
  /// The seed from which all randomness in the simulation derives.
  public let seed: UInt64
  /// The names of the nodes: n0, n1, and so on.
  public let names: [String]

  /// The latency of messages between nodes, and between nodes and services.
  public var latency = Latency.constant(.zero)
  /// The fraction of messages between nodes that are lost, in 0...1.
  public var lossRate = 0.0
  /// The fraction of messages between nodes that are duplicated, in 0...1.
  public var duplicationRate = 0.0
  /// Transforms each line except `init` before a node receives it, to test bad input.
  package var alter: ((_ line: [UInt8]) -> [UInt8])?
  /// The number of messages sent between nodes, and between nodes and services.
  ///
  /// It corresponds to Maelstrom's `:net :servers :msg-count`.
  public internal(set) var serverMessageCount = 0
  /// The lines that nodes have written to standard error, oldest first, each prefixed with the node's name.
  public internal(set) var logLines: [String] = []

  enum Event {
    case message([UInt8], from: String, to: String)
    case wake(String)
    /// The next line of a node's output is read.
    case readLine(String)
    case action(() -> Void)
  }

  let nodeNames: Set<String>
  let clock = SimulatedClock()
  var random: NodeRandom
  var events = EventQueue<Event>()
  var nodes: [String: SimulatedNode] = [:]
  var services: Services
  var clients: [String: NetworkClient] = [:]
  /// The blocked links, each as `[receiver, sender]`.
  var blockedLinks: Set<[String]> = []
  /// The links with a limited speed, each under `[receiver, sender]`.
  package internal(set) var limitedLinks: [[String]: LimitedLink] = [:]
  /// The links whose messages share their speed, each under `[receiver, sender]`.
  package internal(set) var sharedLinks: [[String]: SharedLink] = [:]
  /// The number of calls to `heal`, which invalidates partition changes scheduled before the latest call.
  var healCount = 0
  /// Nanoseconds between two lines, for each node whose output is read slowly.
  var readingIntervals: [String: UInt64] = [:]
  /// The number of starts and restarts of all nodes.
  private var startCount: Int = 0
  private let makeNode: NodeMaker

  package typealias NodeMaker =
    (_ name: String, _ clock: SimulatedClock, _ seed: UInt64) throws -> SimulatedNode

  /// Creates a simulated network of nodes that all run the same program, in virtual time.
  ///
  /// - Parameters:
  ///   - seed: determines all random choices; equal seeds produce equal runs.
  ///   - count: the number of nodes.
  ///   - options: the options of each node.
  ///   - program: registers the handlers and timers of each node; called again when a node restarts.
  /// - Returns: the network, in which every node has received `init`.
  /// - Throws: any error that `program` throws.
  public static func simulated(
    seed: UInt64, nodes count: Int, options: NodeOptions = NodeOptions(),
    _ program: @escaping @Sendable (isolated Node) throws -> Void
  ) throws -> Network {
    try Network(seed: seed, nodes: count) { _, clock, seed in
      try SimulatedNode(options, on: clock, seed: seed, program)
    }
  }

  /// Creates a network of arbitrary nodes.
  ///
  /// `makeNode` creates the node with a given name, and is called again when that node restarts.
  ///
  /// - Throws: any error that `makeNode` throws.
  package init(seed: UInt64, nodes count: Int, _ makeNode: @escaping NodeMaker) throws {
    precondition(count > 0, "a network needs at least one node")
    self.seed = seed
    random = NodeRandom(seed: seed)
    names = (0..<count).map { "n\($0)" }
    nodeNames = Set(names)
    services = Services(seed: random.next())
    self.makeNode = makeNode
    for name in names { try start(name) }
  }

  deinit {
    for node in nodes.values { node.kill() }
  }

  // MARK: Time

  /// The virtual time that has elapsed since the simulation started.
  public var time: Duration { .nanoseconds(Int64(clamping: clock.now.nanoseconds)) }

  /// Advances virtual time by a duration, processing all events that become due.
  public func run(for duration: Duration) {
    run(atMost: duration) { false }
  }

  /// Advances virtual time until a condition holds or the duration has elapsed.
  ///
  /// - Returns: whether the condition holds.
  @discardableResult
  public func run(atMost duration: Duration, until isDone: () -> Bool) -> Bool {
    let end = clock.now + duration.nanoseconds
    while !isDone() {
      guard let (event, due) = events.popDue(at: end) else {
        // An action that waits for a reply may have advanced the clock beyond the end.
        clock.move(to: max(end, clock.now))
        break
      }
      clock.move(to: max(due, clock.now))
      serve(event)
    }
    return isDone()
  }

  /// Whether no events are scheduled.
  package var isQuiescent: Bool { events.next == nil }

  /// Schedules an action to run after a delay in virtual time.
  ///
  /// If the action advances the time, as `NetworkClient.call` does, the enclosing run lasts until it returns.
  public func after(_ delay: Duration, _ action: @escaping () -> Void) {
    events.add(.action(action), at: clock.now + delay.nanoseconds)
  }

  private func serve(_ event: Event) {
    switch event {
    case .message(let line, let sender, let receiver): deliver(line, from: sender, to: receiver)
    case .wake(let name):
      if let node = nodes[name], node.wakeTime.map({ $0 <= clock.now }) == true {
        node.wakeTime = nil
        runNode(name)
      }
    case .readLine(let name): readLine(of: name)
    case .action(let action): action()
    }
  }

  // MARK: Nodes

  /// Starts a node and sends it `init`.
  func start(_ name: String) throws {
    precondition(nodes[name] == nil, "\(name) is already running")
    let node = try makeNode(name, clock, random.next())
    node.host.wallClockSkew = Self.startTime + (wallClockSkews[name] ?? 0)
    node.host.isReadSlowly = readingIntervals[name] != nil
    nodes[name] = node
    let list = names.map { "\"\($0)\"" }.joined(separator: ",")
    let body =
      "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"\(name)\",\"node_ids\":[\(list)]}"
    // As in Maelstrom, each `init` and its reply take two numbers, so a node can recognise a restart.
    let line: String =
      "{\"id\":\(2 * startCount),\"src\":\"c0\",\"dest\":\"\(name)\",\"body\":\(body)}\n"
    startCount += 1
    runNode(name, input: Array(line.utf8))
  }

  /// The clock skew of each node's wall clock, in nanoseconds.
  var wallClockSkews: [String: UInt64] = [:]
  /// The wall-clock time at which simulations start: the beginning of 2026, in nanoseconds since 1970.
  static let startTime: UInt64 = 1_767_225_600_000_000_000

  /// Passes input to a node, runs the node, and routes its output.
  func runNode(_ name: String, input bytes: [UInt8] = []) {
    guard let node = nodes[name] else { return }
    node.work(on: bytes)
    // Discard the output of a node that was killed meanwhile.
    guard nodes[name] === node else { return }
    if !node.host.isReadSlowly {
      route(node.host.removeOutput(), of: name)
    } else if !node.isBeingRead {
      readLine(of: name)
    }
    logLines += node.host.removeLogLines().map { "\(name): \($0)" }
    guard !node.isPaused, !node.isWriting, let deadline = node.host.awaitedDeadline else { return }
    if node.wakeTime.map({ deadline < $0 }) ?? true {
      node.wakeTime = deadline
      events.add(.wake(name), at: deadline)
    }
  }

  /// Reads a line of a node whose output is read slowly, and schedules the next read.
  private func readLine(of name: String) {
    guard let node = nodes[name], let interval = readingIntervals[name] else { return }
    let wasWriting = node.isWriting
    let line = node.host.removeLine()
    node.isBeingRead = line != nil
    guard let line else { return }
    events.add(.readLine(name), at: clock.now + interval)
    route(line, of: name)
    if wasWriting, !node.isWriting { runNode(name) }
  }
}
