import Testing

@testable import Checking

/// Whether a node's message passes on what a request was about, whatever form the message has.
@Suite struct SubjectTests {
  private let subject = Subject(value: Array("12".utf8), key: Array("5".utf8))

  private static let lines: [(line: String, marked: String?)] = [
    (#"{"key":"5","value":12}"#, #"{"key":"5","value":"#),
    (#"{"value": 12, "key": "5"}"#, #"{"value": "#),
    (#"{"key":"log 5","to":[1,12]}"#, #"{"key":"log 5","to":[1,"#),
    (#"{"5":[[12,3],[4,12]]}"#, #"{"5":[["#),
    (#"{"key":"5","value":112}"#, nil),
    (#"{"key":"5","value":12.5}"#, nil),
    (#"{"key":"5","value":-12}"#, nil),
    (#"{"key":"15","value":12}"#, nil),
    (#"{"key":5,"value":12}"#, nil),
    (#"{"value":12}"#, nil),
    // The numbers of messages are no values.
    (#"{"id":12,"key":"5","msg_id":12,"in_reply_to" : 12}"#, nil),
    (#"{"key":"5","msg_id":12,"x":12}"#, #"{"key":"5","msg_id":12,"x":"#),
    ("", nil),
  ]

  @Test(arguments: lines.indices)
  func theValueIsFoundWhereItsKeyIsNamed(number: Int) {
    let (line, before) = Self.lines[number]
    let found = subject.find(in: Array(line.utf8))
    #expect(found == before.map { $0.utf8.count..<$0.utf8.count + 2 }, "\(line)")
  }

  @Test func aRequestSaysWhatItIsAbout() {
    let line = Array(#"{"src":"c1","body":{"key":"5","msg":{"n":1},"type":"send"}}"#.utf8)
    let marked = Array(#"{"src":"c1","body":{"key":"5","msg":"#.utf8).count
    let subject = Subject(line, marked..<marked + 7)
    #expect(subject == Subject(value: Array(#"{"n":1}"#.utf8), key: Array("5".utf8)))
    let broadcast = Array(#"{"body":{"message":7}}"#.utf8)
    #expect(Subject(broadcast, 19..<20) == Subject(value: Array("7".utf8), key: nil))
    #expect(Subject(value: Array("7".utf8), key: nil).find(in: Array("[7]".utf8)) == 1..<2)
  }
}
