import MKPlatform

/// A record as a client sees it: its offset, and the number with which its payload begins.
struct SeenRecord: Equatable {
  let offset: Int64
  let value: Int
}

/// Records what the clients of a cluster observe, and checks it.
///
/// Each key has one final order. Every poll reply is a contiguous part of it that begins with the
/// first record at or after the requested offset. The order contains every acknowledged record
/// exactly once, at its offset, and nothing that was not sent. `ClusterChecker+Losses.swift` has
/// all exceptions. Keys, nodes and values are numbered from 0.
struct ClusterChecker {
  struct Send {
    let key: Int
    let time: Instant
    /// The offset, once a reply or a poll has shown it.
    var offset: Int64?
    var isAcknowledged = false
    var isRefused = false
    /// Whether every node that had the record has lost it.
    var mayBeLost = false
  }

  struct Poll {
    let node: Int
    let time: Instant
    let from: Int64
    let records: [SeenRecord]
  }

  /// What the clients have observed of one key.
  struct Log {
    /// The polls that have returned records.
    var polls: [Poll] = []
    var highestPolled: Int64 = -1
    /// For each node, the highest offset that it has acknowledged.
    var highestAssigned: [Int64]
    /// The offsets that clients have asked to commit.
    var askedToCommit: Set<Int64> = []
    /// For each node, the highest offset that it has acknowledged as committed, or listed.
    var highestListed: [Int64?]
    /// The highest acknowledged commit.
    var highestCommit: Int64?
  }

  private(set) var failures: [ClusterFailure] = []
  let nodeCount: Int
  /// The sends, by their value.
  var sends: [Send] = []
  var logs: [Log]
  var losses: Losses

  init(keyCount: Int, nodeCount: Int) {
    self.nodeCount = nodeCount
    let log = Log(
      highestAssigned: Array(repeating: -1, count: nodeCount),
      highestListed: Array(repeating: nil, count: nodeCount))
    logs = Array(repeating: log, count: keyCount)
    losses = Losses(keyCount: keyCount, nodeCount: nodeCount)
  }

  /// The number of acknowledged records over all keys.
  var acknowledgedCount: Int { sends.count(where: \.isAcknowledged) }

  /// Returns the highest offset of a key that was acknowledged, or -1.
  func highestAssigned(of key: Int) -> Int64 { logs[key].highestAssigned.max() ?? -1 }

  /// The number of offsets used per record.
  var offsetsPerRecord: Double {
    let ends = logs.indices.reduce(0) { $0 + highestAssigned(of: $1) + 1 }
    return Double(ends) / Double(max(acknowledgedCount, 1))
  }

  mutating func fail(_ rule: ClusterRule, _ detail: String) {
    failures.append(ClusterFailure(rule: rule, detail: detail))
  }

  /// Fails a rule about what clients observe, unless a node has been restored from a backup.
  mutating func failUnlessRestored(_ rule: ClusterRule, _ detail: String) {
    if losses.hazard != .restore { fail(rule, detail) }
  }

  // MARK: Sends and polls

  /// Records a send before it leaves, and returns its value.
  mutating func beginSend(to key: Int, at time: Instant) -> Int {
    sends.append(Send(key: key, time: time))
    return sends.count - 1
  }

  mutating func recordAcknowledgement(of value: Int, at offset: Int64, by node: Int) {
    let key = sends[value].key
    sends[value].isAcknowledged = true
    sends[value].offset = offset
    let (assigned, polled) = (logs[key].highestAssigned[node], logs[key].highestPolled)
    if offset <= assigned, losses.hazard == .earlyWrite, isImpaired(node) {
      losses.expectedConflicts.append((node, key, offset))
    } else if offset <= assigned || Int(offset) % nodeCount != node {
      failUnlessRestored(
        .offsetsIncrease, "n\(node) assigns \(offset) of k\(key) after \(assigned)")
    }
    if offset <= polled {
      failUnlessRestored(
        .nothingAppearsBehindAPoll,
        "n\(node) assigns \(offset) of k\(key) after a poll has returned \(polled)")
    }
    logs[key].highestAssigned[node] = offset
  }

  mutating func record(_ poll: Poll, of key: Int) {
    guard let last = poll.records.last else { return }
    logs[key].polls.append(poll)
    logs[key].highestPolled = max(logs[key].highestPolled, last.offset)
    var end = poll.from
    for record in poll.records {
      guard sends.indices.contains(record.value), sends[record.value].key == key,
        !sends[record.value].isRefused, record.offset >= end,
        sends[record.value].offset ?? record.offset == record.offset
      else {
        return failUnlessRestored(
          .nodesAgreeOnOneOrder, "n\(poll.node) returns \(record) of k\(key)")
      }
      sends[record.value].offset = record.offset
      end = record.offset + 1
    }
  }

  // MARK: Commits and lists

  mutating func recordCommit(_ offset: Int64, of key: Int, acknowledgedBy node: Int) {
    logs[key].highestListed[node] = max(logs[key].highestListed[node] ?? offset, offset)
    logs[key].highestCommit = max(logs[key].highestCommit ?? offset, offset)
  }

  mutating func record(listed offset: Int64?, of key: Int, at node: Int) {
    if let least = logs[key].highestListed[node], offset ?? .min < least {
      failUnlessRestored(
        .commitsAreListedAtOnce, "n\(node) lists \(offset ?? .min) of k\(key) after \(least)")
    }
    logs[key].highestListed[node] = offset
  }

  // MARK: Final checks

  /// Checks everything that was observed of a key against what the idle nodes return.
  ///
  /// - Parameters:
  ///   - finals: the records of each node.
  ///   - lists: the committed offset of each node.
  mutating func finish(_ key: Int, finals: [[SeenRecord]], lists: [Int64?]) {
    let log = finals[0]
    if hasStalledSinceRestore(finals) {
      return fail(.restoredNodesDoNotStall, "k\(key) ends with \(finals.map(\.last))")
    }
    guard finals.allSatisfy({ $0 == log }) || losses.unnoticedRestore != nil else {
      return fail(.nodesAgreeOnOneOrder, "the nodes have \(finals.map(\.count)) records of k\(key)")
    }
    let values = Set(log.map(\.value))
    for (value, send) in sends.enumerated()
    where send.key == key && send.isAcknowledged && !send.mayBeLost && !values.contains(value) {
      failUnlessRestored(.recordsBecomeVisible, "offset \(send.offset ?? -1) of k\(key) is lost")
    }
    for poll in logs[key].polls {
      let returned = poll.records.filter {
        values.contains($0.value) || !sends.indices.contains($0.value) || !sends[$0.value].mayBeLost
      }
      let last = poll.records[poll.records.count - 1].offset
      let start = lowerBound(in: log.indices) { log[$0].offset < poll.from }
      if !log[start...].prefix(while: { $0.offset <= last }).elementsEqual(returned) {
        failUnlessRestored(
          .nothingAppearsBehindAPoll,
          "the poll of k\(key) from \(poll.from) to \(last) at n\(poll.node) differs from the log")
      }
    }
    finishCommits(of: key, lists: lists)
  }

  private mutating func finishCommits(of key: Int, lists: [Int64?]) {
    // A commit that was requested but not acknowledged may have taken effect.
    let asked = logs[key].askedToCommit
    let least = logs[key].highestCommit
    let isPossible = lists[0].map { asked.contains($0) && $0 >= least ?? .min } ?? (least == nil)
    if !isPossible || lists.contains(where: { $0 != lists[0] }) {
      failUnlessRestored(
        .commitsReachEveryNode, "the nodes list \(lists) of k\(key) after \(least ?? .min)")
    }
  }
}
