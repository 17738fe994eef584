import MKLinePipeline
import MKPlatform
import TestSupport

@testable import MKNode
@testable import Maelstrom

/// A key of the simulated clients.
struct ClusterKey {
  let bytes: [UInt8]
  /// The key as a JSON string.
  let json: String

  /// - Parameter padding: the number of quotation marks at its end, which need escapes.
  init(_ number: Int, padding: Int) {
    bytes = Array("k\(number)\(String(repeating: "\"", count: padding))".utf8)
    json = "\"k\(number)\(String(repeating: "\\\"", count: padding))\""
  }
}

extension ClusterSimulation {
  /// Makes a random request of a random client.
  func request() throws {
    requestCount += 1
    let key = Int.random(in: 0..<plan.keyCount, using: &random)
    let client = Int.random(in: 0..<2 * plan.nodeCount, using: &random)
    // Even-numbered clients stay with one node; the others choose a random node each time.
    var node = client / 2
    if client % 2 == 1 { node = Int.random(in: 0..<plan.nodeCount, using: &random) }
    if Int.random(in: 0..<100, using: &random) < plan.skew { node = 0 }
    guard serves(node) else { return }
    let position = positions[client][key]
    switch Int.random(in: 0..<10, using: &random) {
    case 0..<5: try send(to: key, at: node)
    case 5..<8:
      let from = random.oneIn(4) ? Int64.random(in: 0...position + 3, using: &random) : position
      guard let last = try poll(key, at: node, from: from)?.records.last else { return }
      positions[client][key] = max(position, last.offset + 1)
    case 8:
      // Maelstrom commits the last offset that it has polled, and Kafka's consumers the next one.
      let distance = random.oneIn(20) ? 1_000_000 : random.pick([-1, 0]) as Int64
      try commit(position + distance, of: key, at: node)
    default: _ = try list(key, at: node)
    }
  }

  /// Shows that the nodes accept sends again, and makes them compare every log.
  func sendToEveryKey() throws {
    for key in keys.indices {
      for node in states.indices { try send(to: key, at: node, paddingMax: 0) }
    }
  }

  func readAll(_ key: Int, at node: Int) throws -> [SeenRecord] {
    var records: [SeenRecord] = []
    var from: Int64 = 0
    while let more = try poll(key, at: node, from: from)?.records, let last = more.last,
      last.offset >= from
    {
      records += more
      from = last.offset + 1
    }
    return records
  }

  // MARK: Requests

