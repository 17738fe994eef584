import Foundation
import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// Replays, their simplifications and their files.
struct ReplayFileTests {
  private static func body(_ text: String) throws -> ReplayBody {
    try #require(ReplayBody(Array(text.utf8)))
  }

  private static func run(_ operations: [(client: Int, overlap: Int)]) throws -> Replay {
    let poll = try body(#"{"type":"poll"}"#)
    return Replay(
      operations: operations.map {
        Replay.Operation(client: $0.client, body: poll, overlap: $0.overlap)
      })
  }

  @Test func aRecordedBodyOmitsOffsetsAndMessageID() throws {
    let line = #"{"body":{"offsets":{"0":3},"key":"0","type":"poll","msg_id":7}}"#
    let body = try #require(ReplayBody(inLine: Array(line.utf8)))
    #expect(String(decoding: body.text, as: UTF8.self) == #"{"type":"poll","key":"0"}"#)
    #expect(ReplayBody(Array("{}".utf8)) == nil && ReplayBody(Array("7".utf8)) == nil)
  }

  @Test func remainingOperationsPreserveTheirOverlaps() throws {
    let run = try Self.run([(0, 3), (1, 0), (2, 1), (1, 0), (0, 0)])
    let result = run.filtered(nodeCount: 1) { number, _ in number != 1 }
    #expect(result.operations.map(\.overlap) == [2, 1, 0, 0])
    // The second client's first request now follows that of the third.
    #expect(result.operations.map(\.client) == [0, 1, 2, 0])
  }

  @Test func aRemovedClientsSlotIsReusedOnTheSameNode() throws {
    let run = try Self.run([(0, 0), (2, 0), (3, 0), (5, 0)])
    let result = run.filtered(nodeCount: 2) { number, _ in number > 0 }
    #expect(result.operations.map(\.client) == [0, 1, 3])
    #expect(result.clientCount(nodeCount: 2) == 4 && result.clientCount(nodeCount: 6) == 6)
  }

  @Test func faultsAndPausesSurviveTheRemovalOfOperations() throws {
    var run = try Self.run([(0, 0), (1, 0), (2, 0), (1, 0), (0, 0)])
    for index in run.operations.indices { run.operations[index].pause = 10 }
    run.faults = [1..<2, 1..<4, 3..<5].map {
      ReplayFault(kind: .partition, targets: ["n0 n1"], operations: $0)
    }
    let result = run.filtered(nodeCount: 3) { number, _ in [2, 4].contains(number) }
    #expect(result.faults.map(\.operations) == [0..<1, 1..<2])
    #expect(result.operations.map(\.pause) == [30, 20])
  }

  @Test func eachVariantHasOneWeakerFaultOrShorterPause() throws {
    var run = try Self.run([(0, 0), (1, 0)])
    #expect(run.withWeakerFaults.isEmpty)
    run.operations[1].pause = 10
    run.faults = [ReplayFault(kind: .pause, targets: ["n0", "n1"], operations: 0..<2)]
    let variants = run.withWeakerFaults
    #expect(variants.allSatisfy { $0.operations.count == 2 })
    #expect(variants.map { $0.operations[1].pause } == [10, 0, 1, 5, 10, 10, 10, 10, 10])
    #expect(variants.map { $0.faults.count } == [0, 1, 1, 1, 0, 1, 1, 1, 1])
    #expect(Set(variants.flatMap(\.faults).map(\.targets)) == [["n0", "n1"], ["n0"], ["n1"]])
  }

  private static let runsWithManyKeys: [(WorkloadName, [String], [String]?)] = [
    (
      .kafka,
      [
        #""send","key":"4","msg":7"#, #""poll""#, #""list_committed_offsets","keys":["4","k"]"#,
        #""send","key":"k","msg":"text""#,
      ],
      [
        #""send","key":"0","msg":1"#, #""poll""#, #""list_committed_offsets","keys":["0"]"#,
        #""send","key":"0","msg":2"#,
      ]
    ),
    (
      .txnListAppend, [#""txn","txn":[["r",3,null],["append",4,9],["append",3,9]]"#],
      [#""txn","txn":[["r",0,null],["append",0,1],["append",0,2]]"#]
    ),
    (.linKV, [#""cas","key":"k","from":1,"to":"x""#], [#""cas","key":0,"from":1,"to":"x""#]),
    (.kafka, [#""send","key":"0","msg":1"#], nil), (.gSet, [#""add","element":3"#], nil),
    (.kafka, [#""send","key":"1","msg":1"#, #""poll","offsets":{"1":0}"#], nil),
  ]

  @Test(arguments: runsWithManyKeys)
  func allKeysBecomeOne(workload: WorkloadName, bodies: [String], expected: [String]?) throws {
    func run(_ bodies: [String]) throws -> Replay {
      Replay(
        operations: try bodies.map { .init(client: 0, body: try Self.body(#"{"type":\#($0)}"#)) })
    }
    var options = Options()
    options.workload = workload
    #expect(try options.playing(run(bodies)).replayWithOneKey == expected.map(run))
  }

  @Test func aFileSurvivesARoundTrip() throws {
    let text = """
      {"options":["--workload","broadcast","--node-count","2","--latency","5"]}
      {"src":"c4","dest":"n0","body":{"type":"broadcast","message":7},"meanwhile":1}
      {"begin":"partition","of":["n0 n1"]}
      {"begin":"pause","of":["n1"]}
      {"src":"c5","dest":"n1","body":{"type":"read"},"wait":20}
      {"end":"partition"}
      {"begin":"kill","of":["n0"]}
      {"end":"kill"}
      {"src":"c5","dest":"n1","body":{"type":"read"}}
      {"end":"pause"}
      {"begin":"kill","of":["n1"]}
      {"end":"kill"}

      """
    let options = try Options().replaying(text)
    #expect(options.workload == .broadcast && options.nodeCount == 2 && options.clientCount == 2)
    #expect(options.network.latency == 5 && options.replay?.operations.count == 3)
    #expect(options.replayFile == text)
  }

  private static let kill = #"{"begin":"kill","of":["n0"]}"#
  private static let send = #"{"src":"c1","dest":"n0","body":{"type":"send","key":"0","msg":1}}"#

  private static func file(_ lines: String...) -> String {
    ([#"{"options":[]}"#] + lines).joined(separator: "\n")
  }

  private static func request(_ body: String, _ rest: String = "") -> String {
    #"{"src":"c1","dest":"n0","body":{\#(body)}\#(rest)}"#
  }

  private static let message = #""src":"n0","dest":"lin-kv","type":"cas""#

  private static func held(_ entries: String) -> String {
    file(request(#""type":"poll""#, #","held":[\#(entries)]"#))
  }

  @Test func heldMessagesStayWithTheirOperationsInAFileAndInASubset() throws {
    let entries = #"{\#(Self.message)},{\#(Self.message),"number":2,"delay":130,"blocks":true}"#
    let text = Self.file(Self.send, Self.request(#""type":"poll""#, #","held":[\#(entries)]"#))
    let options = try Options().replaying(text)
    #expect(options.replayFile == text + "\n")
    let holds = try #require(options.replay).filtered(nodeCount: 1) { index, _ in index == 1 }.holds
    #expect(holds.map(\.operation) == [0, 0] && holds.map(\.message.index) == [0, 1])
  }

  @Test func blankLinesNumbersAndMessageIDsAreAccepted() throws {
    let line = Self.request(#""type":"poll","msg_id":4"#, #","id":9,"wait":20.0"#)
    let options = try Options().replaying(
      "\u{FEFF} \r\n{\"options\":[\"--node-count\",2]}\r\n\r\n\(line)\r\n \t\r\n")
    #expect(options.nodeCount == 2 && options.replay?.operations.map(\.pause) == [20])
  }

  @Test func anOptionThatIsSetToItsDefaultOverridesTheFile() throws {
    let text = #"{"options":["--node-count",2,"--latency",5]}"# + "\n" + Self.send
    let options = try Options().replaying(text, commandLine: ["--node-count", "1"])
    #expect(options.nodeCount == 1 && options.network.latency == 5)
  }

  private static let invalidFiles: [(String, String)] = [
    ("", "is empty"), (send, "line 1: the first line must have the options"),
    (#"{"options":["--bin","x"]}"#, "line 1: --bin is for the command line"),
    (#"{"options":["--","x"]}"#, "line 1: options has a word that is not an option"),
    (#"{"options":["--node-count","0"]}"#, "line 1: --node-count takes"),
    (#"{"options":["--rate",5]}"#, "line 1: --rate has no effect"),
    (#"{"options":[null]}"#, "line 1: options is [null], and must be an array"),
    (#"{"options":[],"held":"n0 n0 1"}"#, #"line 1: held is "n0 n0 1", and must be an array"#),
    (#"{"options":[],"held":["n0 n5 1"]}"#, #"line 1: held has "n0 n5 1""#),
    (#"{"options":[],"Held":[]}"#, #"line 1: the first line has no member "Held""#),
    (held(#""n0 lin-kv 1""#), #"line 2: held is ["n0 lin-kv 1"], and must be an array of objects"#),
    (held(#"{"src":"n0","dest":"c1","type":"x"}"#), "must be two nodes, or a node and a service"),
    (held(#"{"src":"n0","dest":"n0"}"#), "line 2: type is missing"),
    (held("{\(message),\"number\":0}"), "number is 0, and must be a whole number from 1"),
    (
      held("{\(message),\"delay\":5001}"),
      "delay is 5001, and must be a whole number from 1 to 5,000"
    ),
    (held("{\(message),\"blocks\":1}"), "blocks is 1, and must be true or false"),
    (held("{\(message),\"wait\":1}"), #"a held message has no member "wait""#),
    (held("{\(message)},{\(message),\"delay\":9}"), "held names a message twice"),
    (file("", "{"), "line 3: each line must be one JSON object"),
    (file(#"{"src":"n1"}"#), #"line 2: src is "n1", and must be a client"#),
    (file(#"{"src":"c1","dest":"n1"}"#), #"line 2: dest is "n1", and must be a node"#),
    (file(#"{"src":"c1","dest":"n0"}"#), "line 2: body is missing"),
    (file(#"{"begin":"rain"}"#), "must be one of partition, kill, pause"),
    (
      file(#"{"begin":"kill","of":["n1"]}"#),
      #"line 2: of is ["n1"], and must be an array of nodes"#
    ),
    (file(#"{"begin":"kill","of":["n0",1]}"#), "line 2: of is"),
    (file(#"{"begin":"partition","of":["n0 n0"]}"#), "must be an array of links"),
    (file(#"{"end":"kill"}"#), "line 2: no kill has begun"),
    (file(kill, #"{"end":"kill","wait":5}"#), #"line 3: the end of a fault has no member "wait""#),
    (file(kill, kill), "line 3: another kill has not ended"),
    (
      file(request(#""type":"echo""#)), #"type is "echo", and the requests of kafka are send, poll"#
    ),
    (file(request(#""type":"poll""#, #","wait":"2000""#)), #"wait is "2000", and must be a whole"#),
    (file(request(#""type":"poll""#, #","meanwhile":1.5"#)), "meanwhile is 1.5"),
    (file(request(#""type":"poll""#, #","Wait":1"#)), #"a request has no member "Wait""#),
    (file(request(#""type":"poll""#, #","wait":1,"wait":2"#)), "wait is given twice"),
    (file(request(#""type":"poll","wait":1"#)), #"poll has no member "wait""#),
    (file(request(#""type":"poll","offsets":{"a":-1}"#)), #"offsets is {"a":-1}, and must be"#),
    (file(request(#""type":"commit_offsets""#)), "offsets is missing"),
    (file(request(#""type":"send","key":0,"msg":1"#)), "key is 0, and must be a string"),
    (file(send, send), #"line 3: 1 is sent a second time to key "0""#),
  ]

  @Test(arguments: invalidFiles)
  func anInvalidFileIsRefusedWithItsLineNumber(text: String, reason: String) throws {
    let error = try #require(throws: (any Error).self) { try Options().replaying(text) }
    #expect("\(error)".contains(reason), "\(error)")
  }
}

extension Options {
  /// These options with the run of a replay file that holds `text`.
  func replaying(_ text: String, commandLine: [String]? = nil) throws -> Options {
    let path = NSTemporaryDirectory() + "replay-\(UUID().uuidString)"
    try text.write(toFile: path, atomically: true, encoding: .utf8)
    defer { unlink(path) }
    var options = self
    options.replayPath = path
    return try options.readingReplay(commandLine: commandLine)
  }
}
