import Testing

@testable import Checking
@testable import Cluster
@testable import FastJSON
@testable import Platform
@testable import Driving

/// One operation of a workload without a load: what it asks, and what is made of the reply.
struct OneOperation {
  /// The members of the request's body.
  private(set) var request = ""
  /// Whether there was a reply of the right form.
  private(set) var isAnswered = false
  private(set) var faults: [ProtocolFaultKind] = []

  /// Begins a step, takes a reply whose body has these members, and ends the operation; without a reply,
  /// or with one of another form, with this outcome.
  init<W: Workload & ~Copyable>(
    _ step: W.Step, by client: inout W.ClientState, of workload: inout W, reply: String? = nil,
    outcome: Outcome = .info, guesses: Bool = true
  ) {
    let request = workload.begin(step, by: &client, at: 1)
    var buffer = ByteBuffer()
    workload.write(request, of: &client, to: &buffer)
    self.request = String(decoding: buffer.bytes.copy, as: UTF8.self)
    var outcome = outcome
    if let reply {
      let line = Array(#"{"src":"n0","dest":"c1","body":{"in_reply_to":1,\#(reply)}}"#.utf8)
      var read = WorkloadReply<W.Body>()
      if !guesses { read.missedGuessCount = 1000 }
      #expect(ReplyReader.read(line.bytes, from: NodeNames(count: 1), into: &read) == nil)
      var secondReading = SecondReading()
      secondReading.compare(line.bytes, from: NodeNames(count: 1), with: read)
      #expect(secondReading.disagreement == nil)
      isAnswered = read.hasForm(of: request.reply)
      if isAnswered {
        outcome = .ok
        let next = workload.take(
          read.body, to: request, of: &client,
          in: InputBuffer.Line(bytes: line.bytes, position: 0), at: 2, faults: &faults)
        #expect(next == nil)
      }
    }
    workload.end(
      request, of: &client,
      EndedOperation(client: 1, outcome: outcome, invoked: 1, completed: 2, lines: Exchange()))
  }

  /// The last operation of a workload, as the operation log has it.
  static func logged<W: Workload & ~Copyable>(_ workload: borrowing W) -> String {
    var emitter = JSONEmitter()
    emitter.beginObject()
    let history = workload.history
    W.appendDetail(
      of: history.operations[history.operations.count - 1], in: history, to: &emitter)
    emitter.endObject()
    return String(decoding: emitter.bytes.copy, as: UTF8.self)
  }
}
