import FastJSON
import Platform

@testable import Driving

/// A line of n0, read with the body of one workload.
@dynamicMemberLookup
struct WorkloadReply<Body: ReplyBody> {
  let line: [UInt8]
  let defect: ReplyReader.Defect?
  var reply: ReadReply
  var body: Body

  init(_ line: some Sequence<UInt8>, into body: Body = KafkaReply(), guesses: Bool = true) {
    let line = Array(line)
    var body = body
    var reply = ReadReply(body.format)
    if !guesses { reply.missedGuessCount = 1000 }
    defect = ReplyReader.read(line.bytes, from: NodeNames(count: 1), into: &reply) {
      name, scanner, reader throws(JSONError) in
      try body.read(name, &scanner, reader)
    }
    (self.line, self.reply, self.body) = (line, reply, body)
  }

  subscript<Value>(dynamicMember path: WritableKeyPath<ReadReply, Value>) -> Value {
    get { reply[keyPath: path] }
    set { reply[keyPath: path] = newValue }
  }

  func hasForm(of kind: ReplyKind) -> Bool { defect == nil && reply.hasForm(of: kind) }

  /// The part of the line that Foundation reads differently, if any.
  var disagreement: String? {
    var reading = SecondReading()
    reading.compare(line.bytes, from: NodeNames(count: 1), with: reply, body.difference)
    return reading.disagreement.map { String($0.prefix { $0 != ":" }) }
  }
}
