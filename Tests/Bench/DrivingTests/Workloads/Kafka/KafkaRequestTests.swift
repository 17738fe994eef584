import Testing

@testable import Driving

@Suite struct KafkaRequestTests {
  /// The bodies are compared whole: their form is what a node sees of Maelstrom.
  @Test func everyRequestHasItsOperationAndMaelstromsTypeAndMembers() {
    let workload = KafkaWorkload(KafkaOptions(), seed: 1)
    var client = KafkaClient()
    client.key = 5
    client.value = 1
    client.keysToAssign = [5, 17]
    client.highestPolled = [KeyPosition(key: 5, offset: 3)]
    func text(_ request: KafkaRequest) -> String {
      var buffer = ByteBuffer()
      workload.write(request, of: &client, to: &buffer)
      let described = workload.describe(request)
      #expect(described.isLater == (request == .commitOffsets))
      return "\(workload.facts.kindNames[described.kind]): \(described.type) \(buffer.text)"
    }
    #expect(text(.send) == #"send: send "key":"5","msg":1"#)
    #expect(text(.poll) == #"poll: poll "offsets":{}"#)
    client.positions = [KeyPosition(key: 5, offset: 0), KeyPosition(key: 17, offset: 12)]
    #expect(text(.poll) == #"poll: poll "offsets":{"5":0,"17":12}"#)
    #expect(text(.commitOffsets) == #"poll: commit_offsets "offsets":{"5":3}"#)
    #expect(text(.listCommittedOffsets) == #"assign: list_committed_offsets "keys":["5","17"]"#)
  }
}
