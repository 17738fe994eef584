/// The parameters of the grow-only set workloads.
package struct SetOptions: Equatable, Sendable {
  /// The topology that is sent to the nodes; only the broadcast workload uses it.
  package var topology = Topology.grid
  /// The share of operations that read.
  package var readRatio = 0.5
}
