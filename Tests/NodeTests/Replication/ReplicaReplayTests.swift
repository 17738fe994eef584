import MKPlatform
import Testing

@testable import LogStore
@testable import MKNode

/// Sequences of entries that only earlier releases have written are replayed as they were meant.
@Suite struct ReplicaReplayTests {
  private let key = Array("k".utf8)

  /// Returns two nodes, of which n1 has started from a journal with these entries about n0.
  private func cluster(_ addEntries: (inout JournalBatch) -> Void) -> ManualCluster {
    let cluster = ManualCluster(nodeCount: 2)
    var batch = JournalBatch()
    batch.add(.members, NodeMembers([Array("any".utf8)]).bytes.bytes)
    batch.add(ReplicationEntry(.ownIncarnation, node: 1, value: 101))
    batch.add(ReplicationEntry(.peerIncarnation, node: 0, value: 100))
    addEntries(&batch)
    cluster.states[1].wipe()
    cluster.states[1].journal?.add(batch, holdings: cluster.states[1].holdings)
    cluster.restart(1)
    return cluster
  }

  @Test func anAcknowledgementMayBeTheFirstEntryOfALog() {
    let cluster = cluster {
      $0.add(ReplicationEntry(.acknowledged, node: 0, value: 1), of: key.bytes)
    }
    #expect(cluster.states[1].membership == .joining)
    cluster.expect(1, .send("1", at: 1))
  }

  @Test func anUpdateOfAPeerImpliesThatTheNodeHadJoined() {
    let cluster = cluster {
      $0.addRecord([0x37].bytes, to: key.bytes, at: Offset(2))
      $0.add(ReplicationEntry(.received, node: 0, value: 4), of: key.bytes)
    }
    #expect(cluster.states[1].membership == .member)
    cluster.expect(1, .poll(records: "[2,7]"))
    cluster.expect(1, .send("1", at: 3))
  }
}
