import Maelstrom

@testable import MKChallenges

/// Runs `lin-kv` nodes under faults, and checks both Raft's invariants and the clients' history.
///
/// A simulation runs on a single thread.
final class FaultyCluster: @unchecked Sendable {
  private var invariants = RaftInvariants()

  /// The program of its nodes.
  var program: @Sendable (isolated Node) -> Void {
    { node in
      RaftServer<Registers>.program(node) { self.invariants.check($0) }
    }
  }

  /// Runs clients and faults for a few seconds.
  ///
  /// - Throws: a description of the violated guarantee.
  func run(_ network: Network) throws {
    // The nodes have started, but have not exchanged any messages yet.
    invariants = RaftInvariants()
    var faults = ClusterFaults(network, invariants)
    var run = RegisterRun(network, clients: 2 * network.names.count)
    while network.time < .seconds(4) {
      try faults.inject()
      try run.turn()
      network.run(for: .milliseconds(10))
    }
    try faults.end()
    network.run(for: .seconds(2))
    if let problem = invariants.problem { try network.require(false, problem) }
    let judgement = try run.judge()
    try network.require(judgement.anomalies.isEmpty, "\(judgement.anomalies)")
    // After the faults have ended, every node serves requests.
    let client = network.client()
    for name in network.names {
      try client.call("write", ["key": name, "value": 1], to: name, timeout: .seconds(1))
      try client.call("read", ["key": name], to: name, timeout: .seconds(1))
    }
  }
}
