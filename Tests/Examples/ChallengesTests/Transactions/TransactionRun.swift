import FastJSONCoding
import MKChecking
import MKExplaining
import MKPlatform
import Maelstrom

@testable import MKChallenges

/// Generates random transactions on a simulated network, as Maelstrom does, and records their
/// history.
struct TransactionRun {
  private static let keyCount = 6

  private let network: Network
  private let client: NetworkClient
  private var generator: SplitMix64
  private var history: TransactionHistory
  private var lastValues = [Int](repeating: 0, count: keyCount)
  /// The outstanding transactions, each from a different client.
  private var open: [(number: Int, client: Int, node: String, steps: RawJSON, start: Duration)] = []

  init(_ network: Network, _ style: TransactionStyle) {
    self.network = network
    client = network.client()
    generator = SplitMix64(seed: network.seed &+ 1)
    history = TransactionHistory(style)
  }

  mutating func random(_ range: ClosedRange<Int>) -> Int {
    Int.random(in: range, using: &generator)
  }

  /// Returns a new transaction of one to four steps, whose written values are unique.
  mutating func makeSteps() throws -> RawJSON {
    let write = history.style == .registers ? "w" : "append"
    let steps = (0..<random(1...4)).map { _ in
      let key = random(0...Self.keyCount - 1)
      guard random(0...1) == 0 else { return "[\"r\",\(key),null]" }
      lastValues[key] += 1
      return "[\"\(write)\",\(key),\(lastValues[key])]"
    }
    return try json("[\(steps.joined(separator: ","))]")
  }

  /// Executes a transaction on a node.
  ///
  /// - Returns: whether it was answered at once.
  mutating func execute(on name: String) throws -> Bool {
    let start = network.time
    let answer = try client.call("txn", ["txn": makeSteps()], to: name)
    try record(answer.value("txn"), on: name, from: start, .ok)
    return network.time == start
  }

  /// Collects the replies that have arrived, and lets idle clients send transactions.
  mutating func turn(clients clientCount: Int) throws {
    let asked = open
    open = []
    for transaction in asked {
      let (number, index, node, steps, start) = transaction
      do {
        if let answer = try client.takeReply(to: number) {
          try record(answer.value("txn"), on: node, from: start, .ok, client: index)
        } else if network.time < start + .seconds(5) {
          open.append(transaction)
        } else {
          try record(steps.decode([Step].self), on: node, from: start, .info)
        }
      } catch let error as RPCError {
        try record(
          steps.decode([Step].self), on: node, from: start, error.code.isDefinite ? .fail : .info)
      }
    }
    for index in 0..<clientCount where !open.contains(where: { $0.client == index }) {
      let steps = try makeSteps()
      let name = network.names[index % network.names.count]
      let number = try client.send("txn", ["txn": steps], to: name)
      open.append((number, index, name, steps, network.time))
    }
  }

  /// Adds a transaction to the history.
  mutating func record(
    _ steps: [Step], on name: String, from start: Duration, _ outcome: Outcome, client: Int = 0
  ) throws {
    history.beginSteps()
    for step in steps {
      let key = history.key(named: try step.key.decode(Int64.self))
      if step.function != .read {
        history.appendWrite(key: key, value: try step.value.decode(UInt32.self))
      } else if history.style == .registers {
        let value = try step.value.decode(UInt32?.self)
        history.appendRead(key: key, value: value ?? TransactionHistory.unset)
      } else {
        history.appendRead(key: key, list: try step.value.decode([UInt32]?.self) ?? [])
      }
    }
    history.appendTransaction(
      EndedOperation(
        client: UInt32(client), node: UInt16(network.names.firstIndex(of: name) ?? 0),
        outcome: outcome, invoked: Int64(start / .nanoseconds(1)),
        completed: Int64(network.time / .nanoseconds(1)), lines: nil))
  }

  /// Returns the checker's judgement of the history.
  func judge(_ model: ConsistencyModel) -> Judgement {
    var history = history
    history.model = model
    return history.judge()
  }

  /// Requires that all nodes have the same value in each register.
  func requireAgreement() throws {
    for key in 0..<Self.keyCount {
      let values = try network.names.map { try client.read("\(key)", on: $0) }
      try network.require(Set(values).count == 1, "register \(key) is \(values)")
    }
  }
}
