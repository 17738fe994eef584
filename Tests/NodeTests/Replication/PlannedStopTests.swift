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

  @Test(arguments: [2_000, 7_000] as [Int64])
  func onlyAPeerThatHasLongBeenSilentIsNotSentItsWholeBacklog(silence: Int64) {
    let cluster = ManualCluster(nodeCount: 3) { $0.replication.messageByteCountMax = 400 }
    cluster.deliver()
    for value in 0..<100 { cluster.expect(0, .send("\(value)", at: 3 * value)) }
    cluster.deliver(milliseconds: silence) { $0.contains("n2") ? nil : $0 }
    cluster.inFlight = []
    cluster.stop(0)
    #expect(cluster.inFlight.contains { $0.line.contains("[297,99]") } == (silence < 5_000))
    #expect(cluster.states[0].exitReport == Self.report("n2"))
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

  /// The second record waits for an interval of a minute.
  @Test(.waiting, arguments: [nil, SIGTERM, SIGINT])
  func theProgramSendsItsLastRecordAndReportsItEvenIfQuiet(signal: Int32?) throws {
    let node = try NodeProcess(["--quiet", "--replication-interval", "60000"])
    func write(from source: String, _ body: String) throws {
      try node.write(#"{"src":"\#(source)","dest":"n0","body":{\#(body)}}"# + "\n")
    }
    func readLine(with text: String) throws -> String {
      while true {
        let line = try node.readLine()
        if line.contains(text) { return line }
      }
    }
    try write(from: "c1", #""type":"init","node_id":"n0","node_ids":["n0","n1"]"#)
    try write(from: "c1", #""type":"send","key":"k","msg":"first""#)
    let session = try #require(readLine(with: "replicate").firstMatch(of: /"session":(\d+)/)).1
    try write(
      from: "n1", #""type":"replicate","session":9,"to":\#(session),"floors":0,"acks":[1]"#)
    _ = try readLine(with: #"[0,"first"]"#)
    try write(from: "c1", #""type":"send","key":"k","msg":"last""#)
    _ = try readLine(with: "send_ok")
    if let signal { node.send(signal) } else { node.closeInput() }
    #expect(try node.readLines().contains { $0.contains(#"[2,"last"]"#) })
    #expect(try node.expectExit(0) == "maelstrom-kafka: \(Self.report("n1"))\n")
  }
}
