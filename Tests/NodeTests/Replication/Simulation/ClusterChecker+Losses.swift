import MKPlatform

@testable import MKNode

// The exceptions that a loss of data causes. Each is a `ClusterExemption`, which is recorded where
// the checker applies it.

extension ClusterChecker {
  /// Something against which the manual warns.
  enum Hazard {
    case earlyWrite
    case restore
  }

  /// A node's last loss of data.
  struct Loss {
    let time: Instant
    /// The node remembers what happened before this time.
    let rememberedEnd: Instant
    /// What the other nodes had when the node went down, and have not all lost since.
    var required: Holdings
    /// When the node became a member again.
    var recoveryTime: Instant?
  }

  struct Losses {
    var last: [Loss?]
    /// What has reached two nodes, unless faults other than wipes in turn have removed it.
    var replicated: Holdings
    /// Once it is set, the simulation causes no further loss, which could remove the evidence.
    var hazard: Hazard?
    /// The node that was restored from a backup, until it has recovered.
    var unnoticedRestore: Int?
    var restoreTime: Instant?
    var exemptions: Set<ClusterExemption> = []
    /// What each node had after the last loss.
    var holdings: [Holdings]
    /// For each node, the keys of the early sends that it has not refused.
    var earlySends: [Set<Int>]
    /// The early writes that have assigned an offset of a surviving record again.
    var expectedConflicts: [(node: Int, key: Int, offset: Int64)] = []

    init(keyCount: Int, nodeCount: Int) {
      last = Array(repeating: nil, count: nodeCount)
      replicated = Holdings(keyCount: keyCount, nodeCount: nodeCount)
      holdings = Array(repeating: replicated, count: nodeCount)
      earlySends = Array(repeating: [], count: nodeCount)
    }
  }

  /// Whether a node has lost data and has not recovered yet.
  func isImpaired(_ node: Int) -> Bool {
    losses.last[node].map { $0.recoveryTime == nil } ?? false
  }

  /// Records that some nodes have lost data at the same time.
  ///
  /// - Parameters:
  ///   - lostFrom: for each of these nodes, the time of the first change that it has lost.
  ///   - before: what each node had.
  ///   - after: what each node still has.
  mutating func recordLoss(
    lostFrom: [(node: Int, time: Instant)], before: [Holdings], after: [Holdings],
    by outage: ClusterPlan.Outage,
    at now: Instant
  ) {
    let surviving = Holdings.shared(byAtLeast: 1, of: after)
    losses.holdings = after
    losses.replicated = losses.replicated.union(.shared(byAtLeast: 2, of: before))
    if outage == .wipe || outage == .replacement,
      let lost = surviving.missing(from: losses.replicated)
    {
      fail(.replicatedDataSurvives, "the wipe of n\(lostFrom[0].node) removes \(lost)")
    }
    losses.replicated = losses.replicated.intersection(surviving)
    limitRecoveries(to: surviving)
    for (node, time) in lostFrom {
      // A node that falls back into an earlier recovery remembers no more than it did then.
      let earlier = losses.last[node].flatMap { time <= $0.recoveryTime ?? time ? $0 : nil }
      losses.last[node] = Loss(
        time: now, rememberedEnd: min(time, earlier?.rememberedEnd ?? time), required: surviving)
      losses.exemptions.insert(.lowerCommitAfterALoss)
      for key in logs.indices { logs[key].highestListed[node] = nil }
    }
    exemptEverything(outside: surviving)
    guard (0..<nodeCount).allSatisfy(isImpaired) else { return }
    losses.exemptions.insert(.lossAtAllNodes)
    let end = losses.last.compactMap { $0?.rememberedEnd }.max() ?? now
    for key in logs.indices { removePolls(of: key) { $0.time >= end } }
  }

  /// Checks that a node still has what it acknowledged before `time` and since its last loss.
  mutating func expectSynced(before time: Instant, in holdings: Holdings, of node: Int) {
    guard let lost = firstSend(of: node, missingFrom: holdings), lost.time < time else { return }
    fail(.syncedDataSurvives, "n\(node) has lost \(lost)")
  }

  /// Returns the first send that a node has acknowledged since its last loss, and that is missing.
  func firstSend(of node: Int, missingFrom holdings: Holdings) -> Send? {
    sends.first { send in
      guard send.isAcknowledged, let offset = send.offset else { return false }
      return Int(offset) % nodeCount == node
        && losses.last[node].map { $0.time < send.time } ?? true
        && !holdings.hasRecord(at: offset, of: send.key)
    }
  }

