@testable import Explaining
import Testing

@testable import Checking
@testable import Cluster
@testable import FastJSON
@testable import Platform
@testable import Driving

/// The result of one operation of a workload without a load.
struct OneOperation<Client> {
  var client: Client
  /// The type of the request, a space, and its members.
  var request: String
  /// Whether there was a reply of the right form.
  var isAnswered = false
  var faults: [ProtocolViolationKind] = []
  /// The workload's own members in the operation log.
  var logged = ""
}

extension Workload where Self: ~Copyable {
  /// Begins a step, takes a reply whose body has these members, and ends the operation.
  ///
  /// The outcome is unknown if the reply is missing or has the wrong form.
  @discardableResult
  mutating func perform(
    _ step: Step, reply: String? = nil, by client: ClientState = .init(), guesses: Bool = true
  ) -> OneOperation<ClientState> {
    var client = client
    let request = begin(step, by: &client, at: 1)
    var buffer = ByteBuffer()
    write(request, of: &client, to: &buffer)
    var operation = OneOperation(
      client: client, request: "\(describe(request).type) \(buffer.text)")
    if let reply {
      let line = Array(#"{"src":"n0","dest":"c1","body":{"in_reply_to":1,\#(reply)}}"#.utf8)
      let read = WorkloadReply(line, into: makeBody(), guesses: guesses)
      #expect(read.defect == nil && read.disagreement == nil)
      operation.isAnswered = read.hasForm(of: describe(request).reply)
      if operation.isAnswered {
        let next = take(
          read.body, to: request, of: &operation.client,
          in: InputBuffer.Line(bytes: line.bytes, position: 0), at: 2, faults: &operation.faults)
        if next != nil { Issue.record("the operation has a second request") }
      }
    }
    let outcome: Outcome = operation.isAnswered ? .ok : .info
    end(
      request, of: &operation.client,
      EndedOperation(client: 1, outcome: outcome, invoked: 1, completed: 2, lines: Exchange()))
    var emitter = JSONEmitter()
    emitter.beginObject()
    Self.appendDetail(
      of: history.operations[history.operations.count - 1], in: history, to: &emitter)
    emitter.endObject()
    operation.logged = String(decoding: emitter.bytes.copy, as: UTF8.self)
    return operation
  }
}
