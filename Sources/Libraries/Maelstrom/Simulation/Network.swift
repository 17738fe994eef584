import FastJSON
import NodeServices
import Platform

// Everything that happens is an event at a time; events of the same time happen in the order in which
// they were added. A node is served until it rests, and what it has written becomes new events. All of
// it is done by the thread that calls, and whatever is random comes from one seed: so the same seed gives
// the same run, to the last byte.

/// Nodes, clients and Maelstrom's services in one process, in virtual time: for a program's own tests.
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
///         try network.require(messages == [17], "\(name) has not heard of it")
///       }
///     }
///
/// An hour in which nothing happens takes no time. Code that a program runs on other threads or in detached tasks
/// is not simulated.
public final class Network {
  /// The seed of everything that is random here.
  public let seed: UInt64
  /// The names of the nodes: n0, n1, and so on.
  public let names: [String]

  /// How long messages between nodes, and between nodes and services, take.
  public var latency = Latency.constant(.zero)
  /// The share of messages between nodes that are lost, in 0...1.
  public var lossRate = 0.0
  /// The share of messages between nodes that come twice, in 0...1.
  public var duplicationRate = 0.0
  /// Changes each line but `init` before a node gets it, to test bad input.
  package var alter: ((_ line: [UInt8]) -> [UInt8])?
  /// How many messages nodes have sent to each other and to services, and services to nodes: Maelstrom's
  /// `:net :servers :msg-count`.
  public internal(set) var serverMessageCount = 0
  /// The lines that nodes have written to standard error, with their names; the newest last.
  public internal(set) var notes: [String] = []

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
  /// Pairs of a receiver and the sender that it does not hear.
  var cuts: Set<[String]> = []
  /// Counts calls of `heal`; a change of the partition that was scheduled before the last one is void.
  var healCount = 0
  /// Nanoseconds between two lines, for each node whose output is read slowly.
  var readingIntervals: [String: UInt64] = [:]
  private let makeNode: NodeMaker

  package typealias NodeMaker =
    (_ name: String, _ clock: SimulatedClock, _ seed: UInt64) throws -> SimulatedNode

  /// A network of nodes that run the same program, in virtual time.
  ///
  /// - Parameters:
  ///   - seed: decides everything that is random; the same seed gives the same run.
  ///   - count: how many nodes there are.
  /// - Throws: what the program throws.
  public static func simulated(
    seed: UInt64, nodes count: Int, options: NodeOptions = NodeOptions(),
    _ program: @escaping @Sendable (isolated Node) throws -> Void
  ) throws -> Network {
    try Network(seed: seed, nodes: count) { _, clock, seed in
      try SimulatedNode(options, on: clock, seed: seed, program)
    }
  }

  /// A network of any nodes.
  ///
  /// - Parameter makeNode: makes the node of a name, also when it is started again.
  /// - Throws: what `makeNode` throws.
  package init(seed: UInt64, nodes count: Int, _ makeNode: @escaping NodeMaker) throws {
    precondition(count > 0, "a network has nodes")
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

  /// How long the simulation has run, in virtual time.
  public var time: Duration { .nanoseconds(Int64(clamping: clock.now.nanoseconds)) }

  /// Lets time pass, with all that happens in it.
  public func run(for duration: Duration) {
    run(atMost: duration) { false }
  }

  /// Lets time pass until a condition holds, at most for a duration.
  ///
  /// - Returns: whether it holds.
  @discardableResult
  public func run(atMost duration: Duration, until isDone: () -> Bool) -> Bool {
    let end = clock.now + duration.nanoseconds
    while !isDone() {
      guard let (event, due) = events.takeDue(at: end) else {
        clock.move(to: end)
        break
      }
      clock.move(to: max(due, clock.now))
      serve(event)
    }
    return isDone()
  }

  /// Whether nothing is left that will happen by itself.
  package var isAtRest: Bool { events.next == nil }

  /// Runs an action after a delay.
  public func after(_ delay: Duration, _ action: @escaping () -> Void) {
    events.add(.action(action), at: clock.now + delay.nanoseconds)
  }

  private func serve(_ event: Event) {
    switch event {
    case .message(let line, let sender, let receiver): deliver(line, from: sender, to: receiver)
    case .wake(let name):
      if let node = nodes[name], node.wakeTime.map({ $0 <= clock.now }) == true {
        node.wakeTime = nil
        give([], to: name)
      }
    case .readLine(let name): readLine(of: name)
    case .action(let action): action()
    }
  }

  // MARK: Nodes

  /// Starts a node, and says `init` to it.
  func start(_ name: String) throws {
    precondition(nodes[name] == nil, "\(name) runs already")
    let node = try makeNode(name, clock, random.next())
    node.host.wallClockLead = Self.dayOne + (wallClockLeads[name] ?? 0)
    node.host.isReadSlowly = readingIntervals[name] != nil
    nodes[name] = node
    let list = names.map { "\"\($0)\"" }.joined(separator: ",")
    let body =
      "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"\(name)\",\"node_ids\":[\(list)]}"
    give(Array("{\"id\":0,\"src\":\"c0\",\"dest\":\"\(name)\",\"body\":\(body)}\n".utf8), to: name)
  }

  /// How far the wall clocks are ahead, in nanoseconds.
  var wallClockLeads: [String: UInt64] = [:]
  /// The beginning of 2026, when simulations begin by the wall clocks: nanoseconds since 1970.
  static let dayOne: UInt64 = 1_767_225_600_000_000_000

  /// Gives a node input, lets it work, and routes its output.
  func give(_ bytes: [UInt8], to name: String) {
    guard let node = nodes[name] else { return }
    node.work(on: bytes)
    // What a node has written when it is killed does not leave it.
    guard nodes[name] === node else { return }
    if !node.host.isReadSlowly {
      route(node.host.takeOutput(), of: name)
    } else if !node.isBeingRead {
      readLine(of: name)
    }
    notes += node.host.takeNotes().map { "\(name): \($0)" }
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
    let line = node.host.takeLine()
    node.isBeingRead = line != nil
    guard let line else { return }
    events.add(.readLine(name), at: clock.now + interval)
    route(line, of: name)
    if wasWriting, !node.isWriting { give([], to: name) }
  }
}
