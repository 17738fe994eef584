import MKExplaining
import MKLibc
import TestSupport
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform

/// A challenge stops at a violation that no later reply can undo, and at nothing else.
@Suite(.waiting) struct FailFastTests {
  /// Drives FaultyNode without a clock, passing requests and replies on in a seeded random order, so that
  /// reads often return writes that are still open.
  ///
  /// - Returns: whether a violation is certain, at every tenth reply.
  private func certainties(_ workload: WorkloadName, _ fault: String) throws -> [Bool] {
    var options = Options()
    (options.workload, options.clientCount, options.operationCount) = (workload, 6, 300)
    (options.kafka.crashRatio, options.kafka.assignRatio) = (0, 0.1)
    var load = Load(
      options, options.makeWorkload(seed: 1), seed: 1, requestSpool: try Spool(),
      replySpool: try Spool())
    let node = try NodeProcess(
      program: StressProcess.product("FaultyNode"), arguments: [fault, workload.rawValue],
      standardError: .file("/dev/null"))
    var input = InputBuffer()
    func reply(to request: [UInt8]) throws -> [UInt8] {
      let line = request + [0x0A]
      _ = try Descriptor.writeSome(line.bytes, to: node.input)
      while true {
        if let line = input.nextLine() { return line.bytes.copy }
        _ = Descriptor.wait(node.output, for: POLLIN, timeout: -1)
        let result = try input.fill(from: node.output)
        try #require(result != .endOfStream)
      }
    }
    let initialization = #"{"src":"c0","body":{"type":"init","node_id":"n0","node_ids":["n0"]}}"#
    _ = try reply(to: Array(initialization.utf8))
    load.beginMainPhase(at: 0)
    load.beginDue()
    var random = SplitMix64(seed: 1)
    var replies: [Int: [UInt8]] = [:]
    var certainties: [Bool] = []
    while load.clients.outstandingCount > 0 {
      let slot = Int(random.next() % UInt64(load.clients.count))
      let client = load.clients[slot]
      guard client.request != nil else { continue }
      guard let line = replies.removeValue(forKey: slot) else {
        let request = load.router.requestSpool.line(at: (client.laterLines ?? client.lines).request)
        replies[slot] = try reply(to: request ?? [])
        continue
      }
      _ = load.receive(InputBuffer.Line(bytes: line.bytes, position: 0), of: 0)
      guard load.awaitedReplyCount % 10 == 0 else { continue }
      certainties.append(load.historySnapshot()().hasCertainViolation(isStrict: true))
    }
    // The snapshots have added nothing to the history.
    let counts = (load.workload.operationCount(), load.violations.kinds.count)
    #expect(counts == (300, 0))
    return certainties
  }

  @Test(
    arguments: WorkloadName.allCases.map { ($0, "correct") } + [
      (.kafka, "refuse"), (.kafka, "crash-code-but-store"), (.kafka, "hide-newest"),
      (.gSet, "lose-value"),
    ])
  func neitherOpenOperationsNorMissingValuesStopARun(workload: WorkloadName, fault: String) throws {
    #expect(try !certainties(workload, fault).contains(true))
  }

  @Test(
    arguments: [
      (.kafka, "store-twice"), (.kafka, "duplicate-offset"), (.kafka, "invent"),
      (.echo, "echo-other"), (.uniqueIDs, "repeat-id"), (.gSet, "invent-value"),
      (.linKV, "cas-from-anything"), (.txnListAppend, "stale-read"),
      (.txnRWRegister, "refuse-but-store"),
    ] as [(WorkloadName, String)])
  func aViolationStaysCertain(workload: WorkloadName, fault: String) throws {
    let fromTheFirst = try certainties(workload, fault).drop { !$0 }
    #expect(!fromTheFirst.isEmpty && !fromTheFirst.contains(false))
  }

  @Test(arguments: [
    ("5a --time-limit 600", true), ("5a --count 1000 --no-fail-fast", false),
    ("test -w kafka --node-count 1 --rate 1000 --count 1000", false),
  ])
  func onlyAChallengeStopsEarly(line: String, stops: Bool) throws {
    let node = ["--bin", StressProcess.product("FaultyNode"), "--", "store-twice"]
    let result = try StressProcess.run(line.split(separator: " ").map(String.init) + node)
    #expect(result.status == 1 && result.output.contains("duplicate"))
    #expect(result.output.contains("a violation is certain") == stops)
    #expect(stops || result.output.contains(#/\nall +1,000 /#))
  }
}
