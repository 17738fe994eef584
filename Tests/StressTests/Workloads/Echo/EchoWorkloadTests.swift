import Testing

@testable import Checking
@testable import Cluster
@testable import FastJSON
@testable import Platform
@testable import Driving

/// The echo workload without a load: what it asks, what it makes of replies, and what the log says.
@Suite struct EchoWorkloadTests {
  @Test func numbersAreDrawnFrom0To127AndRepeatableByTheSeed() {
    var drawn: [UInt32] = []
    var workload = EchoWorkload(seed: 3)
    var same = EchoWorkload(seed: 3)
    for _ in 0..<4000 {
      guard case .operation(let number) = workload.next() else { continue }
      drawn.append(number)
      #expect(same.next() == .operation(number))
    }
    #expect(drawn.count == 4000)
    #expect(Set(drawn) == Set(0...127))
  }

  @Test func aRequestIsMaelstroms() {
    let workload = EchoWorkload(seed: 1)
    var client = EchoClient()
    client.number = 17
    var buffer = ByteBuffer()
    workload.write(EchoRequest(), of: &client, to: &buffer)
    #expect(String(decoding: buffer.bytes.copy, as: UTF8.self) == #""echo":"Please echo 17""#)
    #expect("\(EchoRequest().type)" == "echo" && EchoRequest().reply == .echoOK)
  }

  @Test(arguments: [
    (#""Please echo 5""#, true), (#""Please echo 5""#, true), (#""\u0050lease echo 5""#, true),
    (#""Please echo 6""#, false), (#""Please echo 5 ""#, false), (#""please echo 5""#, false),
    ("5", false), ("null", false), (#"["Please echo 5"]"#, false), (#"{"a":1}"#, false),
  ])
  func aValueIsTheEchoIfItIsTheSameString(value: String, isEcho: Bool) throws {
    var workload = EchoWorkload(seed: 1)
    try workload.exchange(5, #""type":"echo_ok","echo":\#(value)"#)
    let operation = workload.history.operations[0]
    let received = workload.history.received(by: operation)
    #expect(received == (isEcho ? .same : .other(Array(value.utf8))))
    #expect(operation.number == 5 && operation.outcome == .ok)
  }

  @Test(arguments: [
    #""type":"echo_ok""#,
    #""type":"echo","echo":1"#,
    #""type":"echo_ok","echo":1,"took":3"#,
  ])
  func aBodyIsHeldToTheSchema(body: String) {
    #expect(!EchoWorkload.takes(body, for: .echoOK))
  }

  @Test func ofAnOperationThatIsNotOKNothingCameBack() throws {
    var workload = EchoWorkload(seed: 1)
    try workload.exchange(5, nil, outcome: .info)
    #expect(workload.history.received(by: workload.history.operations[0]) == nil)
  }

  @Test func theLogSaysWhatWasSentAndWhatCameBack() throws {
    var workload = EchoWorkload(seed: 1)
    try workload.exchange(5, #""type":"echo_ok","echo":"Please echo 5""#)
    try workload.exchange(6, #""type":"echo_ok","echo":[1, 2]"#)
    try workload.exchange(7, nil, outcome: .fail)
    let details = workload.loggedDetails()
    #expect(
      details == [
        #"{"value":"Please echo 5","echo":"Please echo 5"}"#,
        #"{"value":"Please echo 6","echo":[1, 2]}"#, #"{"value":"Please echo 7"}"#,
      ])
  }
}
