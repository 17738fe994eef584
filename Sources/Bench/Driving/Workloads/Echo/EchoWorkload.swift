import Explaining
import Checking
import Cluster
import FastJSON
import Platform

// The smallest workload: one kind of operation with one request, no options and no final phase. It shows the
// minimum that a workload must implement.

/// Maelstrom's echo workload: `doc/workloads.md` § Echo and `maelstrom.workload.echo`.
struct EchoWorkload: ~Copyable, Workload {
  typealias Request = EchoOperationKind

  private var random: SplitMix64
  private(set) var history = EchoHistory()

  init(seed: UInt64) { random = SplitMix64(seed: seed) }

  var facts: WorkloadFacts {
    WorkloadFacts(
      workload: .echo, validSummary: "Every request was answered with the value that it carried.")
  }

  func makeBody() -> EchoReply { EchoReply() }

  func describe(_ request: Request) -> ClientRequest {
    ClientRequest("echo", of: request, reply: .echoOK)
  }

  /// Generates the number N, from 0 to 127, of the text `Please echo N`.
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
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolViolationKind]
  ) -> Request? {
    let value = line.bytes.extracting(body.value)
    client.received = Self.isEcho(value, of: client.number) ? .same : .other(value.copy)
    return nil
  }

  /// Whether a value is the string that was sent, regardless of escapes.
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

  /// Appends `"value":"Please echo 5"` to the operation log, and `"echo":…` if a value was returned.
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

/// The state of an echo client: the value that it sent and the value that it received.
struct EchoClient: WorkloadClientState {
  var number: UInt32 = 0
  var received = ReceivedEcho.same
}

/// The body of a reply in the echo workload: any JSON value.
typealias EchoReply = ValueReply<EchoValueForm>

enum EchoValueForm: ReplyValueForm {
  static let name: StaticString = "echo"
  static let isInteger = false
  static let kinds = [ReplyKind.echoOK]
}
