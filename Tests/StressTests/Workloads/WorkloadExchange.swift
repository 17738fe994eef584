import Testing

@testable import Checking
@testable import Cluster
@testable import FastJSON
@testable import Platform
@testable import Driving

/// A workload without a load: single operations, and what comes of them.
extension Workload where Self: ~Copyable {
  /// Begins an operation, takes the members of a reply's body to it, and ends it.
  ///
  /// - Parameter members: those behind `in_reply_to`; `nil` where no reply is taken.
  mutating func exchange(
    _ step: Step, _ members: String?, outcome: Outcome = .ok, by client: ClientState = .init()
  ) throws {
    var client = client
    let request = begin(step, by: &client, at: 1)
    if let members {
      let line = Array(#"{"src":"n0","dest":"c1","body":{"in_reply_to":1,\#(members)}}"#.utf8)
      var reply = WorkloadReply<Body>()
      #expect(ReplyReader.read(line.bytes, from: NodeNames(count: 1), into: &reply) == nil)
      let isRight = reply.hasForm(of: request.reply)
      try #require(isRight)
      var faults: [ProtocolFaultKind] = []
      let next = take(
        reply.body, to: request, of: &client,
        in: InputBuffer.Line(bytes: line.bytes, position: 0), at: 2, faults: &faults)
      #expect(next == nil && faults.isEmpty)
    }
    end(
      request, of: &client,
      EndedOperation(client: 1, outcome: outcome, invoked: 1, completed: 2, lines: Exchange()))
  }

  /// What the operation log says of each operation beside what it says of all.
  func loggedDetails() -> [String] {
    (0..<history.operations.count).map { number in
      var emitter = JSONEmitter()
      emitter.beginObject()
      Self.appendDetail(of: history.operations[number], in: history, to: &emitter)
      emitter.endObject()
      return String(decoding: emitter.bytes.copy, as: UTF8.self)
    }
  }

  /// Whether the schema takes a body with these members for a reply of a kind.
  static func takes(_ members: String, for kind: ReplyKind) -> Bool {
    let line = Array(#"{"src":"n0","dest":"c1","body":{"in_reply_to":1,\#(members)}}"#.utf8)
    var reply = WorkloadReply<Body>()
    #expect(ReplyReader.read(line.bytes, from: NodeNames(count: 1), into: &reply) == nil)
    return reply.hasForm(of: kind)
  }
}
