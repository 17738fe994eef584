import Maelstrom

@testable import Challenges

/// Nodes of lin-kv that are watched while faults strike them, and judged by what Raft promises and by what
/// their clients have seen.
///
/// All of a simulation is done by one thread.
final class FaultyCluster: @unchecked Sendable {
  private var witness = RaftWitness()

  /// The program of its nodes.
  var program: @Sendable (isolated Node) -> Void {
    { node in
      RaftServer<Registers>.program(node) { self.witness.see($0) }
    }
  }

  /// Has clients and faults at the nodes for some seconds.
  ///
  /// - Throws: what promise was broken.
  func run(_ network: Network) throws {
    // The nodes have begun already, but not spoken to each other.
    witness = RaftWitness()
    var faults = ClusterFaults(network, witness)
    var run = RegisterRun(network, clients: 2 * network.names.count)
    while network.time < .seconds(4) {
      try faults.strike()
      try run.turn()
      network.run(for: .milliseconds(10))
    }
    try faults.end()
    network.run(for: .seconds(2))
    if let problem = witness.problem { try network.require(false, problem) }
    let judgement = try run.judge()
    try network.require(judgement.anomalies.isEmpty, "\(judgement.anomalies)")
    // When all is well again every node serves.
    let client = network.client()
    for name in network.names {
      try client.call("write", ["key": name, "value": 1], to: name, timeout: .seconds(1))
      try client.call("read", ["key": name], to: name, timeout: .seconds(1))
    }
  }
}
