import LogStore
import Maelstrom
import Platform
import TestSupport

@testable import Node

/// A whole kafka cluster in a simulated network, with clients and faults; what the clients see goes to a
/// `ClusterChecker`.
final class ClusterSimulation {
  struct Plan {
    var nodeCount = 2
    var keyCount = 2
    var latency = Latency.constant(.zero)
    /// The fractions of the messages between nodes that are lost and duplicated.
    var lossRate = 0.0
    var duplicationRate = 0.0
    /// The mean time between two changes of the partitions; nil disables partitions.
    var partitionInterval: Duration?
    /// The duration of a node's occasional pauses; nil disables pauses.
    var pause: Duration?
    /// Whether nodes have a journal, crash occasionally, and restart from it.
    var hasCrashes = false
    /// Whether a crash of node 0 may also wipe its journal.
    var hasWipes = false
    /// Whether clients send to a wiped node before it has learned that it was wiped.
    var sendsToWipedNode = false
    var options = ReplicationOptions()
    /// The line limit of the last node, if it is higher than that of the others.
    var lastLineByteCountMax: Int?
    var logByteCountMax = Int.max
    var pollByteCountMax = 16 << 20
    /// How long clients are busy.
    var duration = Duration.seconds(5)
    /// Requests per second.
    var rate = 50
    /// The percentage of requests that go to node 0 regardless of their client.
    var skew = 0
    /// Bytes of padding of a record, at most.
    var paddingMax = 0
    /// Bytes of padding of every key.
    var keyPadding = 0

    /// Draws a random plan.
    static func random(_ random: inout SeededGenerator) -> Plan {
      var plan = Plan()
      plan.nodeCount = random.pick([2, 2, 3, 3, 5])
      plan.keyCount = random.pick([1, 2, 5])
      let mean = Duration.milliseconds(random.pick([1, 5, 30, 100, 400]))
      plan.latency = random.pick([
        .constant(.zero), .constant(mean), .uniform(mean: mean), .exponential(mean: mean),
        .exponential(mean: mean),
      ])
      plan.lossRate = random.pick([0, 0, 0.05, 0.1, 0.3])
      plan.duplicationRate = random.pick([0, 0, 0.1, 0.3])
      plan.partitionInterval = random.pick([nil, .milliseconds(200), .seconds(1), .seconds(3)])
      plan.pause = random.pick([nil, nil, .milliseconds(50), .seconds(1), .seconds(4)])
      plan.hasCrashes = random.oneIn(3)
      plan.duration = .seconds(random.pick([2, 5, 12]))
      plan.rate = random.pick([5, 20, 60])
      plan.skew = random.pick([0, 0, 60, 100])
      plan.hasWipes = plan.hasCrashes && random.oneIn(2)
      plan.sendsToWipedNode = random.oneIn(2)
      if random.oneIn(2) { plan.drawLimits(&random) }
      plan.options.interval = random.pick([10, 40, 40, 200]) * 1_000_000
      return plan
    }

    /// Draws every size limit independently, so small that updates are split, dropped and refused.
    private mutating func drawLimits(_ random: inout SeededGenerator) {
      func draw(_ range: ClosedRange<Int>, or normal: Int) -> Int {
        random.oneIn(3) ? normal : Int.random(in: range, using: &random)
      }
      options.lineByteCountMax = draw(640...3_000, or: options.lineByteCountMax)
      options.messageByteCountMax = draw(300...2_000, or: options.messageByteCountMax)
      options.windowByteCountMax = draw(1_000...3_000, or: options.windowByteCountMax)
      options.heldByteCountMax = draw(500...6_000, or: options.heldByteCountMax)
      options.probeByteCountMax = draw(150...1_000, or: options.probeByteCountMax)
      options.promptByteCount = draw(100...1_000, or: options.promptByteCount)
      options.waitingByteCountMax = draw(1_000...20_000, or: options.waitingByteCountMax)
      pollByteCountMax = draw(2_000...20_000, or: pollByteCountMax)
      let fixedByteCount = 600_000 + nodeCount * 180_000
      logByteCountMax = draw(fixedByteCount...fixedByteCount + 200_000, or: logByteCountMax)
      keyPadding = random.pick([0, 0, 10])
      paddingMax = 60
      guard options.lineByteCountMax <= 3_000 else { return }
      if random.oneIn(3) {
        lastLineByteCountMax = random.pick([5_000, ReplicationOptions.defaultLineByteCountMax])
      } else if random.oneIn(2) {
        // The longest records fit into a request, but not into a message.
        paddingMax = options.lineByteCountMax - 250
      }
    }
  }

