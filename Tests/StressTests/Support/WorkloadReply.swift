import FastJSON

@testable import Driving

/// What stands in a reply, for all workloads and for one.
@dynamicMemberLookup
struct WorkloadReply<Body: ReplyBody> {
  var reply = ReadReply(Body.format)
  var body = Body()

  subscript<Value>(dynamicMember path: WritableKeyPath<ReadReply, Value>) -> Value {
    get { reply[keyPath: path] }
    set { reply[keyPath: path] = newValue }
  }

  func hasForm(of kind: ReplyKind) -> Bool { reply.hasForm(of: kind) }
  func hasRight(_ field: ReplyFields) -> Bool { reply.hasRight(field) }
}

extension ReplyReader {
  static func read<Body>(
    _ line: RawSpan, from nodes: NodeNames, into read: inout WorkloadReply<Body>
  ) -> Defect? {
    var body = read.body
    defer { read.body = body }
    return self.read(line, from: nodes, into: &read.reply) {
      name, scanner, reader throws(JSONError) in
      try body.read(name, &scanner, reader)
    }
  }
}

extension SecondReading {
  mutating func compare(
    _ line: RawSpan, from nodes: NodeNames, with read: WorkloadReply<some ReplyBody>
  ) {
    compare(line, from: nodes, with: read.reply) {
      read.body.difference(from: $0, in: $1, right: $2)
    }
  }
}
