import Testing

@testable import MKNode
@testable import Maelstrom

/// The resolution of a conflict loses only the records that no other node has.
///
/// Method: n2 and then n0 are wiped, and both assign their first offset again. n2 has the earlier
/// record of n0, but is in conflict before it can return it. Random plans rarely draw this order.
@Suite struct OverlappingConflictsTests {
  @Test func aRecordThatOnlyAConflictedNodeHasIsLostWithoutASecondConflict() throws {
    let simulation = try run(recordOfN0Reaches: ["n2"])
    #expect(simulation.failures.isEmpty)
    #expect(simulation.states.map(\.wipeCount) == [1, 0, 2])
    #expect(try simulation.readAll(0, at: 1).first == SeenRecord(offset: 0, value: 3))
    #expect(simulation.checker.sends.prefix(4).map(\.mayBeLost) == [false, true, true, false])
  }

  @Test func aRecordThatAnotherNodeHasCausesASecondConflictAndSurvives() throws {
    let simulation = try run(recordOfN0Reaches: ["n1", "n2"])
    #expect(simulation.failures.isEmpty)
    #expect(simulation.states.map(\.wipeCount) == [2, 0, 2])
    #expect(try simulation.readAll(0, at: 1).first == SeenRecord(offset: 0, value: 1))
    #expect(simulation.checker.sends.prefix(4).map(\.mayBeLost) == [false, false, true, true])
  }

  @Test func theCheckerStillRequiresARecordAndAConflictThatAnotherNodeCanShow() throws {
    var checker = try prepare(recordOfN0Reaches: ["n1", "n2"]).checker
    checker.discardData(ofConflicted: [2])
    #expect(!checker.sends[1].mayBeLost)
    #expect(checker.losses.last[0]?.required.hasRecord(at: 0, of: 0) == true)
    #expect(checker.losses.expectedConflicts.map(\.node) == [0])
  }

  @Test func aRefusedSendExcusesNoRecord() throws {
    var plan = ClusterPlan(
      nodeCount: 2, keyCount: 2, outages: [.wipeOutOfTurn], writesToWipedNodes: true,
      duration: .zero)
    plan.options.lineByteCountMax = 3_000
    let simulation = try ClusterSimulation(plan, seed: 1)
    simulation.network.blockLink(between: "n0", and: "n1")
    simulation.cause(.wipeOutOfTurn, at: 0)
    simulation.network.run(for: .seconds(2))
    try simulation.send(to: 0, at: 0)
    try simulation.send(to: 1, at: 0, paddingMax: 1 << 20)
    try #require(simulation.checker.sends.map(\.isRefused) == [false, true])
    #expect(simulation.checker.losses.earlySends == [[0], []])
  }

  /// Connects all nodes after the four sends, resolves the conflicts, and checks the cluster.
  private func run(recordOfN0Reaches peers: [String]) throws -> ClusterSimulation {
    let simulation = try prepare(recordOfN0Reaches: peers)
    try simulation.run()
    return simulation
  }

  /// Sends the values 0 and 2 to n2, and 1 and 3 to n0, with a wipe between those of each node.
  private func prepare(recordOfN0Reaches peers: [String]) throws -> ClusterSimulation {
    let plan = ClusterPlan(
      nodeCount: 3, keyCount: 1, outages: [.wipeOutOfTurn], writesToWipedNodes: true,
      duration: .zero)
    let simulation = try ClusterSimulation(plan, seed: 1)
    let network = simulation.network

    func connectOnly(_ node: Int, to peers: [String]) {
      network.heal()
      let others = network.names.filter { $0 != "n\(node)" }
      network.blockLink(between: others[0], and: others[1])
      for other in others where !peers.contains(other) {
        network.blockLink(between: "n\(node)", and: other)
      }
    }
    func send(at node: Int, reaching peers: [String]) throws {
      connectOnly(node, to: peers)
      try simulation.send(to: 0, at: node)
      network.run(for: .seconds(10))
    }
    func wipe(_ node: Int) {
      connectOnly(node, to: [])
      simulation.cause(.wipeOutOfTurn, at: node)
      network.run(for: .seconds(2))
    }

    try send(at: 2, reaching: ["n1"])
    wipe(2)
    try send(at: 0, reaching: peers)
    wipe(0)
    try send(at: 2, reaching: ["n1"])
    try send(at: 0, reaching: [])
    try #require(simulation.checker.sends.map(\.offset) == [2, 0, 2, 0])
    try #require(simulation.states[2].membership == .conflicted)
    return simulation
  }
}