  /// Checks a node that has become a member.
  ///
  /// - Parameter previous: the state that it has left.
  mutating func recordMember(
    _ node: Int, was previous: Membership, holding holdings: Holdings, at now: Instant
  ) {
    if previous == .recovering, losses.unnoticedRestore == node { losses.unnoticedRestore = nil }
    guard isImpaired(node), let required = losses.last[node]?.required else { return }
    losses.last[node]?.recoveryTime = now
    // A peer that has anything of this node knew it before.
    let nothing = Holdings(keyCount: logs.count, nodeCount: nodeCount)
    if previous == .joining, let known = nothing.missing(from: required, by: node) {
      failUnlessRestored(.lossIsNoticed, "n\(node) has joined although a peer had \(known)")
    } else if let lost = holdings.missing(from: required) {
      failUnlessRestored(.recoveryIsComplete, "n\(node) has become a member without \(lost)")
    }
  }

  /// Records that a node was restored from a backup.
  mutating func recordRestore(of node: Int, at now: Instant) {
    (losses.hazard, losses.unnoticedRestore, losses.restoreTime) = (.restore, node, now)
    losses.exemptions.insert(.restore)
  }

  /// Whether the log of one node ends before a record that was sent since the restore.
  ///
  /// An older record there is no stall: the restored node has not noticed that it is missing.
  func hasStalledSinceRestore(_ finals: [[SeenRecord]]) -> Bool {
    guard let time = losses.restoreTime else { return false }
    let end = finals.map { $0.last?.offset ?? -1 }.min() ?? -1
    return finals.joined().contains { $0.offset > end && sends[$0.value].time >= time }
  }

  /// Records a write to a wiped node that does not know of its loss.
  mutating func recordEarlyWrite(to key: Int) {
    if losses.hazard == nil { losses.hazard = .earlyWrite }
    losses.exemptions.insert(.earlyWrite)
    removePolls(of: key) { _ in true }
  }

  /// Exempts what a wipe of the conflicted nodes removes although the floors do not show it.
  ///
  /// After an early send, a floor covers offsets whose earlier records the node does not have. The
  /// holdings from before all early sends therefore decide whether such a record survives.
  mutating func discardData(ofConflicted nodes: [Int]) {
    let before = Holdings.shared(byAtLeast: 1, of: losses.holdings)
    let others = (0..<nodeCount).filter { !nodes.contains($0) }.map { losses.holdings[$0] }
    var after = before
    for (author, keys) in losses.earlySends.enumerated() {
      for key in keys { after.setFloor(of: author, in: key, toHighestOf: others) }
    }
    func isDiscarded(_ offset: Int64, of key: Int) -> Bool {
      before.hasRecord(at: offset, of: key) && !after.hasRecord(at: offset, of: key)
    }
    limitRecoveries(to: after)
    losses.expectedConflicts.removeAll {
      nodes.contains($0.node) || isDiscarded($0.offset, of: $0.key)
    }
    for (value, send) in sends.enumerated() {
      guard let offset = send.offset, isDiscarded(offset, of: send.key),
        let loss = losses.last[Int(offset) % nodeCount], send.time < loss.time
      else { continue }
      sends[value].mayBeLost = true
    }
    for node in nodes { exemptRequests(servedBy: node) }
  }

  /// Exempts the sends and polls that a conflicted node has served since it lost its data.
  private mutating func exemptRequests(servedBy node: Int) {
    losses.exemptions.insert(.dataOfAConflictedNode)
    guard let time = losses.last[node]?.time else { return }
    for (value, send) in sends.enumerated()
    where send.time >= time && send.offset.map({ Int($0) % nodeCount }) == node {
      sends[value].mayBeLost = true
    }
    for key in logs.indices { removePolls(of: key) { $0.node == node && $0.time >= time } }
  }

  /// Requires no node to recover more than what survives.
  private mutating func limitRecoveries(to surviving: Holdings) {
    for node in 0..<nodeCount {
      losses.last[node] = losses.last[node].map {
        var loss = $0
        loss.required = loss.required.intersection(surviving)
        return loss
      }
    }
  }

  private mutating func exemptEverything(outside surviving: Holdings) {
    for key in logs.indices {
      logs[key].highestAssigned = Array(repeating: -1, count: nodeCount)
      logs[key].highestCommit = logs[key].highestCommit.flatMap { commit in
        surviving.commit(of: key).map { min($0, commit) }
      }
    }
    for (value, send) in sends.enumerated() where !send.mayBeLost {
      guard let offset = send.offset else { continue }
      sends[value].mayBeLost = !surviving.hasRecord(at: offset, of: send.key)
      guard !sends[value].mayBeLost else {
        losses.exemptions.insert(.dataOfNoOtherNode)
        continue
      }
      let author = Int(offset) % nodeCount
      logs[send.key].highestAssigned[author] = max(logs[send.key].highestAssigned[author], offset)
    }
  }

  private mutating func removePolls(of key: Int, where isExempt: (Poll) -> Bool) {
    logs[key].polls.removeAll(where: isExempt)
    logs[key].highestPolled = logs[key].polls.compactMap { $0.records.last?.offset }.max() ?? -1
  }
}
