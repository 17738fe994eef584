import Testing

@testable import FastJSON
@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform

/// The result of one operation of a workload without a load.
struct OneOperation<Operation> {
  /// The operation just before it ended.
  var operation: Operation?
  /// The type of the request, a space, and its members.
  var request: String
  /// Whether there was a well-formed reply.
  var isAnswered = false
  var violations: [ProtocolViolationKind] = []
  /// The workload's own members in the operation log.
  var logged = ""
}

extension WorkloadSession where W: ~Copyable {
  convenience init(
    _ name: WorkloadName, seed: UInt64 = 1, _ change: (inout Options) -> Void = { _ in }
  ) {
    var options = Options()
    options.workload = name
    change(&options)
    self.init(options, seed: seed)
  }

  /// Begins an operation, receives a reply whose body has these members, and ends the operation.
  ///
  /// The outcome is unknown if the reply is missing or malformed.
  @discardableResult
  func perform(
    _ operation: W.Operation, reply members: String? = nil, by slot: Int = 0,
    isFastPath: Bool = true
  ) -> OneOperation<W.Operation> {
    let request = begin(operation, slot, at: 1)
    var buffer = ByteBuffer()
    write(slot, to: &buffer)
    var result = OneOperation<W.Operation>(request: "\(request.type) \(buffer.text)")
    if let members {
      let line = Array(#"{"src":"n0","dest":"c1","body":{"in_reply_to":1,\#(members)}}"#.utf8)
      let read = WorkloadReply(line, into: reply, replyFormat, isFastPath: isFastPath)
      #expect(read.defect == nil && read.disagreement == nil)
      reply = read.body
      result.isAnswered = read.hasForm(of: request.reply)
      if result.isAnswered {
        let next = receive(
          slot, line: InputBuffer.Line(bytes: line.bytes, position: 0), at: 2,
          violations: &result.violations)
        if next != nil { Issue.record("the operation has a second request") }
      }
    }
    result.operation = clients[slot].operation
    let outcome: Outcome = result.isAnswered ? .ok : .info
    end(
      slot,
      as: EndedOperation(client: 1, outcome: outcome, invoked: 1, completed: 2, lines: Exchange())
    )
    var emitter = JSONEmitter()
    emitter.beginObject()
    workload.appendDetail(of: workload.history.operations[operationCount() - 1], to: &emitter)
    emitter.endObject()
    result.logged = emitter.text
    return result
  }
}
