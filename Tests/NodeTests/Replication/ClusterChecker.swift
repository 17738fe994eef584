import Maelstrom
import TestSupport

/// A record as a client sees it: its offset, and the number with which its payload begins.
struct SeenRecord: Equatable, Decodable {
  let offset: Int64
  let value: Int

  init(from decoder: any Decoder) throws {
    var pair = try decoder.unkeyedContainer()
    offset = try pair.decode(Int64.self)
    value = Int(try pair.decode(String.self).prefix { $0 != " " }) ?? -1
  }
}

/// Records what the clients of a cluster observe, and checks it.
///
/// Each key has one final order. Every poll reply is a contiguous part of it that begins with the
/// first record at or after the requested offset. The order contains every acknowledged record
/// exactly once, at its offset, and nothing that was not sent.
struct ClusterChecker {
  enum Request {
    case send(key: String, value: Int, client: Int)
    case poll(key: String, from: Int64, client: Int?)
    case commit(key: String, offset: Int64)
    case list(key: String)
    case final(key: String, from: Int64)
    case finalList(key: String)
  }

  private struct Poll {
    var node: Int
    var key: String
    var from: Int64
    var records: [SeenRecord]
  }

  private(set) var failures: [String] = []
  private let nodeCount: Int
  private var valueCount = 0
  /// What was sent: the key of each value.
  private var keys: [Int: String] = [:]
  private var acknowledged: [String: [Int64: Int]] = [:]
  private var polls: [Poll] = []
  /// The last offset that a client was given for a key at a node.
  private var lastSent: [String: Int64] = [:]
  /// The offset at which each client polls next.
  private var positions: [String: Int64] = [:]
  /// The offsets that clients asked each node to commit, and those that it acknowledged.
  private var askedToCommit: [String: Set<Int64>] = [:]
  private var committedAt: [String: Set<Int64>] = [:]
  private var highestCommit: [String: Int64] = [:]
  private var listed: [String: Int64] = [:]
  private var finals: [String: [[SeenRecord]]] = [:]
  private var finalLists: [String: [Int64?]] = [:]
  private(set) var lastPoll: [SeenRecord] = []
  private var lastListed: Int64?
  /// The last record that was acknowledged.
  private(set) var lastAcknowledged: (key: String, offset: Int64)?
  /// The highest offset of each key that was acknowledged.
  private(set) var ends: [String: Int64] = [:]
  /// The number of acknowledged records over all keys.
  var acknowledgedCount: Int { acknowledged.values.reduce(0) { $0 + $1.count } }

  /// The number of offsets used per record.
  var offsetsPerRecord: Double {
    let ends = acknowledged.values.reduce(0) { $0 + ($1.keys.max() ?? 0) + 1 }
    return Double(ends) / Double(max(acknowledgedCount, 1))
  }

  init(nodeCount: Int) {
    self.nodeCount = nodeCount
  }

  mutating func fail(_ problem: String) {
    failures.append(problem)
  }

  // MARK: Requests

  mutating func nextValue() -> Int {
    valueCount += 1
    return valueCount
  }

  /// Returns the offset at which a client polls next, or a random one.
  mutating func nextOffset(
    _ client: Int, _ key: String, isAnywhere: Bool, _ random: inout SeededGenerator
  ) -> Int64 {
    let next = positions["\(client) \(key)"] ?? 0
    return isAnywhere ? Int64.random(in: 0...next + 3, using: &random) : next
  }

  func offsetToCommit(_ client: Int, _ key: String) -> Int64? {
    positions["\(client) \(key)"].map { $0 - 1 }
  }

  /// Records a request before it is sent to a node.
  mutating func record(_ request: Request, of node: Int) {
    switch request {
    case .send(let key, let value, _): keys[value] = key
    case .commit(let key, let offset):
      askedToCommit["\(node) \(key)", default: []].insert(offset)
    default: break
    }
  }

  /// Records a definite error: a refused record must never appear.
  mutating func recordRefusal(of request: Request) {
    (lastPoll, lastListed) = ([], nil)
    if case .send(_, let value, _) = request { keys[value] = nil }
  }

  /// Forgets what a wiped node has shown, and what it has acknowledged unless another node has shown it.
  mutating func forget(node: Int) {
    polls.removeAll { $0.node == node }
    for (key, records) in acknowledged {
      let shown = polls.compactMap { $0.key == key ? $0.records.last?.offset : nil }.max() ?? -1
      acknowledged[key] = records.filter { Int($0.key) % nodeCount != node || $0.key <= shown }
      ends[key] = acknowledged[key]?.keys.max()
    }
    lastSent = lastSent.filter { $0.key.split(separator: " ")[1] != "\(node)" }
    listed = listed.filter { !$0.key.hasPrefix("\(node) ") }
    committedAt = committedAt.filter { !$0.key.hasPrefix("\(node) ") }
    for key in highestCommit.keys {
      highestCommit[key] = (0..<nodeCount).flatMap { committedAt["\($0) \(key)"] ?? [] }.max()
    }
  }

