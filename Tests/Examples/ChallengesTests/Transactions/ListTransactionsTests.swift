import FastJSONCoding
import MKChecking
import MKExplaining
import Maelstrom
import TestSupport
import Testing

@testable import MKChallenges

/// Transactions on lists, on whole clusters in virtual time.
@Suite struct ListTransactionsTests {
  private static let program: @Sendable (isolated Node) -> Void = {
    RaftServer<ListTransactions>.program($0)
  }

  /// Checks Maelstrom's default consistency model.
  @Test func clustersAreStrictlySerializableUnderPartitions() throws {
    try Network.simulate(seeds: Effort.rounds(2), nodes: 3, Self.program) { network in
      var run = TransactionRun(network, .lists)
      network.latency = .exponential(mean: .milliseconds(3))
      network.lossRate = 0.02
      network.keepPartitioning(every: .milliseconds(500))
      while network.time < .seconds(2) {
        try run.turn(clients: 6)
        network.run(for: .milliseconds(20))
      }
      network.heal()
      network.lossRate = 0
      network.run(for: .seconds(5))
      try run.turn(clients: 0)
      let judgement = run.judge(.strictSerializable)
      try network.require(judgement.verdict == .valid, "\(judgement.reasons)")
      try network.require(judgement.okFraction > 0.5, "\(judgement.okFraction) was answered")
      try run.requireAgreement()
    }
  }

  @Test func aTransactionSeesWhatItHasAppended() throws {
    let network = try Network.simulated(seed: 1, nodes: 1, Self.program)
    let steps = #"[["r",1,null],["append",1,2],["append",1,"x"],["r",1,null]]"#
    let answer = try network.client().transact(steps, on: "n0")
    #expect("\(answer)" == #"[["r",1,null],["append",1,2],["append",1,"x"],["r",1,[2,"x"]]]"#)
  }

  @Test func aNodeWithoutAMajorityRefusesTransactionsWithoutEffect() throws {
    let network = try Network.simulated(seed: 1, nodes: 3, Self.program)
    var run = TransactionRun(network, .lists)
    _ = try run.execute(on: "n0")
    // Wait until all nodes have become members.
    network.run(for: .seconds(1))
    network.partition(["n0"], ["n1", "n2"])
    network.run(for: .seconds(2))
    let client = network.client()
    let steps = #"[["append","x",1]]"#
    #expect(try errorCode { try client.transact(steps, on: "n0") } == .temporarilyUnavailable)
    try client.transact(steps, on: "n1")
    network.heal()
    network.run(for: .seconds(1))
    #expect(try client.read("\"x\"", on: "n0").description == "[1]")
  }
}
