import FastJSONCoding
import MKChecking
import MKExplaining
import MKPlatform
import Maelstrom
import TestSupport
import Testing

@testable import MKChallenges

/// Transactions on registers, on entire clusters in virtual time, under partitions, message loss,
/// duplication, reordering and restarts.
@Suite struct RegisterTransactionsTests {
  /// Every transaction is answered at once, the checker of `stress` accepts the history, and all
  /// nodes converge.
  @Test func clustersAreAvailableAndReadCommittedUnderEveryFault() throws {
    try Network.simulate(seeds: Effort.fullRounds(4), nodes: 5, RegisterTransactions.program) {
      network in
      var run = TransactionRun(network, .registers)
      network.latency = .exponential(mean: .milliseconds(Int(network.seed % 3) * 20))
      network.lossRate = network.seed % 2 == 0 ? 0.2 : 0
      network.duplicationRate = 0.1
      network.keepPartitioning(every: .milliseconds(700))
      for _ in 0..<250 {
        network.run(for: .milliseconds(run.random(0...20)))
        let name = network.names[run.random(0...4)]
        try network.require(try run.execute(on: name), "\(name) did not answer at once")
      }
      network.lossRate = 0
      network.heal()
      network.run(for: .seconds(5))
      let judgement = run.judge(.readAtomic)
      try network.require(judgement.verdict == .valid, "\(judgement.reasons)")
      try run.requireAgreement()
    }
  }

  /// Two registers that are always written together are never seen apart.
  @Test func aTransactionIsSeenAtomically() throws {
    try Network.simulate(seeds: Effort.rounds(4), nodes: 3, RegisterTransactions.program) {
      network in
      var random = SplitMix64(seed: network.seed)
      let client = network.client()
      network.latency = .exponential(mean: .milliseconds(30))
      network.lossRate = 0.3
      for value in 0..<120 {
        network.run(for: .milliseconds(Int.random(in: 0...40, using: &random)))
        let name = network.names.randomElement(using: &random) ?? "n0"
        let key = Int.random(in: 0..<2, using: &random)
        // Sometimes write only a third key, so that updates hold a subset of the registers.
        let steps =
          Bool.random(using: &random)
          ? "[[\"w\",\(key),\(value)],[\"w\",\"\(key)\",\(value)]]" : "[[\"w\",[],\(value)]]"
        try client.transact(steps, on: name)
        let reads = #"[["r",0,null],["r","0",null],["r",1,null],["r","1",null]]"#
        for name in network.names {
          let read = try client.transact(reads, on: name).decode([Step].self).map(\.value)
          try network.require(read[0] == read[1] && read[2] == read[3], "\(name) has read \(read)")
        }
      }
    }
  }

  /// A restarted node gets its replicated writes back, and its new writes take effect.
  @Test func aRestartedNodeGetsItsRegistersBack() throws {
    try Network.simulate(seeds: Effort.rounds(5), nodes: 3, RegisterTransactions.program) {
      network in
      var run = TransactionRun(network, .registers)
      network.latency = .exponential(mean: .milliseconds(10))
      for round in 0..<4 {
        for _ in 0..<10 {
          _ = try run.execute(on: network.names[run.random(0...2)])
          network.run(for: .milliseconds(run.random(0...10)))
        }
        // Wait until all nodes have converged and are idle.
        network.run(for: .seconds(2))
        let name = network.names[round % 3]
        network.kill(name)
        network.run(for: .milliseconds(run.random(0...300)))
        try network.restart(name)
      }
      network.run(for: .seconds(3))
      try run.requireAgreement()
      try network.require(
        try network.client().read("0", on: "n0") != .null, "all has been forgotten")
    }
  }

  @Test func everyNodeIsTheSameSoonAfterTheHeal() throws {
    let network = try Network.simulated(seed: 1, nodes: 5, RegisterTransactions.program)
    var run = TransactionRun(network, .registers)
    network.run(for: .seconds(1))
    network.partition(["n0", "n1"], ["n2", "n3", "n4"])
    for count in 0..<200 {
      _ = try run.execute(on: network.names[count % 5])
      network.run(for: .milliseconds(5))
    }
    network.heal()
    network.run(for: .milliseconds(1_500))
    try run.requireAgreement()
  }

  @Test(arguments: [2, 5])
  func messagesAreFewHoweverManyTransactionsThereAre(_ nodeCount: Int) throws {
    let network = try Network.simulated(seed: 1, nodes: nodeCount, RegisterTransactions.program)
    var run = TransactionRun(network, .registers)
    for count in 0..<1_000 {
      _ = try run.execute(on: network.names[count % nodeCount])
      network.run(for: .milliseconds(1))
    }
    #expect(network.serverMessageCount <= 1_000 / 20)
    network.run(for: .seconds(5))
    let count = network.serverMessageCount
    network.run(for: .seconds(5))
    #expect(network.serverMessageCount == count, "idle nodes send no messages")
  }

  @Test func theLaterOfTwoWritersWinsByTheWallClock() throws {
    let network = try Network.simulated(seed: 1, nodes: 2, RegisterTransactions.program)
    let client = network.client()
    network.partition(["n0"], ["n1"])
    func write(_ value: Int, to name: String) throws {
      try client.transact("[[\"w\",\"x\",\(value)]]", on: name)
      network.run(for: .milliseconds(1))
    }
    // n0 has executed more transactions, but n1's is later.
    for value in 0..<10 { try write(value, to: "n0") }
    try write(99, to: "n1")
    network.heal()
    network.run(for: .seconds(2))
    for name in network.names {
      #expect(try client.read("\"x\"", on: name).description == "99")
    }
  }

  /// Any value that one node accepts from a client must be decodable by the others.
  @Test func aValueTooDeepForOtherNodesIsRefused() throws {
    let network = try Network.simulated(seed: 1, nodes: 2, RegisterTransactions.program)
    let client = network.client()
    for depth in [480] + Array(495...512) {
      let value = nestedArrays(depth)
      do {
        try client.transact("[[\"w\",1,\(value)],[\"w\",2,\(depth)]]", on: "n0")
        network.run(for: .seconds(1))
        #expect(try client.read("2", on: "n1").description == "\(depth)")
      } catch let error as RPCError {
        #expect(error.code == .malformedRequest && depth > 480, "\(error)")
      }
    }
  }

  @Test func anInvalidTransactionIsRefusedEntirely() throws {
    let network = try Network.simulated(seed: 1, nodes: 1, RegisterTransactions.program)
    let client = network.client()
    let cases = [
      (#"[["w",1,2],["x",1,2]]"#, ErrorCode.malformedRequest),
      (#"[["w",1,2],["r",1]]"#, .malformedRequest), (#"{"w":1}"#, .malformedRequest),
      ("7", .malformedRequest), (#"[["w",1,2],["append",1,2]]"#, .notSupported),
    ]
    for (text, code) in cases {
      #expect(try errorCode { try client.transact(text, on: "n0") } == code, "\(text)")
    }
    // Keys and values are any JSON, and the same key is the same however it is written.
    let steps = #"[["\u0072",1,null],["w",{"a":1,"b":[2]},1.0],["r",{"b":[ 2 ], "a":1},null]]"#
    let answer = try client.transact(steps, on: "n0")
    #expect(
      answer.description
        == #"[["\u0072",1,null],["w",{"a":1,"b":[2]},1.0],["r",{"b":[ 2 ], "a":1},1.0]]"#)
    #expect(try client.transact("[]", on: "n0").description == "[]")
  }
}
