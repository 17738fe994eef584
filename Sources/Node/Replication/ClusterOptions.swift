/// The options that apply if `init` names several nodes.
struct ClusterOptions: Equatable, Sendable {
  var replication: ReplicationOptions = ReplicationOptions()
  /// The incarnation of a node that starts without data or has lost some; nil: a random one.
  var incarnation: Int64?
}
