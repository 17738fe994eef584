import FastJSON
import MKPlatform

@testable import MKDriving

/// A line of n0, read with the body of one workload.
@dynamicMemberLookup
struct WorkloadReply<Body: ReplyBody> {
  let line: [UInt8]
  let defect: ReplyReader.Defect?
  var reply: ReadReply
  var body: Body

  init(
    _ line: some Sequence<UInt8>, into body: Body = KafkaReply(), _ format: ReplyFormat = .kafka,
    isFastPath: Bool = true
  ) {
    let line = Array(line)
    var body = body
    var reply = ReadReply(format)
    if !isFastPath { reply.fastPathMissCount = 1000 }
    defect = ReplyReader.read(line.bytes, from: NodeNames(count: 1), into: &reply) {
      role, scanner, isFastPath throws(JSONError) in
      try body.read(role, &scanner, isFastPath: isFastPath)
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
    var reading = CrossCheck()
    reading.compare(line.bytes, from: NodeNames(count: 1), with: reply, body.differs)
    return reading.disagreement.map { String($0.prefix { $0 != ":" }) }
  }
}

extension ReplyFormat {
  static let kafka = ReplyFormat(WorkloadName.kafka.description.rpcs)
}

extension ReplyKind {
  static let sendOK = ReplyFormat.kafka.kinds[0]
  static let pollOK = ReplyFormat.kafka.kinds[1]
  static let commitOffsetsOK = ReplyFormat.kafka.kinds[2]
  static let listCommittedOffsetsOK = ReplyFormat.kafka.kinds[3]
}