  func send(to key: Int, at node: Int, paddingMax: Int? = nil) throws {
    guard mayWrite(to: key, at: node) else { return }
    let value = checker.beginSend(to: key, at: now)
    let padding = Int.random(in: 0...(paddingMax ?? plan.paddingMax), using: &random)
    let letters = String(decoding: [UInt8](repeating: 0x78, count: padding), as: UTF8.self)
    let payload = "\"\(value) \(letters)\""
    let wasRecovering = states[node].membership == .recovering
    let isEarly = isJoiningAfterAWipe(node)
    let reply = try ask(node, #""key":\#(keys[key].json),"msg":\#(payload),"type":"send""#)
    // A node that crashes before its reply may have assigned an offset too.
    if isEarly, reply?.error == nil { checker.losses.earlySends[node].insert(key) }
    guard let reply else { return }
    guard let offset = reply.offset else { return checker.sends[value].isRefused = true }
    if wasRecovering { checker.fail(.recoveringNodesRefuseSends, "n\(node) accepts a send") }
    checker.recordAcknowledgement(of: value, at: offset, by: node)
    lastAcknowledged = (key, offset)
  }

  func poll(_ key: Int, at node: Int, from: Int64) throws -> ClusterReply? {
    let reply = try ask(node, #""offsets":{\#(keys[key].json):\#(from)},"type":"poll""#)
    checker.record(.init(node: node, time: now, from: from, records: reply?.records ?? []), of: key)
    return reply
  }

  func list(_ key: Int, at node: Int) throws -> ClusterReply? {
    let reply = try ask(node, #""keys":[\#(keys[key].json)],"type":"list_committed_offsets""#)
    if let reply, reply.error == nil { checker.record(listed: reply.offset, of: key, at: node) }
    return reply
  }

  private func commit(_ offset: Int64, of key: Int, at node: Int) throws {
    let isKnown = states[node].has(keys[key].bytes)
    // A commit assigns no offset, so it can do harm only by the memory of a new key.
    guard isKnown || plan.logByteCountMax == .max || mayWrite(to: key, at: node) else { return }
    checker.logs[key].askedToCommit.insert(offset)
    guard
      let reply = try ask(
        node, #""offsets":{\#(keys[key].json):\#(offset)},"type":"commit_offsets""#)
    else { return }
    if reply.error == nil {
      checker.recordCommit(offset, of: key, acknowledgedBy: node)
    } else if isKnown, states[node].membership != .conflicted {
      checker.fail(.commitsSucceed, "n\(node) refuses a commit of k\(key)")
    }
  }

  /// Returns whether a client writes to a node, which the manual forbids right after a wipe.
  private func mayWrite(to key: Int, at node: Int) -> Bool {
    guard isJoiningAfterAWipe(node) else { return true }
    if plan.writesToWipedNodes { checker.recordEarlyWrite(to: key) }
    return plan.writesToWipedNodes
  }

  private func isJoiningAfterAWipe(_ node: Int) -> Bool {
    states[node].wipeCount > 0 && states[node].membership == .joining
  }

  /// Passes a request to a node, and returns the reply; nil if the node crashes meanwhile.
  ///
  /// The request bypasses the network, so no time passes and no other node can act.
  private func ask(_ node: Int, _ members: String) throws -> ClusterReply? {
    let name = network.names[node]
    guard let process = network.nodes[name] else { return nil }
    let request = #"{"id":1,"src":"c1","dest":"\#(name)","body":{\#(members),"msg_id":1}}\#n"#
    let output = process.serve(Array(request.utf8))
    guard network.nodes[name] === process else { return nil }
    var replies: [ClusterReply] = []
    var start = 0
    while let end = LineFeed.firstPosition(in: output.bytes, from: start) {
      if let reply = try ClusterReply(output.bytes.extracting(start..<end)) {
        replies.append(reply)
      } else {
        network.route(Array(output[start...end]), of: name)
      }
      start = end + 1
    }
    network.runNode(name)
    if replies.count != 1 {
      checker.fail(.requestsAreAnswered, "n\(node) has \(replies.count) replies to \(members)")
    }
    if let error = replies.first?.error, !isJustified(error, by: node) {
      checker.fail(.refusalsAreJustified, "n\(node) answers \(members) with \(error)")
    }
    return network.nodes[name] === process ? replies.first : nil
  }

  /// Whether the plan or the state of a node explains an error.
  private func isJustified(_ error: (code: Int64, text: String), by node: Int) -> Bool {
    let state = states[node]
    let mayHaveLostData = state.wipeCount > 0 || state.bootCount > 1 && plan.syncPolicy != .always
    return switch (error.code, error.text) {
    case (11, let text) where text.hasSuffix("stopped serving"): state.membership == .conflicted
    case (11, let text) where text.hasSuffix("from the other nodes"):
      state.membership == .recovering && (mayHaveLostData || checker.losses.hazard == .restore)
    case (11, let text) where text.hasSuffix("--max-log-bytes"): plan.logByteCountMax < .max
    case (11, let text) where text.hasPrefix("too many records wait"):
      plan.options.waitingByteCountMax < 1 << 30
    case (12, let text) where text.hasSuffix("passed on to other nodes"):
      plan.paddingMax > 60 && plan.options.lineByteCountMax <= 3_000
    default: false
    }
  }
}
