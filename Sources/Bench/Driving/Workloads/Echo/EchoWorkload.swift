import FastJSON
import MKChecking
import MKExplaining
import MKPlatform

// The smallest workload: one kind of operation with one request, no options and no final phase. It shows the
// minimum that a workload must implement.

/// Maelstrom's echo workload: `doc/workloads.md` § Echo and `maelstrom.workload.echo`.
struct EchoWorkload: ~Copyable, Workload {
  /// An echo of the string `Please echo N`.
  struct Operation: WorkloadOperation {
    let kind: EchoOperationKind = .echo
    let number: UInt32
    var received: ReceivedEcho = .same

    init(number: UInt32) { self.number = number }

    init(_ kind: EchoOperationKind, _ body: JSONDocument, _: Void) throws {
      try self.init(text: body["echo"].string())
    }

    init(text: String) throws {
      guard let number: UInt32 = UInt32(text.trimmingPrefix("Please echo ")) else {
        throw UnreadableOperation()
      }
      self.number = number
    }

    func write(_: Void, to buffer: inout ByteBuffer) {
      buffer.append("\"echo\":\"Please echo ")
      buffer.append(decimal: Int(number))
      buffer.append("\"")
    }

    var simplerForms: [Operation] { [] }
    func withOneKey(_ valueCount: inout Int) -> Operation? { self }
  }

  static func description(of name: WorkloadName) -> WorkloadDescription {
    let echo: RPC.Member = RPC.Member("echo", .value)
    return WorkloadDescription(
      workload: name, rpcs: [RPC("echo", echo, reply: "echo_ok", echo)],
      validSummary: "Every successful request returned the value that it carried.",
      valueForm: NumberForm(prefix: "\"Please echo ", suffix: "\""))
  }

  private var random: SplitMix64
  var history: EchoHistory = EchoHistory()

  init(_ options: Options, seed: UInt64) { random = SplitMix64(seed: seed) }

  mutating func generate() -> Operation { Operation(number: UInt32(random.next() & 127)) }

  func receive(
    _ reply: ValueReply, in line: RawSpan, to operation: inout Operation, _: inout ReplyContext
  ) {
    // Strings are compared regardless of their escapes.
    var scanner: JSONScanner = JSONScanner(line, from: reply.value.start)
    if let text: JSONString = try? scanner.string(),
      scanner.text(of: text) == EchoHistory.value(operation.number)
    {
      return
    }
    operation.received = .other(line.extracting(reply.value).copy)
  }

  static func append(_ operation: Operation, _ ended: EndedOperation, to history: inout EchoHistory)
  {
    history.appendEcho(ended, number: operation.number, received: operation.received)
  }

  /// Appends `"value":"Please echo 5"` to the operation log, and `"echo":…` if a value was returned.
  func appendDetail(of operation: EchoOperation, to emitter: inout JSONEmitter) {
    let value: String = EchoHistory.value(operation.number)
    emitter.member("value", value)
    guard let received: ReceivedEcho = history.received(by: operation) else { return }
    emitter.name("echo")
    switch received {
    case .same: emitter.string(value)
    case .other(let other): emitter.raw(other.bytes)
    }
  }

  // In Maelstrom's history, an invocation has the string, and a completion has the body of the reply.

  func operation(invokedBy: StoredOperation, _: EchoOperationKind, _ value: JSONDocument) throws
    -> Operation
  {
    try Operation(text: value.root.string())
  }

  func result(of operation: Operation, in value: RawSpan) throws -> JSONSlice? {
    let body: JSONDocument = try JSONDocument(value)
    return try body["echo"].slice
  }
}