  let plan: Plan
  let network: Network
  private let client: NetworkClient
  private var random: SeededGenerator
  let states: [NodeState]
  private var paused: Set<Int> = []
  private var isHealed = false
  private var hasSentToWipedNode = false
  private(set) var checker: ClusterChecker
  private(set) var requestCount = 0
  /// How long after the last fault every record that was acknowledged could be polled everywhere.
  private(set) var convergenceTime: Duration?
  /// Called before each event, for measurements.
  var watch: (ClusterSimulation) -> Void = { _ in }

  init(_ plan: Plan, seed: UInt64) throws {
    self.plan = plan
    random = SeededGenerator(seed: seed)
    checker = ClusterChecker(nodeCount: plan.nodeCount)
    let states = (0..<plan.nodeCount).map { _ in NodeState(hasJournal: plan.hasCrashes) }
    self.states = states
    network = try Network(seed: seed, nodes: plan.nodeCount) { name, clock, _ in
      let node = Int(name.dropFirst()) ?? 0
      var cluster = ClusterOptions(
        replication: plan.options, incarnation: Int64(node + 1 + 100 * states[node].wipeCount))
      if node == plan.nodeCount - 1, let limit = plan.lastLineByteCountMax {
        cluster.replication.lineByteCountMax = limit
      }
      return SimulatedNode(
        on: clock, cluster, states[node], logByteCountMax: plan.logByteCountMax,
        pollByteCountMax: plan.pollByteCountMax)
    }
    client = network.client()
    network.latency = plan.latency
    network.lossRate = plan.lossRate
    network.duplicationRate = plan.duplicationRate
  }

  /// Runs the clients for a while, ends all faults, and waits until the nodes are quiescent.
  func run() throws {
    startFaults()
    let mean = 1_000_000 / plan.rate
    while network.time < plan.duration, checker.failures.isEmpty {
      try request()
      pass(.microseconds(Int.random(in: 0...2 * mean, using: &random)))
    }
    heal()
    let end = network.time
    if settle(until: { self.isConverged || self.hasConflict }) {
      convergenceTime = network.time - end
    }
    guard settle(until: { self.network.isQuiescent }) else {
      return checker.fail("the cluster is not silent \(network.time - end) after the last fault")
    }
    if hasConflict { try checkConflict() } else { try checkFinalState() }
    for (node, state) in states.enumerated() {
      if let problem = state.problem { checker.fail(problem) }
      // A node cannot know of a lower limit before the first message of that peer.
      let limit = node == plan.nodeCount - 1 ? plan.lastLineByteCountMax : nil
      if state.longestMessage > limit ?? plan.options.lineByteCountMax {
        checker.fail("node \(node) has sent a line of \(state.longestMessage) bytes")
      }
    }
  }

  var hasConflict: Bool { states.contains { $0.membership == .conflicted } }

  /// Advances time until a condition holds.
  @discardableResult
  private func pass(_ duration: Duration, until isDone: () -> Bool = { false }) -> Bool {
    network.run(atMost: duration) {
      watch(self)
      return isDone()
    }
  }

  /// Advances time until a condition holds, for at most `silenceLimit`.
  ///
  /// It gives up after two minutes without a new acknowledgement, because simulating a livelock for the entire
  /// limit takes minutes of real time.
  private func settle(until isDone: () -> Bool) -> Bool {
    let end = network.time + silenceLimit
    var progress: [Int64] = []
    while network.time < end, states.map(\.acknowledgedFloorSum) != progress {
      progress = states.map(\.acknowledgedFloorSum)
      if pass(min(.seconds(120), end - network.time), until: isDone) { return true }
    }
    return false
  }

  /// The time within which the cluster must become quiescent.
  ///
  /// If messages are so small that each carries one record and they are reordered, about one is
  /// applied per second. After a wipe all records are sent three times.
  private var silenceLimit: Duration { .seconds(120 + 3 * requestCount) }

  /// Whether a node's polls show the record at an offset.
  func shows(_ offset: Int64, of key: String, at node: Int) -> Bool {
    states[node].shows(offset, of: key)
  }

