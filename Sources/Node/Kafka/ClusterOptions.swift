/// The options that apply if `init` names several nodes.
struct ClusterOptions: Equatable, Sendable {
  var replication = ReplicationOptions()
  /// How long a line of this node and of the others may be, in bytes.
  var lineByteCountMax = 64 << 20
  /// The number of this life of the node; nil: a random one.
  var session: Int64?
}
