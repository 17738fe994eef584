import Foundation
import TestSupport
import Testing

/// A node is killed at random moments under load and restarted.
///
/// No acknowledged request is lost, no offset is assigned twice, and nothing appears that was not
/// sent.
///
/// Method: the real binary receives batches of sends and commits of various sizes, and is killed
/// while it serves them. `KILLS=1000` sets the number of kills.
@Suite(.waiting) struct KillTests {
  /// What a client knows of one key.
  private struct KnownLog {
    /// The values that were acknowledged or polled, by offset.
    var values: [Int: Int] = [:]
    /// The highest acknowledged commit, and the highest requested one.
    var committed = -1
    var commitWanted = -1
  }

  private static var killCount: Int {
    ProcessInfo.processInfo.environment["KILLS"].flatMap { Int($0) } ?? 30
  }

  private static let keys = (0..<5).map { "k\($0)" } + ["a key of more than eight bytes"]

  /// A request and its effect.
  private enum Request {
    case send(key: Int, value: Int)
    case commit(key: Int, offset: Int)
  }

  @Test func nothingAcknowledgedIsLostToAKill() throws {
    var random = SeededGenerator()
    let directory = try TemporaryFolder()
    func start(_ arguments: [String]) throws -> NodeProcess {
      try NodeProcess(["--quiet", "--data-dir", directory.path] + arguments).initialized()
    }
    var known = [KnownLog](repeating: KnownLog(), count: Self.keys.count)
    var sentValues: [Int] = []
    var answeredCount = 0
    for round in 0..<Self.killCount {
      let sync = random.pick(["always", "always", "never", "0.002"])
      let node = try start(["--sync", sync, "--threads", random.pick(["1", "2"])])
      try check(&known, sentValues, on: node)

      var requests: [Request] = []
      var text = ""
      for number in 0..<random.pick([1, 20, 500, 4_000]) {
        let key = Int.random(in: 0..<Self.keys.count, using: &random)
        if random.oneIn(6) {
          let offset = Int.random(in: 0...(known[key].values.count + 1), using: &random)
          known[key].commitWanted = max(known[key].commitWanted, offset)
          requests.append(.commit(key: key, offset: offset))
          text += Turn.commit("{\"\(Self.keys[key])\":\(offset)}").requestLine(number)
        } else {
          sentValues.append(key)
          requests.append(.send(key: key, value: sentValues.count - 1))
          text += Turn.send("\(sentValues.count - 1)", to: Self.keys[key], at: 0).requestLine(
            number)
        }
      }
      // The kill may come before the node has read anything, or after it has answered everything.
      let pause = UInt32.random(in: 0..<random.pick([300, 3_000, 30_000]), using: &random)
      let id = node.id
      let killer = Thread {
        usleep(pause)
        kill(id, SIGKILL)
      }
      killer.start()
      do { try node.write(text) } catch NodeProcess.Failure.systemCall("write", EPIPE) {}
      let replies = try node.readLines()
      try node.expectExit(128 + SIGKILL)
      while !killer.isFinished { usleep(100) }
      for (reply, request) in zip(replies, requests) { try record(reply, to: request, &known) }
      answeredCount += replies.count
      try #require(replies.count <= requests.count, "round \(round)")
    }
    let node = try start([])
    try check(&known, sentValues, on: node)
    #expect(answeredCount > 0)
  }

  /// Records what a reply acknowledges.
  private func record(_ reply: String, to request: Request, _ known: inout [KnownLog]) throws {
    switch request {
    case .send(let key, let value):
      let prefix = try #require(reply.range(of: #""type":"send_ok","offset":"#))
      let digits = reply[prefix.upperBound...].prefix { $0.isNumber }
      let offset = try #require(Int(digits))
      #expect(known[key].values[offset] == nil, "offset \(offset) was assigned twice")
      known[key].values[offset] = value
    case .commit(let key, let offset):
      #expect(reply.contains(#""type":"commit_offsets_ok""#))
      known[key].committed = max(known[key].committed, offset)
    }
  }

  /// Polls and lists all keys, compares the results with what is known, and adds them to it.
  private func check(
    _ known: inout [KnownLog], _ sentValues: [Int], on node: NodeProcess
  ) throws {
    for (key, name) in Self.keys.enumerated() {
      let listed = try ask(node, .list("[\"\(name)\"]", gives: "")).offsets?[name] ?? -1
      #expect(listed >= known[key].committed && listed <= known[key].commitWanted)
      known[key].committed = listed

      let records = try #require(ask(node, .poll(key: name, records: "")).msgs)[name] ?? []
      let found = records.map { (offset: $0[0], value: $0[1]) }
      var seen: Set<Int> = []
      for (index, record) in found.enumerated() {
        #expect(record.offset == index)
        #expect(sentValues.indices.contains(record.value) && sentValues[record.value] == key)
        #expect(seen.insert(record.value).inserted, "value \(record.value) is there twice")
        if let value = known[key].values[record.offset] { #expect(value == record.value) }
        known[key].values[record.offset] = record.value
      }
      // Offsets have no gaps, so equal counts mean that every known record was found.
      try #require(
        known[key].values.count == found.count,
        "found \(found.count) of \(known[key].values.count) records of \(name)")
    }
  }

  private struct Body: Decodable {
    let msgs: [String: [[Int]]]?
    let offsets: [String: Int]?
  }

  /// Sends the request of a turn, and decodes whatever the node replies.
  private func ask(_ node: NodeProcess, _ turn: Turn) throws -> Body {
    struct Reply: Decodable { let body: Body }
    try node.write(turn.requestLine())
    return try JSONDecoder().decode(Reply.self, from: Data(node.readLine().utf8)).body
  }
}
