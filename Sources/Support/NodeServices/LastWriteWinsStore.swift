import MKPlatform

/// Maelstrom's `lww-kv`, in which a value that was read may disappear again.
///
/// There are two replicas. Each request first merges a random replica into a random replica, which may
/// be the same one, and is then served by a random replica. A merge keeps the value with the later Lamport
/// time, and the source's value if the times are equal. Unlike the other services, this one does not
/// create keys by compare-and-set.
///
/// This is the behaviour that Maelstrom documents. Its own service computes the merge and then discards it
/// (`Eventual` in `maelstrom.service`), so its replicas never converge.
package struct LastWriteWinsStore: Sendable {
  private struct Entry: Sendable {
    let time: UInt64
    let value: ServiceValue
  }

  private struct Replica: Sendable {
    var clock: UInt64 = 0
    var entries: [ServiceValue: Entry] = [:]
    /// The keys written here since this replica was last merged into the other one.
    var dirtyKeys: [ServiceValue] = []
  }

  private var random: SplitMix64
  private var replicas = [Replica(), Replica()]
  /// How many keys the merges have visited, which the tests compare with the number of writes.
  private(set) var mergedKeyCount: Int = 0

  package init(seed: UInt64) {
    random = SplitMix64(seed: seed)
  }

  /// Serves a request in amortized constant time.
  package mutating func answer(_ request: KeyValueRequest) -> KeyValueReply {
    let source: Int = drawReplica()
    let target: Int = drawReplica()
    if source != target { merge(source, into: target) }

    let index: Int = drawReplica()
    var value: ServiceValue? = replicas[index].entries[request.key]?.value
    if case .compareAndSet = request, value == nil { return .keyDoesNotExist }
    let reply: KeyValueReply = request.apply(to: &value)
    if let value, reply == .writeOK || reply == .compareAndSetOK {
      replicas[index].clock += 1
      replicas[index].entries[request.key] = Entry(time: replicas[index].clock, value: value)
      replicas[index].dirtyKeys.append(request.key)
    }
    return reply
  }

  /// Merges the dirty keys only.
  ///
  /// For any other key the target has the same entry or a later one.
  private mutating func merge(_ source: Int, into target: Int) {
    replicas[target].clock = max(replicas[target].clock, replicas[source].clock)
    while let key: ServiceValue = replicas[source].dirtyKeys.popLast() {
      mergedKeyCount += 1
      guard let entry: Entry = replicas[source].entries[key],
        entry.time >= replicas[target].entries[key]?.time ?? 0
      else { continue }
      replicas[target].entries[key] = entry
    }
  }

  private mutating func drawReplica() -> Int {
    Int(random.next() % UInt64(replicas.count))
  }
}
