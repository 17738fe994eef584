import Testing

@testable import MKChecking
@testable import MKDriving

/// The requests, replies and log entries of the echo workload, without a load.
@Suite struct EchoWorkloadTests {
  @Test func numbersAreDrawnFrom0To127AndRepeatableByTheSeed() {
    let session = WorkloadSession<EchoWorkload>(.echo, seed: 3)
    let same = WorkloadSession<EchoWorkload>(.echo, seed: 3)
    let drawn = (0..<4000).map { _ in session.workload.generate().number }
    let again = (0..<4000).map { _ in same.workload.generate().number }
    #expect(drawn == again)
    #expect(Set(drawn) == Set(0...127))
  }

  @Test(arguments: [
    (#""Please echo 5""#, true), (#""\u0050lease echo 5""#, true),
    (#""Please echo 6""#, false), (#""Please echo 5 ""#, false), (#""please echo 5""#, false),
    ("5", false), ("null", false), (#"["Please echo 5"]"#, false), (#"{"a":1}"#, false),
  ])
  func aValueIsTheEchoIfItIsTheSameString(value: String, isEcho: Bool) {
    let session = WorkloadSession<EchoWorkload>(.echo, seed: 1)
    let echo = session.perform(.init(number: 5), reply: #""type":"echo_ok","echo":\#(value)"#)
    #expect(echo.request == #"echo "echo":"Please echo 5""#)
    let received = session.workload.history.received(by: session.workload.history.operations[0])
    #expect(received == (isEcho ? .same : .other(Array(value.utf8))))
    let logged = isEcho ? #""Please echo 5""# : value
    #expect(echo.logged == #"{"value":"Please echo 5","echo":\#(logged)}"#)
  }

  @Test(arguments: [
    #""type":"echo_ok""#,
    #""type":"echo","echo":1"#,
    #""type":"echo_ok","echo":1,"took":3"#,
  ])
  func aReplyThatViolatesTheSchemaIsRejected(body: String) {
    let session = WorkloadSession<EchoWorkload>(.echo, seed: 1)
    #expect(session.perform(.init(number: 7), reply: body).logged == #"{"value":"Please echo 7"}"#)
  }
}
