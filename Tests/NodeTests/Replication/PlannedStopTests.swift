import Foundation
import TestSupport
import Testing

@testable import MKNode

/// A node whose input ends passes on its updates, and reports what its peers may lack.
@Suite struct PlannedStopTests {
  private static func report(_ peers: String) -> String {
    "exiting with records or commits that \(peers) did not acknowledge; with its journal, this "
      + "node sends them again after a restart; without it, those that reach no other node are lost"
  }

  /// The updates wait for the interval, and need more messages than the window admits.
  @Test func aStoppingNodeSendsAllItsUpdatesWithoutWaiting() {
    let cluster = ManualCluster(nodeCount: 3) {
      $0.replication.messageByteCountMax = 400
      $0.replication.windowByteCountMax = 1
    }
    cluster.deliver()
    for value in 0..<100 { cluster.expect(0, .send("\(value)", at: 3 * value)) }
    cluster.expect(0, .commit(#"{"other":7}"#))
    cluster.stop(0)
    #expect(cluster.states[0].exitReport == Self.report("n1, n2"))
    cluster.states[0].wipe()
    cluster.restart(0)
    cluster.deliver(milliseconds: 10_000)
    let records = (0..<100).map { "[\(3 * $0),\($0)]" }.joined(separator: ",")
    cluster.expect(0, .poll(records: records))
    cluster.expect(0, .list(#"["other"]"#, gives: #"{"other":7}"#))
  }

  /// The node stops while it still probes, or soon after the answer to a probe.
  @Test(arguments: [1, 20_000], [0, 100, 300, 600] as [Int64])
  func aStopAfterAnOutageRepeatsWhatThePeerHasMissed(byteCount: Int, milliseconds: Int64) {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    for index in 0..<5 {
      cluster.expect(0, .send(letters(byteCount), at: 2 * index))
      cluster.deliver(milliseconds: 400) { _ in nil }
    }
    cluster.deliver(milliseconds: milliseconds)
    expectSurvivalOfAStop(of: (0..<5).map { "[\(2 * $0),\(letters(byteCount))]" }, in: cluster)
  }

  /// The peer answers probes, but the record is lost until its reordering window is long.
  @Test func aStopRepeatsAMessageThatAProbeHasOvertaken() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(0, .send(letters(200_000), at: 0))
    cluster.deliver(milliseconds: 8_000) { $0.utf8.count > 200_000 ? nil : $0 }
    cluster.inFlight = []
    expectSurvivalOfAStop(of: ["[0,\(letters(200_000))]"], in: cluster)
  }

  /// The outage is too short for the node to send a probe.
  @Test(arguments: [2, 3, 5]) func aStopAfterAnUnnoticedOutageLosesNothing(nodeCount: Int) {
    let cluster = ManualCluster(nodeCount: nodeCount)
    cluster.deliver()
    for value in 0..<5 {
      cluster.expect(0, .send("\(value)", at: nodeCount * value))
      cluster.deliver(milliseconds: 20) { _ in nil }
    }
    cluster.inFlight = []
    expectSurvivalOfAStop(of: (0..<5).map { "[\(nodeCount * $0),\($0)]" }, in: cluster)
  }

  @Test func aStopRepeatsAMessageInFlightOnceAndAfterTheUnsentUpdates() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(0, .send("7", at: 0))
    cluster.wait(milliseconds: 10)
    // This record waits for the interval.
    cluster.expect(0, .send("8", to: "other", at: 0))
    cluster.stop(0)
    let records = cluster.inFlight.map { $0.line.matches(of: /\[0,\d\]/).map { String($0.0) } }
    #expect(records == [["[0,7]"], ["[0,8]"], ["[0,7]"]])
  }

  /// Stops n0, restarts it without its data, and expects that n1 has these records.
  private func expectSurvivalOfAStop(of records: [String], in cluster: ManualCluster) {
    cluster.stop(0)
    cluster.states[0].wipe()
    cluster.restart(0)
    cluster.deliver()
    cluster.expect(1, .poll(records: records.joined(separator: ",")))
  }

  @Test func theBacklogOfASilentPeerDoesNotDelayTheUpdatesForAnother() {
    let cluster = ManualCluster(nodeCount: 3)
    cluster.deliver()
    cluster.expect(0, .send("0", at: 0))
    cluster.deliver { $0.contains("n1") ? nil : $0 }
    for index in 1...30 { cluster.expect(0, .send(letters(30_000), at: 3 * index)) }
    cluster.deliver(milliseconds: 7_000) { $0.contains("n1") ? nil : $0 }
    // The second record waits for the interval.
    cluster.expect(0, .send("1", at: 93))
    cluster.expect(0, .send("2", at: 96))
    cluster.inFlight = []
    cluster.stop(0)
    let before = cluster.inFlight.prefix { $0.to == 1 }
    #expect(before.reduce(0) { $0 + $1.line.utf8.count } <= 100_000)
    // Only after n1's backlog does n2 get the log again, from the record that was in flight.
    #expect(cluster.inFlight.filter { $0.line.contains("[96,2]") }.map(\.to) == [2, 1, 2])
    #expect(cluster.states[0].exitReport == Self.report("n1, n2"))
  }

  /// The records of another node keep raising this node's floor.
  @Test func aNodeWhoseClientsHaveMovedAwayHasNothingOutstanding() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(0, .send("0", at: 0))
    cluster.deliver()
    for value in 0..<3 {
      cluster.expect(1, .send("\(value)", at: 1 + 2 * value))
      cluster.deliver(milliseconds: 50) { $0.contains(#""src":"n0""#) ? nil : $0 }
    }
    cluster.stop(0)
    let statistics = cluster.states[0].statisticsAtExit
    #expect(statistics.contains("unreplicated_logs=0"))
    #expect(!statistics.contains("unacknowledged_bytes=0"))
    #expect(cluster.states[0].exitReport == nil)
  }

  // MARK: The program

  /// The second record waits for an interval of a minute.
  @Test(.waiting, arguments: [nil, SIGTERM, SIGINT])
  func theProgramSendsItsLastRecordAndReportsItEvenIfQuiet(signal: Int32?) throws {
    let node = try NodeProcess(["--quiet", "--replication-interval", "60000"])
    try answer(try greeting(of: node, accepting: [#""first""#]), of: node)
    _ = try readLine(of: node, with: #"[0,"first"]"#)
    try write(#""type":"send","key":"k","msg":"last""#, to: node)
    _ = try readLine(of: node, with: "send_ok")
    if let signal { node.send(signal) } else { node.closeInput() }
    #expect(try node.readLines().contains { $0.contains(#"[2,"last"]"#) })
    #expect(try node.expectExit(0) == "maelstrom-kafka: \(Self.report("n1"))\n")
  }

  /// The reader would need at least twelve seconds for the backlog.
  @Test(.waiting) func theProgramDoesNotWaitUntilASlowReaderHasItsWholeBacklog() throws {
    let node = try nodeThatWritesABacklog()
    node.closeInput()
    node.readSlowly(byteCount: 40_000, pauseMicroseconds: 20_000, until: .now + 30)
    try expectCompleteLines(of: node, fewerBytesThan: 12_000_000)
  }

  /// The signals arrive while the node writes the first 4 MB: one is read, and one is in the pipe.
  @Test(.waiting) func aSecondSignalEndsTheSendingAfterTheCurrentMessage() throws {
    try repeatingAfterStalls {
      let node = try nodeThatWritesABacklog()
      signalTwice(node)
      try expectCompleteLines(of: node, fewerBytesThan: 2_500_000)
    }
  }

  /// Each of two peers lacks a record of 2 MB, and the node is writing the first of these messages.
  @Test(.waiting) func afterASecondSignalTheNodeBeginsNoMessageForAnyPeer() throws {
    try repeatingAfterStalls {
      let node = try NodeProcess(["--quiet"])
      let payloads = Array(repeating: letters(2_000_000), count: 4)
      let incarnation = try greeting(of: node, accepting: payloads, peers: ["n1", "n2"])
      for peer in ["n1", "n2"] { try answer(incarnation, of: node, from: peer) }
      var readCount = 0
      // The probes before the record are too short to fill this many reads.
      let hasBegun = eventually {
        node.readSlowly(byteCount: 1_000, pauseMicroseconds: 1_000, until: .now + 0.1) {
          readCount += 1
        }
        return readCount >= 100
      }
      try #require(hasBegun)
      signalTwice(node)
      let lines = try node.readToEndWithoutStall().lines
      #expect(lines.count { $0.utf8.count > 2_000_000 } == 1)
      try node.expectExit(0)
    }
  }

  /// timeout(1) signals its child, and then its process group.
  @Test(.waiting) func aSignalThatIsRepeatedAtOnceCountsAsOne() throws {
    try repeatingAfterStalls {
      let node = try nodeThatWritesABacklog(recordCount: 60)
      // The node must handle both signals within 0.1 s, and it sends for only two seconds.
      var (signalStalls, sendingStalls) = (StallDetector(seconds: 0.1), StallDetector(seconds: 2))
      node.send(SIGTERM)
      node.send(SIGINT)
      try #require(eventually { node.isIdle })
      try signalStalls.check()
      let isComplete = try node.readToEndWithoutStall().lines.contains { $0.contains("[118,") }
      if !isComplete { try sendingStalls.check() }
      #expect(isComplete)
    }
  }

  /// Sends two signals that count as two, and reads just enough meanwhile not to be stalled.
  private func signalTwice(_ node: NodeProcess) {
    node.send(SIGTERM)
    func read() { node.readSlowly(byteCount: 100, pauseMicroseconds: 10_000, until: .now + 0.2) }
    // The handler of the first signal replaces the input.
    let input = "/proc/\(node.id)/fd/0"
    let isHandled = eventually {
      read()
      let target = try? FileManager.default.destinationOfSymbolicLink(atPath: input)
      return target?.hasPrefix("pipe") != true
    }
    #expect(isHandled)
    read()
    node.send(SIGTERM)
  }

  /// Returns a node that has begun to send records of 100 kB to its peer.
  private func nodeThatWritesABacklog(recordCount: Int = 240) throws -> NodeProcess {
    let node = try NodeProcess(["--quiet"])
    let payloads = Array(repeating: letters(100_000), count: recordCount)
    try answer(try greeting(of: node, accepting: payloads), of: node)
    _ = try readLine(of: node, with: #""records":[[0,"#)
    return node
  }

  private func expectCompleteLines(of node: NodeProcess, fewerBytesThan limit: Int) throws {
    let output = try node.readToEndWithoutStall()
    #expect(output.count < limit)
    #expect(output.suffix(3) == Array("}}\n".utf8)[...])
    #expect(try node.expectExit(0) == "maelstrom-kafka: \(Self.report("n1"))\n")
  }

  /// Starts n0, sends it records, and returns the incarnation with which it greets n1.
  private func greeting(
    of node: NodeProcess, accepting payloads: [String], peers: [String] = ["n1"]
  ) throws -> Substring {
    try write(#""type":"init","node_id":"n0","node_ids":\#(["n0"] + peers)"#, to: node)
    for payload in payloads { try write(#""type":"send","key":"k","msg":\#(payload)"#, to: node) }
    return try #require(readLine(of: node, with: "replicate").firstMatch(of: /"session":(\d+)/)).1
  }

  private func answer(_ incarnation: Substring, of node: NodeProcess, from peer: String = "n1")
    throws
  {
    let body = #""type":"replicate","session":9,"to":\#(incarnation),"floors":0,"acks":[1]"#
    try write(body, from: peer, to: node)
  }

  private func write(_ body: String, from source: String = "c1", to node: NodeProcess) throws {
    try node.write(#"{"src":"\#(source)","dest":"n0","body":{\#(body)}}"# + "\n")
  }

  private func readLine(of node: NodeProcess, with text: String) throws -> String {
    while true {
      let line = try node.readLine()
      if line.contains(text) { return line }
    }
  }
}
