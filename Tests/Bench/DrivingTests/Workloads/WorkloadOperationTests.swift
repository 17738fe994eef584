import FastJSON
import MKPlatform
import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKMaelstromStore

/// The operations of all workloads, as replays, the shrinker and `explain` read them.
@Suite struct WorkloadOperationTests {
  private struct NoLines: RecordedLines {
    func line(at position: Int64) -> [UInt8]? { nil }
  }

  private let moment = EndedOperation(client: 1, invoked: 1, completed: 2, lines: nil)

  private func make(_ name: WorkloadName) -> AnyWorkload {
    var options = Options()
    options.workload = name
    options.kafka.payload = .mixed
    return options.makeWorkload(seed: 1)
  }

  private func body(of request: ClientRequest, _ slot: Int, in workload: AnyWorkload) -> ReplayBody
  {
    var buffer = ByteBuffer()
    workload.write(slot, to: &buffer)
    return ReplayBody(type: request.type, members: buffer.bytes.copy)
  }

  @Test(arguments: WorkloadName.allCases)
  func everyGeneratedRequestIsReadBackAsItWasWritten(name: WorkloadName) throws {
    let (generating, replaying) = (make(name), make(name))
    var kinds: Set<Int> = []
    for number in 0..<400 {
      let slot = number % 2
      guard let request = generating.beginNext(slot, at: 1) else { continue }
      let written = body(of: request, slot, in: generating)
      let replayed = try #require(replaying.beginReplayed(slot, at: moment, body: written))
      #expect(body(of: replayed, slot, in: replaying) == written && replayed.kind == request.kind)
      // The figures and the history number and name the kinds alike.
      generating.end(slot, as: moment)
      #expect(logged(generating).contains(#""f":"\#(name.kindNames[request.kind])""#))
      kinds.insert(request.kind)
    }
    #expect(kinds.count == name.kindNames.count)
  }

  /// The latest line of the operation log.
  private func logged(_ workload: AnyWorkload) -> String {
    var emitter = JSONEmitter()
    emitter.beginObject()
    workload.appendOperation(workload.operationCount() - 1, replies: NoLines(), to: &emitter)
    return emitter.text
  }

  @Test func aTransactionIsSimplerWithoutAnyOneStep() throws {
    let text = #"{"type":"txn","txn":[["r",3,null],["w",4,9]]}"#
    let forms = make(.txnRWRegister).simplerForms(of: try #require(ReplayBody(Array(text.utf8))))
    #expect(
      forms.map { String(decoding: $0.text, as: UTF8.self) } == [
        #"{"type":"txn","txn":[["w",4,9]]}"#, #"{"type":"txn","txn":[["r",3,null]]}"#,
      ])
    #expect(make(.txnRWRegister).simplerForms(of: forms[0]).isEmpty)
  }

  /// The values of the invocation and of the completion, and the end of the log's line; `nil` if refused.
  private static let stored: [(WorkloadName, String, String, String, String?)] = [
    (.echo, "echo", #""Please echo 5""#, #"{"type":"echo_ok","echo":7}"#, #""echo":7"#),
    (.echo, "read", "null", "1", nil),
    (.uniqueIDs, "generate", "null", "[1]", #""id":[1]"#),
    (.broadcast, "broadcast", "3", "3", #""value":3"#),
    (.gSet, "add", "5000", "5000", nil),
    (.gSet, "read", "null", "null", #""new":[]"#),
    (.pnCounter, "add", "-2", "-2", #""delta":-2"#),
    (.gCounter, "read", "null", "7", #""value":7"#),
    (.gCounter, "read", "null", "[7]", nil),
    (.linKV, "read", "[2,null]", #"[2,"x"]"#, #""key":2,"value":"x""#),
    (.linKV, "write", "[2,3]", "[2,3]", #""key":2,"value":3"#),
    (.linKV, "cas", "[2,[3,4]]", "[2,[3,4]]", #""key":2,"from":3,"to":4"#),
    (.txnListAppend, "txn", #"[["r",9,null]]"#, #"[["r",9,[1,2]]]"#, #""txn":[["r",9,[1,2]]]"#),
    (.txnRWRegister, "txn", #"[["append",9,1]]"#, #"[["append",9,1]]"#, nil),
    (.kafka, "send", #"[["send","k",1]]"#, #"[["send","k",[4,1]]]"#, #""k","value":1,"offset":4"#),
    (.kafka, "send", #"[["send","k",99999]]"#, #"[["send","k",[4,99999]]]"#, nil),
    (.kafka, "poll", #"[["poll"]]"#, #"[["poll",{"k":[[0,"x"]]}]]"#, #""msgs":{"k":[[0,"x"]]}"#),
    (.kafka, "poll", #"[["poll"]]"#, #"[["poll",null]]"#, #""msgs":{}"#),
    (.kafka, "assign", #"["k",9]"#, #"["k",9]"#, #""keys":["k","9"]"#),
    (.kafka, "crash", "null", "null", #""completed":2"#),
  ]

  @Test func theOperationsOfMaelstromsHistoriesAreRead() {
    for (name, function, invocation, completion, expected) in Self.stored {
      let workload = make(name)
      let operation = StoredOperation(
        number: 0, name: OperationName(rawValue: function), value: Array(invocation.utf8),
        isFinal: false, repliedAt: nil)
      let value = Array(completion.utf8)
      var line: String?
      do {
        try workload.importInvocation(operation)
        _ = try workload.importCompletion(operation, moment, value: value.bytes)
        line = logged(workload)
      } catch {}
      #expect(line.map { String($0.suffix(expected?.count ?? 99)) } == expected, "\(invocation)")
    }
  }
}
