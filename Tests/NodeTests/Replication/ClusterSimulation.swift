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
    /// Which share of the messages between nodes is lost, and which comes twice.
    var lossRate = 0.0
    var duplicationRate = 0.0
    /// The mean time between two changes of the cuts; nil: there are none.
    var cutInterval: Duration?
    /// For how long a node stands still, now and then; nil: never.
    var pause: Duration?
    /// Whether nodes keep what they are told, crash now and then, and go on where they were.
    var hasCrashes = false
    var options = ReplicationOptions()
    /// How long clients are busy.
    var duration = Duration.seconds(5)
    /// Requests a second.
    var rate = 50
    /// Of hundred requests, how many go to node 0 whatever their client's node is.
    var skew = 0
    /// Bytes of padding of a record, at most.
    var paddingMax = 0

    /// The plan that a seed stands for.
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
      plan.cutInterval = random.pick([nil, .milliseconds(200), .seconds(1), .seconds(3)])
      plan.pause = random.pick([nil, nil, .milliseconds(50), .seconds(1), .seconds(4)])
      plan.hasCrashes = random.oneIn(3)
      plan.duration = .seconds(random.pick([2, 5, 12]))
      plan.rate = random.pick([5, 20, 60])
      plan.skew = random.pick([0, 0, 60, 100])
      if random.oneIn(3) {
        // Limits so small that news is cut into many messages, and messages are refused.
        plan.options.messageByteCountMax = random.pick([300, 700])
        plan.options.windowByteCountMax = random.pick([1_000, 3_000])
        plan.options.heldByteCountMax = random.pick([500, 6_000])
        plan.options.probeByteCountMax = random.pick([150, 400])
        plan.options.promptByteCount = random.pick([100, 1_000])
        plan.paddingMax = 60
      }
      plan.options.interval = random.pick([10, 40, 40, 200]) * 1_000_000
      return plan
    }
  }

  let plan: Plan
  let network: Network
  private let client: NetworkClient
  private var random: SeededGenerator
  /// What each node has in memory, and what it has kept.
  private let logs: [NodeLogs]
  private var paused: Set<Int> = []
  private var isHealed = false
  private(set) var checker: ClusterChecker
  private(set) var requestCount = 0
  /// How long after the last fault every record that was acknowledged could be polled everywhere.
  private(set) var convergenceTime: Duration?
  /// Called before each event, where something is measured.
  var watch: (ClusterSimulation) -> Void = { _ in }

  init(_ plan: Plan, seed: UInt64) throws {
    self.plan = plan
    random = SeededGenerator(seed: seed)
    checker = ClusterChecker(nodeCount: plan.nodeCount)
    let logs = (0..<plan.nodeCount).map { _ in NodeLogs(areKept: plan.hasCrashes) }
    self.logs = logs
    network = try Network(seed: seed, nodes: plan.nodeCount) { name, clock, _ in
      let place = Int(name.dropFirst()) ?? 0
      let cluster = ClusterOptions(replication: plan.options, session: Int64(place + 1))
      return SimulatedNode(on: clock, cluster, logs[place])
    }
    client = network.client()
    network.latency = plan.latency
    network.lossRate = plan.lossRate
    network.duplicationRate = plan.duplicationRate
  }

  /// Lets clients be busy for a while, ends all faults, and lets the nodes talk until all is said.
  func run() throws {
    strike()
    let mean = 1_000_000 / plan.rate
    while network.time < plan.duration, checker.failures.isEmpty {
      try request()
      pass(.microseconds(Int.random(in: 0...2 * mean, using: &random)))
    }
    heal()
    let end = network.time
    if pass(silenceLimit, until: { self.isConverged }) { convergenceTime = network.time - end }
    guard pass(silenceLimit, until: { self.network.isAtRest }) else {
      return checker.fail("the cluster is not silent \(silenceLimit) after the last fault")
    }
    try settle()
  }

  /// Lets time pass, until something holds.
  @discardableResult
  private func pass(_ duration: Duration, until isDone: () -> Bool = { false }) -> Bool {
    network.run(atMost: duration) {
      watch(self)
      return isDone()
    }
  }

  /// After how long nothing may be left to say.
  ///
  /// Where messages are so small that news is cut into many, and overtake each other, there is at least
  /// one that is taken each second, as a rule.
  private var silenceLimit: Duration {
    let recordByteCount = 60 + plan.paddingMax
    return .seconds(120 + requestCount * recordByteCount / plan.options.messageByteCountMax)
  }

  /// Whether a node's polls show the record at an offset.
  func shows(_ offset: Int64, of key: String, at node: Int) -> Bool {
    logs[node].show(offset, of: key)
  }

  /// Whether every record that was acknowledged can be polled everywhere.
  private var isConverged: Bool {
    checker.ends.allSatisfy { key, last in logs.allSatisfy { $0.show(last, of: key) } }
  }

  // MARK: Faults

  private func strike() {
    if let interval = plan.cutInterval {
      strike(after: .zero) {
        self.cut()
        return interval * Double.random(in: 0...2, using: &self.random)
      }
    }
    if let pause = plan.pause {
      strike(after: .milliseconds(500)) {
        self.pause(for: pause)
        return (.seconds(1) + pause * 4) * Double.random(in: 0...1, using: &self.random)
      }
    }
    if plan.hasCrashes {
      strike(after: .milliseconds(100)) {
        self.crash()
        return .milliseconds(Int.random(in: 0...2_000, using: &self.random))
      }
    }
  }

  /// Has a fault strike again and again: it returns when it does next.
  private func strike(after delay: Duration, _ fault: @escaping () -> Duration) {
    network.after(delay) {
      if !self.isHealed { self.strike(after: fault(), fault) }
    }
  }

  private func heal() {
    isHealed = true
    network.heal()
    network.lossRate = 0
    network.duplicationRate = 0
    for logs in logs { logs.crash = nil }
  }

  private func cut() {
    let names = network.names.shuffled(using: &random)
    network.heal()
    switch Int.random(in: 0..<8, using: &random) {
    case 0: network.partition(Array(names[..<1]), Array(names[1...]))
    case 1:
      network.partition(Array(names[..<(names.count / 2)]), Array(names[(names.count / 2)...]))
    case 2: network.cut(from: names[0], to: names[1])
    case 3:
      // Each node hears only the one before it.
      for (place, sender) in names.enumerated() {
        for distance in 2..<max(names.count, 2) {
          network.cut(from: sender, to: names[(place + distance) % names.count])
        }
      }
    case 4:
      for (place, name) in names.enumerated() {
        for other in names[..<place] { network.cut(between: name, and: other) }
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
      // As soon as it has done something more, and before anything of it leaves.
      logs[node].crash = { self.crash(node) }
    }
  }

  /// Ends a node, which keeps what was durable and perhaps some of what was not.
  private func crash(_ node: Int) {
    logs[node].crash = nil
    logs[node].loseSome(&random)
    network.kill("n\(node)")
    network.after(.milliseconds(Int.random(in: 0...1_500, using: &random))) {
      do {
        try self.network.restart("n\(node)")
      } catch {
        self.checker.fail("\(error)")
      }
    }
  }

  // MARK: Clients

  private func request() throws {
    requestCount += 1
    let key = "k\(Int.random(in: 0..<plan.keyCount, using: &random))"
    let client = Int.random(in: 0..<2 * plan.nodeCount, using: &random)
    // Clients of even number stay; the others go from node to node.
    var node = client / 2
    if client % 2 == 1 { node = Int.random(in: 0..<plan.nodeCount, using: &random) }
    if Int.random(in: 0..<100, using: &random) < plan.skew { node = 0 }
    guard serves(node) else { return }
    switch Int.random(in: 0..<10, using: &random) {
    case 0..<5:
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
      // What is listed can be polled there.
      if serves(node), let listed = checker.listedElsewhere(key, at: node) {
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

  /// Asks a node, which answers at once, whatever the network does, unless it crashes.
  private func ask(_ node: Int, _ question: ClusterChecker.Question, _ body: Body) throws {
    checker.note(question, of: node)
    let number = try client.send(body, to: "n\(node)")
    network.run(for: .zero)
    do {
      if let answer = try client.takeAnswer(to: number) {
        try checker.hear(answer, to: question, from: node)
      } else if network.isRunning("n\(node)") {
        checker.fail("node \(node) does not answer \(question)")
      }
    } catch let error as RPCError {
      checker.fail("node \(node) answers \(question) with \(error)")
    }
  }

  /// Asks every node for everything when all is said.
  private func settle() throws {
    let before = network.serverMessageCount
    for node in 0..<plan.nodeCount {
      for key in (0..<plan.keyCount).map({ "k\($0)" }) {
        try ask(node, .final(key: key), Body("poll", ["offsets": [key: 0]]))
        try ask(node, .finalList(key: key), Body("list_committed_offsets", ["keys": [key]]))
      }
    }
    if network.serverMessageCount != before { checker.fail("polls and lists made nodes talk") }
    if client.hasHeardStray { checker.fail("a node answers what was not asked") }
    for problem in logs.compactMap(\.problem) { checker.fail(problem) }
    checker.finish()
  }
}