  /// Whether every record that was acknowledged can be polled everywhere.
  private var isConverged: Bool {
    checker.ends.allSatisfy { key, last in states.allSatisfy { $0.shows(last, of: key) } }
  }

  // MARK: Faults

  private func startFaults() {
    if let interval = plan.partitionInterval {
      inject(after: .zero) {
        self.partition()
        return interval * Double.random(in: 0...2, using: &self.random)
      }
    }
    if let pause = plan.pause {
      inject(after: .milliseconds(500)) {
        self.pause(for: pause)
        return (.seconds(1) + pause * 4) * Double.random(in: 0...1, using: &self.random)
      }
    }
    if plan.hasCrashes {
      inject(after: .milliseconds(100)) {
        self.crash()
        return .milliseconds(Int.random(in: 0...2_000, using: &self.random))
      }
    }
  }

  /// Injects a fault repeatedly; the closure returns the delay until the next injection.
  private func inject(after delay: Duration, _ fault: @escaping () -> Duration) {
    network.after(delay) {
      if !self.isHealed { self.inject(after: fault(), fault) }
    }
  }

  private func heal() {
    isHealed = true
    network.heal()
    network.lossRate = 0
    network.duplicationRate = 0
    for state in states { state.crash = nil }
  }

  private func partition() {
    let names = network.names.shuffled(using: &random)
    network.heal()
    switch Int.random(in: 0..<8, using: &random) {
    case 0: network.partition(Array(names[..<1]), Array(names[1...]))
    case 1:
      network.partition(Array(names[..<(names.count / 2)]), Array(names[(names.count / 2)...]))
    case 2: network.blockLink(from: names[0], to: names[1])
    case 3:
      // Each node receives only from its predecessor.
      for (index, sender) in names.enumerated() {
        for distance in 2..<max(names.count, 2) {
          network.blockLink(from: sender, to: names[(index + distance) % names.count])
        }
      }
    case 4:
      for (index, name) in names.enumerated() {
        for other in names[..<index] { network.blockLink(between: name, and: other) }
      }
    default: break
    }
  }

  /// A node that serves clients; nil if the one that was drawn does not.
  private func drawNode() -> Int? {
    let node = Int.random(in: 0..<plan.nodeCount, using: &random)
    return serves(node) ? node : nil
  }

  private func serves(_ node: Int) -> Bool {
    !paused.contains(node) && network.isRunning("n\(node)")
  }

  private func pause(for duration: Duration) {
    guard let node = drawNode() else { return }
    paused.insert(node)
    network.pause("n\(node)")
    network.after(duration) {
      self.paused.remove(node)
      self.network.resume("n\(node)")
    }
  }

  private func crash() {
    guard let node = drawNode() else { return }
    if Bool.random(using: &random) {
      crash(node)
    } else {
      // Crash after the node's next step, before that step's output is sent.
      states[node].crash = { self.crash(node) }
    }
  }

  /// Kills a node, which retains its durable frames and possibly some others.
  private func crash(_ node: Int) {
    states[node].crash = nil
    states[node].loseSome(&random)
    network.kill("n\(node)")
    // A further wipe would remove the evidence of a conflict.
    if plan.hasWipes, node == 0, !hasSentToWipedNode, Bool.random(using: &random) {
      states[0].wipe()
      checker.forget(node: 0)
    }
    network.after(.milliseconds(Int.random(in: 0...1_500, using: &random))) {
      do {
        try self.network.restart("n\(node)")
      } catch {
        self.checker.fail("\(error)")
      }
    }
  }

  // MARK: Clients

  private var keys: [String] {
    (0..<plan.keyCount).map { "k\($0)" + String(repeating: "\"", count: plan.keyPadding) }
  }