  // MARK: Replies

  mutating func record(_ reply: Message, to request: Request, from node: Int) throws {
    func records(_ key: String) throws -> [SeenRecord] {
      try reply.value("msgs", as: [String: [SeenRecord]].self)[key] ?? []
    }
    func listedOffset(_ key: String) throws -> Int64? {
      try reply.value("offsets", as: [String: Int64].self)[key]
    }
    switch request {
    case .send(let key, let value, let client):
      let offset: Int64 = try reply.value("offset")
      if let other = acknowledged[key]?[offset] {
        fail("offset \(offset) of \(key) was given to \(other) and to \(value)")
      }
      acknowledged[key, default: [:]][offset] = value
      lastAcknowledged = (key, offset)
      ends[key] = max(ends[key] ?? offset, offset)
      // A client's sends to one node get increasing offsets.
      let writer = "\(client) \(node) \(key)"
      if let last = lastSent[writer], last >= offset {
        fail("a client was given \(offset) of \(key) after \(last)")
      }
      lastSent[writer] = offset
    case .poll(let key, let from, let client):
      lastPoll = try records(key)
      polls.append(Poll(node: node, key: key, from: from, records: lastPoll))
      if let client, let last = lastPoll.last {
        let position = "\(client) \(key)"
        positions[position] = max(positions[position] ?? 0, last.offset + 1)
      }
    case .commit(let key, let offset):
      committedAt["\(node) \(key)", default: []].insert(offset)
      highestCommit[key] = max(highestCommit[key] ?? offset, offset)
    case .list(let key):
      lastListed = try listedOffset(key)
      let nodeAndKey = "\(node) \(key)"
      if let before = listed[nodeAndKey], lastListed.map({ $0 < before }) ?? true {
        fail("node \(node) listed \(before) of \(key), then \(String(describing: lastListed))")
      }
      let own = committedAt[nodeAndKey]?.max()
      if let own, lastListed.map({ $0 < own }) ?? true {
        fail("node \(node) does not list \(own) of \(key), which was committed there")
      }
      listed[nodeAndKey] = lastListed
    case .final(let key, let from):
      lastPoll = try records(key)
      let earlier = from == 0 ? [] : finals[key]?.popLast() ?? []
      finals[key, default: []].append(earlier + lastPoll)
    case .finalList(let key): finalLists[key, default: []].append(try listedOffset(key))
    }
  }

  /// Returns the offset that the last list request gave, if it was committed at another node.
  func listedElsewhere(_ key: String, at node: Int) -> Int64? {
    lastListed.flatMap { askedToCommit["\(node) \(key)"]?.contains($0) ?? false ? nil : $0 }
  }

  /// Checks that the last poll, from a listed offset, returned the record at that offset.
  mutating func expectListedIsThere(_ listed: Int64, _ key: String, at node: Int) {
    if lastPoll.first?.offset != listed {
      fail("node \(node) lists \(listed) of \(key), which it does not have")
    }
  }

  // MARK: Final checks

  mutating func finish() {
    for (key, logs) in finals {
      guard let log = logs.first else { continue }
      if logs.contains(where: { $0 != log }) { fail("the nodes differ about \(key)") }
      for (before, after) in zip(log, log.dropFirst()) where before.offset >= after.offset {
        fail("\(key) is not in order at \(after.offset)")
      }
      if Set(log.map(\.value)).count != log.count { fail("\(key) holds a record twice") }
      for record in log where keys[record.value] != key { fail("\(key) holds what was not sent") }
      let byOffset = Dictionary(log.map { ($0.offset, $0.value) }) { first, _ in first }
      for (offset, value) in acknowledged[key] ?? [:] where byOffset[offset] != value {
        fail("\(value), acknowledged at \(offset) of \(key), is not there")
      }
      for poll in polls where poll.key == key {
        let expected = log.drop { $0.offset < poll.from }.prefix(poll.records.count)
        if Array(expected) != poll.records {
          fail(
            "a poll of \(key) from \(poll.from) at node \(poll.node) is not a contiguous part of the log"
          )
        }
      }
    }
    for key in Set(acknowledged.keys).subtracting(finals.keys) { fail("\(key) is gone") }
    for (key, lists) in finalLists {
      // A commit that was requested but not acknowledged may have taken effect.
      let asked = (0..<nodeCount).flatMap { askedToCommit["\($0) \(key)"] ?? [] }
      var possible = asked.filter { $0 >= highestCommit[key] ?? .min }.map { Optional($0) }
      if highestCommit[key] == nil { possible.append(nil) }
      if lists.contains(where: { $0 != lists[0] || !possible.contains($0) }) {
        fail("commits of \(key) differ: \(lists), not \(String(describing: highestCommit[key]))")
      }
    }
  }
}
