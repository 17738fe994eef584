import Testing

@testable import MKDriving

@Suite struct KafkaRequestTests {
  /// The bodies are compared byte for byte, because a node gets this form from Maelstrom.
  @Test func requestsMatchMaelstrom() {
    let kafka = WorkloadSession<KafkaWorkload>(.kafka)
    func text(_ operation: KafkaWorkload.Operation) -> String {
      let request = kafka.begin(operation, 0, at: 1)
      var buffer = ByteBuffer()
      kafka.write(0, to: &buffer)
      return "\(kafka.description.kindNames[request.kind]): \(request.type) \(buffer.text)"
    }
    let offsets = [KeyPosition(key: 5, offset: 0), KeyPosition(key: 17, offset: 12)]
    #expect(text(.init(kind: .send, key: 5, value: 1)) == #"send: send "key":"5","msg":1"#)
    #expect(text(.init(kind: .poll)) == #"poll: poll "offsets":{}"#)
    kafka.workload.clients[0].positions = offsets
    #expect(text(.init(kind: .poll)) == #"poll: poll "offsets":{"5":0,"17":12}"#)
    #expect(
      text(.init(kind: .commitOffsets, offsets: [offsets[1]]))
        == #"poll: commit_offsets "offsets":{"17":12}"#)
    #expect(
      text(.init(kind: .listCommittedOffsets, keys: [5, 17]))
        == #"assign: list_committed_offsets "keys":["5","17"]"#)
  }
}
