import Foundation
import TestSupport
import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// The reply at position 5 is an error.
private struct OneError: RecordedLines {
  func line(at position: Int64) -> [UInt8]? {
    let body = #"{"type":"error","code":13,"text":"oops","in_reply_to":1}"#
    return position == 5 ? Array(#"{"src":"n0","dest":"c2","body":\#(body)}"#.utf8) : nil
  }
}

@Suite struct OperationLogTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  @Test func everyOperationIsALine() throws {
    var history = KafkaHistory()
    let first = history.addKey("0")
    let second = history.addKey("1")
    history.appendSend(
      EndedOperation(client: 1, outcome: .ok, invoked: 10, completed: 20, lines: Exchange()),
      key: first, value: 3, offset: 2)
    history.appendSend(
      EndedOperation(
        client: 2, outcome: .info, invoked: 11, completed: 21, lines: Exchange(reply: 5)),
      key: second, value: 1, offset: 0)
    history.beginPolled()
    let invented = history.inventedValue(Array("\"x\"".utf8))
    history.appendPolled(
      key: first,
      [(0, 1), (1, 2), (5, invented)].map { ObservedRecord(offset: $0.0, value: $0.1) })
    history.appendPolledNothing(key: second)
    let polled = history.endPolled()
    history.appendPoll(
      EndedOperation(client: 1, outcome: .ok, invoked: 22, completed: 24, lines: Exchange()),
      polled: polled, replied: 23)
    let keys = history.keySet([second, first])
    history.appendAssign(
      EndedOperation(client: 1, outcome: .fail, invoked: 25, completed: 26, lines: nil), keys: keys)
    history.appendCrash(client: 1, at: 27)

    let path = folder.path + "/history"
    let workload = Options().makeWorkload(seed: 1)
    (workload as? WorkloadSession<KafkaWorkload>)?.workload.history = history
    try OperationLog.write(workload, replies: OneError(), to: path)
    let expected = [
      #"{"client":"c1","f":"send","type":"ok","invoked":10,"completed":20,"key":"0","value":3,"#
        + #""offset":2}"#,
      #"{"client":"c2","f":"send","type":"info","invoked":11,"completed":21,"key":"1","value":1,"#
        + #""error":{"code":13,"text":"oops"}}"#,
      #"{"client":"c1","f":"poll","type":"ok","invoked":22,"completed":24,"#
        + #""msgs":{"0":[[0,1],[1,2],[5,"x"]],"1":[]}}"#,
      #"{"client":"c1","f":"assign","type":"fail","invoked":25,"completed":26,"keys":["1","0"]}"#,
      #"{"client":"c1","f":"crash","type":"info","invoked":27,"completed":27}"#,
    ]
    let text = try String(contentsOfFile: path, encoding: .utf8)
    #expect(text == expected.map { $0 + "\n" }.joined())
  }
}
