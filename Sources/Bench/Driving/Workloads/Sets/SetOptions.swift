/// The shape of the work in the workloads about a growing set.
package struct SetOptions: Equatable, Sendable {
  /// The neighbours that the nodes are told of: in the broadcast workload alone.
  package var topology = Topology.grid
  /// The share of operations that read.
  package var readRatio = 0.5
}
