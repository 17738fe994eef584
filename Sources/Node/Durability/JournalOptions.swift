import LogStore

/// Where the node stores its journal, and when it syncs it.
struct JournalOptions: Equatable, Sendable {
  /// The data directory, which has a subdirectory for each node.
  var directory: String
  var syncPolicy = Journal.SyncPolicy.always
}
