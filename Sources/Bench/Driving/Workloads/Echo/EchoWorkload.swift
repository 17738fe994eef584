import Checking
import Cluster
import FastJSON
import Platform

// The smallest workload there is: one kind of operation, one request each, no options, no final
// phase. It shows what a workload must say, and that nothing of kafka is in what drives it.

/// Maelstrom's echo workload: `doc/workloads.md` § Echo and `maelstrom.workload.echo`.
struct EchoWorkload: ~Copyable, Workload {
  typealias Request = EchoOperationKind

  private var random: SplitMix64
  private(set) var history = EchoHistory()

  init(seed: UInt64) { random = SplitMix64(seed: seed) }

  var facts: WorkloadFacts {
    WorkloadFacts(
      workload: .echo, soundness: "Every request was answered with the value that it carried.")
  }

  func makeBody() -> EchoReply { EchoReply() }

  func describe(_ request: Request) -> ClientRequest {
    ClientRequest("echo", of: request, reply: .echoOK)
  }

  /// Draws what is to be echoed: `Please echo N` with a number from 0 to 127.
  mutating func next() -> UInt32 { UInt32(truncatingIfNeeded: random.next() & 127) }

  mutating func begin(_ number: UInt32, by client: inout EchoClient, at time: Int64) -> Request {
    client.number = number
    client.received = .same
    return .echo
  }

  func write(_ request: Request, of client: inout EchoClient, to buffer: inout ByteBuffer) {
    buffer.append("\"echo\":\"Please echo ")
    buffer.append(decimal: Int(client.number))
    buffer.append("\"")
  }

  mutating func take(
    _ body: EchoReply, to request: Request, of client: inout EchoClient,
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolFaultKind]
  ) -> Request? {
    let value = line.bytes.extracting(body.value)
    client.received = Self.isEcho(value, of: client.number) ? .same : .other(value.copy)
    return nil
  }

  /// Whether a value is the string that was sent, however it is written.
  private static func isEcho(_ value: RawSpan, of number: UInt32) -> Bool {
    var scanner = JSONScanner(value)
    guard let kind = try? scanner.peek(), kind == .string, let text = try? scanner.string() else {
      return false
    }
    return scanner.text(of: text) == EchoHistory.value(number)
  }

  mutating func end(_ request: Request, of client: inout EchoClient, _ ended: EndedOperation) {
    history.appendEcho(ended, number: client.number, received: client.received)
  }

  /// An operation in the operation log: `"value":"Please echo 5","echo":…`, the second member where
  /// something came back.
  static func appendDetail(
    of operation: EchoOperation, in history: EchoHistory, to emitter: inout JSONEmitter
  ) {
    let value = EchoHistory.value(operation.number)
    emitter.member("value", value)
    guard let received = history.received(by: operation) else { return }
    emitter.name("echo")
    switch received {
    case .same: emitter.string(value)
    case .other(let other): emitter.raw(other.bytes)
    }
  }
}

/// What a client of the echo workload knows: what it sent, and what came back.
struct EchoClient: WorkloadClientState {
  var number: UInt32 = 0
  var received = ReceivedEcho.same
}

/// What a reply of the echo workload carries: a value of any form.
typealias EchoReply = ValueReply<EchoValueForm>

enum EchoValueForm: ReplyValueForm {
  static let name: StaticString = "echo"
  static let isInteger = false
  static let kinds = [ReplyKind.echoOK]
}