  private func request() throws {
    requestCount += 1
    let key = keys[Int.random(in: 0..<plan.keyCount, using: &random)]
    let client = Int.random(in: 0..<2 * plan.nodeCount, using: &random)
    // Even-numbered clients stay with one node; the others choose a random node each time.
    var node = client / 2
    if client % 2 == 1 { node = Int.random(in: 0..<plan.nodeCount, using: &random) }
    if Int.random(in: 0..<100, using: &random) < plan.skew { node = 0 }
    guard serves(node) else { return }
    switch Int.random(in: 0..<10, using: &random) {
    case 0..<5:
      if states[node].wipeCount > 0, states[node].membership == .joining {
        guard plan.sendsToWipedNode else { return }
        hasSentToWipedNode = true
      }
      let value = checker.nextValue()
      let padding = String(
        repeating: "x", count: Int.random(in: 0...plan.paddingMax, using: &random))
      try ask(
        node, .send(key: key, value: value, client: client),
        Body("send", ["key": key, "msg": "\(value) \(padding)"]))
    case 5..<8:
      let from = checker.nextOffset(client, key, isAnywhere: random.oneIn(4), &random)
      try poll(node, key, from: from, client: client)
    case 8:
      guard let offset = checker.offsetToCommit(client, key) else { return }
      try ask(
        node, .commit(key: key, offset: offset),
        Body("commit_offsets", ["offsets": [key: offset]]))
    default:
      try ask(node, .list(key: key), Body("list_committed_offsets", ["keys": [key]]))
      // A listed offset can be polled at that node, unless a wipe has removed the record.
      if serves(node), states[0].wipeCount == 0, let listed = checker.listedElsewhere(key, at: node)
      {
        try poll(node, key, from: listed, client: nil)
        if serves(node) { checker.expectListedIsThere(listed, key, at: node) }
      }
    }
  }

  private func poll(_ node: Int, _ key: String, from offset: Int64, client: Int?) throws {
    try ask(
      node, .poll(key: key, from: offset, client: client),
      Body("poll", ["offsets": [key: offset]]))
  }

  /// Sends a request to a node, which must reply at once regardless of the network, unless it
  /// crashes.
  private func ask(_ node: Int, _ request: ClusterChecker.Request, _ body: Body) throws {
    checker.record(request, of: node)
    let number = try client.send(body, to: "n\(node)")
    network.run(for: .zero)
    do {
      if let answer = try client.takeReply(to: number) {
        try checker.record(answer, to: request, from: node)
      } else if network.isRunning("n\(node)") {
        checker.fail("node \(node) does not answer \(request)")
      }
    } catch let error as RPCError {
      if isExpected(error, from: node) { return checker.recordRefusal(of: request) }
      checker.fail("node \(node) answers \(request) with \(error)")
    }
  }

  /// Whether the plan or the state of a node explains an error.
  private func isExpected(_ error: RPCError, from node: Int) -> Bool {
    [
      ("assigned offsets twice", states[node].membership == .conflicted),
      ("fetching its records", states[node].wipeCount > 0),
      ("too many records wait", plan.options.waitingByteCountMax < 1 << 30),
      ("--max-log-bytes", plan.logByteCountMax < .max),
      ("too long or too deep", plan.paddingMax > 60),
    ].contains { text, isPossible in isPossible && error.text.contains(text) }
  }

  /// Checks that a conflict has a cause, that all nodes have reported it, and that the wiped node has stopped.
  ///
  /// The records of the nodes differ after a conflict, so what clients have seen is not judged.
  private func checkConflict() throws {
    checker = ClusterChecker(nodeCount: plan.nodeCount)
    if !hasSentToWipedNode { checker.fail("there is a conflict without a cause") }
    for (node, state) in states.enumerated() {
      if state.errors.allSatisfy({ !$0.contains("assigned offsets twice") }) {
        checker.fail("node \(node) has not reported the conflict")
      }
      if (state.membership == .conflicted) != (node == 0) {
        checker.fail("the wrong node has stopped")
      }
    }
    let number = try client.send(Body("poll", ["offsets": ["k0": 0]]), to: "n0")
    network.run(for: .zero)
    if (try? client.takeReply(to: number)) != nil { checker.fail("the wiped node still serves") }
  }

  /// Reads all logs and commits from every node once the cluster is quiescent.
  private func checkFinalState() throws {
    let before = network.serverMessageCount
    for node in 0..<plan.nodeCount {
      for key in keys {
        var from: Int64? = 0
        while let offset = from, checker.failures.isEmpty {
          try ask(node, .final(key: key, from: offset), Body("poll", ["offsets": [key: offset]]))
          from = checker.lastPoll.last.map { $0.offset + 1 }
        }
        try ask(node, .finalList(key: key), Body("list_committed_offsets", ["keys": [key]]))
      }
    }
    if network.serverMessageCount != before {
      checker.fail("polls and lists caused messages between nodes")
    }
    if client.hasUnmatchedReply { checker.fail("a node answers what was not asked") }
    for error in states.flatMap(\.errors) { checker.fail(error) }
    checker.finish()
  }
}
