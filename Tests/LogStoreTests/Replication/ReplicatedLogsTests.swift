import TestSupport
import Testing

@testable import LogStore

/// At all times, each node's log holds exactly the records of all nodes that lie below its high
/// watermark.
///
/// Method: random sends, commits and segments, which may be reordered, repeated, truncated or have
/// gaps. The nodes are compared with a reference model after each step.
@Suite struct ReplicatedLogsTests {
  @Test(arguments: [2, 3, 5, 7], 0..<Effort.fullRounds(2))
  func everyNodeShowsTheRecordsBelowItsHighWatermark(nodeCount: Int, round: Int) throws {
    var random = SeededGenerator("everyNodeShowsWhatLiesBelowTheLowestFloor \(nodeCount) \(round)")
    var nodes = OwnedArray<ClusterNode>(capacity: nodeCount)
    for node in 0..<nodeCount { nodes.append(ClusterNode(node, of: nodeCount)) }
    var twin = NaiveCluster(nodeCount: nodeCount)
    let log = nodes[0].log
    // The first round has records of all sizes; the others have only small ones.
    let sizes = round == 0 ? [3, 3, 900, 20_000] : [1, 2, 3]
    // One node is busier than the others, which produces runs of its records.
    let busy = Int.random(in: 0..<nodeCount, using: &random)

    for step in 0..<250 {
      let node = Bool.random(using: &random) ? busy : Int.random(in: 0..<nodeCount, using: &random)
      switch Int.random(in: 0..<8, using: &random) {
      case 0..<4:
        let size = sizes.randomElement(using: &random) ?? 1
        let payload = Array(repeating: UInt8(0x30 + step % 10), count: size)
        let offset = nodes[node].send(payload)
        #expect(offset == twin.send(payload, to: node))
      case 4:
        let commit = Int64.random(in: -1...twin.next(node) + 3, using: &random)
        let known = twin.committed[node]
        let isNew = nodes[node].commit(commit)
        #expect(isNew == (known.map { commit > $0 } ?? true))
        twin.committed[node] = max(twin.committed[node] ?? commit, commit)
        if isNew { #expect(nodes[node].logs.ownCommit(of: log)?.rawValue == commit) }
      default:
        let receiver = (node + Int.random(in: 1..<nodeCount, using: &random)) % nodeCount
        let known = twin.floors[receiver][node]
        let from = max(0, known + Int64.random(in: -20...3, using: &random))
        guard from <= twin.floors[node][node] else { continue }
        let byteLimit =
          Bool.random(using: &random) ? Int.max : Int.random(in: 0..<200, using: &random)
        let sent = nodes[node].segment(from: from, byteLimit: byteLimit)
        let expected = twin.records[node].filter { $0.offset >= from }
        let given = expected.prefix(sent.records.count)
        #expect(sent.text == NaiveCluster.form(given) + (given.isEmpty ? [] : [0x2C]))
        #expect(given.count <= 1 || sent.text.count - 1 <= byteLimit)
        let isTruncated = given.count < expected.count
        #expect(
          sent.end == (isTruncated ? (given.last?.offset ?? -1) + 1 : twin.floors[node][node]))
        let commit = nodes[node].logs.ownCommit(of: log)?.rawValue
        let isApplied = nodes[receiver].receive(sent, commit: commit, of: node)
        #expect(isApplied == (from <= known))
        twin.receive(from: from, floor: sent.end, commit: commit, of: node, at: receiver)
      }
      for node in 0..<nodeCount {
        try nodes[node].logs.checkInvariants(of: nodes[node].table)
        #expect(nodes[node].logs.highWatermark(of: log).rawValue == twin.highWatermark(node))
        #expect(nodes[node].logs.ownFloor(in: log).rawValue == twin.floors[node][node])
        #expect(nodes[node].table.committedOffset(of: log)?.rawValue == twin.committed[node])
        if step % 50 == 0 {
          #expect(
            nodes[node].table.poll(log, from: 0).bytes == NaiveCluster.form(twin.visible(node)))
          expectWaitingBytes(nodes[node], twin, node)
          expectSame(try nodes[node].restored(), nodes[node], log)
        }
      }
    }
  }

  /// `checkInvariants` includes the memory bound.
  ///
  /// The peer's floor advances in steps of random size.
  @Test(arguments: [1, 60, 3_000, 20_000, 70_000])
  func noLayoutTakesMoreMemoryThanItsCharge(payloadByteCountMax: Int) throws {
    var random = SeededGenerator("noLayoutTakesMoreMemoryThanItsCharge \(payloadByteCountMax)")
    var node = ClusterNode(0, of: 2)
    var (floor, end): (Int64, Int64) = (0, 0)
    let burstMax = max(100_000 / (payloadByteCountMax + 30), 4)
    for _ in 0..<Effort.rounds(40) {
      for _ in 0..<Int.random(in: 0...burstMax, using: &random) {
        let size = random.oneIn(4) ? 1 : Int.random(in: 1...payloadByteCountMax, using: &random)
        end = (node.send(Array(repeating: 0x31, count: size)) ?? 0) + 1
        try node.logs.checkInvariants(of: node.table)
      }
      let next = random.pick([floor + 2, end - 2, Int64.random(in: floor...end, using: &random)])
      let sent = SentSegment(text: [], from: floor, end: min(max(next, floor), end))
      #expect(node.receive(sent, commit: nil, of: 1) == true)
      floor = sent.end
      try node.logs.checkInvariants(of: node.table)
    }
    let restored = try node.restored()
    try restored.logs.checkInvariants(of: restored.table)
    #expect(restored.logs.charge(with: restored.table) == node.logs.charge(with: node.table))
  }

  /// Expects that the waiting records are exactly those that the node holds above its high
  /// watermark.
  private func expectWaitingBytes(_ node: borrowing ClusterNode, _ twin: NaiveCluster, _ index: Int)
  {
    var sum = 0
    for sender in 0..<twin.nodeCount {
      for record in twin.records[sender]
      where record.offset < twin.floors[index][sender]
        && record.offset >= twin.highWatermark(index)
      {
        sum += NaiveTable.form(record).count + 1
      }
    }
    #expect(node.logs.waitingByteCount == sum)
  }

  /// Expects that a node restored from its journal equals the original.
  private func expectSame(
    _ restored: borrowing ClusterNode, _ node: borrowing ClusterNode, _ log: LogIndex
  ) {
    for index in 0..<node.logs.own.nodeCount {
      #expect(restored.logs.floor(of: index, in: log) == node.logs.floor(of: index, in: log))
    }
    #expect(restored.logs.highWatermark(of: log) == node.logs.highWatermark(of: log))
    #expect(restored.logs.ownCommit(of: log) == node.logs.ownCommit(of: log))
    #expect(restored.logs.waitingByteCount == node.logs.waitingByteCount)
    #expect(restored.table.committedOffset(of: log) == node.table.committedOffset(of: log))
    #expect(restored.table.poll(log, from: 0).bytes == node.table.poll(log, from: 0).bytes)
    #expect(restored.segment(from: 0).text == node.segment(from: 0).text)
  }

  @Test func inconsistentEntriesAreNotRestored() {
    var node = ClusterNode(1, of: 3)
    func expect(_ isRestored: Bool, _ expected: Bool) { #expect(isRestored == expected) }
    expect(node.restore(at: -1), false)
    expect(node.restore(at: 4), true)
    expect(node.restore(at: 1), false)
    expect(node.restore(at: 4), false)
    expect(node.restore(at: 3), true)
    expect(node.restore(at: 0), false)
    expect(node.restore(floor: 3, of: 0), false)
    expect(node.restore(floor: 9, of: 0), true)
    expect(node.restore(at: 6), false)
    // Its own floor follows from the records, and there is no fourth node.
    expect(node.restore(floor: 9, of: 1), false)
    expect(node.restore(floor: 9, of: 3), false)
    expect(node.restore(floor: .max, of: 2), false)
    #expect(node.logs.ownFloor(in: node.log).rawValue == 7)
  }

  @Test(arguments: ReplicationEntry.Subject.allCases)
  func anEntryIsReadAsItWasWritten(subject: ReplicationEntry.Subject) {
    for commit in [nil, Offset(0), Offset(.min), Offset(.max)] {
      for key in [[], Array("k1".utf8), Array("a longer key".utf8)] as [[UInt8]] {
        let entry = ReplicationEntry(subject, node: 4, value: -7, commit: commit)
        var batch = JournalBatch()
        batch.add(entry, of: key.span.bytes)
        let start = FrameHeader.byteCount + JournalEntryKind.headerByteCount
        let end = FrameHeader.byteCount + batch.byteCount
        let kind = JournalEntryKind(subject.rawValue)
        let body = batch.block.bytes(from: start, to: end)
        #expect(ReplicationEntry(kind, body) == entry)
        #expect(ReplicationEntry.key(in: body).array == key)
        let truncated = batch.block.bytes(from: start, to: start + 19)
        #expect(ReplicationEntry(kind, truncated) == nil)
      }
    }
    let zeros = [UInt8](repeating: 0, count: 20)
    #expect(ReplicationEntry(JournalEntryKind(99), zeros.span.bytes) == nil)
  }

  @Test func theBacklogOfAPartitionedNodeIsCompactAndIsNotCopied() {
    var node = ClusterNode(0, of: 2)
    for _ in 0..<200_000 { _ = node.send(Array("12345678".utf8)) }
    let waiting = node.logs.waitingByteCount
    #expect(node.table.statistics.recordCount == 0)
    #expect(node.logs.allocatedByteCount < waiting + waiting / 3)
    #expect(node.receive(SentSegment(text: [], from: 0, end: 400_001), commit: nil, of: 1) == true)
    #expect(node.logs.waitingByteCount == 0)
    #expect(node.table.statistics.recordCount == 200_000)
    #expect(node.table.statistics.recordByteCount == waiting)
    #expect(node.table.statistics.allocatedByteCount < waiting + waiting / 3 + 200_000)
  }

  @Test func invalidSegmentsAreRejected() {
    let logs = ReplicatedLogs(own: NodeShare(of: 0, among: 3))
    let cases: [(from: Int64, floor: Int64, offsets: [Int64], isValid: Bool)] = [
      (0, 8, [1, 4, 7], true), (0, 0, [], true), (4, 5, [4], true), (0, 7, [1, 4, 7], false),
      (2, 8, [1, 4], false), (0, 8, [4, 1], false), (0, 8, [1, 1], false), (0, 8, [2], false),
      (-3, 8, [], false), (5, 4, [], false), (0, .max, [], false),
      (0, Offset.last.rawValue + 3, [], true),
    ]
    for (from, floor, offsets, isValid) in cases {
      let segment = ReceivedSegment(from: Offset(from), floor: Offset(floor), commit: nil)
      let records = offsets.map { ReceivedRecord(offset: Offset($0), start: 0, end: 1) }
      #expect(logs.isValid(segment, with: records[...], by: 1) == isValid, "\(segment)")
    }
  }

  @Test func aNodeThatHasRunOutOfOffsetsRefusesSends() {
    var node = ClusterNode(0, of: 2)
    let last = Offset.last.rawValue
    let sent = SentSegment(text: Array("[\(last),1]".utf8), from: 0, end: last + 1)
    #expect(node.receive(sent, commit: nil, of: 1) == true)
    #expect(node.send([0x31]) == nil)
  }
}
