import Testing

@testable import MKDriving

@Suite struct RequestWriterTests {
  @Test func aLineHasTheFormInWhichMaelstromSendsIt() {
    var writer = RequestWriter(to: NodeNames(count: 12))
    var buffer = ByteBuffer()
    let sender = RequestSender(name: 2, node: 11, messageID: 9)
    writer.beginLine(sender, to: &buffer)
    buffer.append("\"echo\":1")
    writer.endLine(type: "echo", sender, to: &buffer)
    writer.beginLine(sender, to: &buffer)
    writer.endLine(type: "read", sender, to: &buffer)
    let head = #""src":"c2","dest":"n11","body":"#
    #expect(
      buffer.text == #"{"id":0,\#(head){"echo":1,"type":"echo","msg_id":9}}"# + "\n"
        + #"{"id":1,\#(head){"type":"read","msg_id":9}}"# + "\n")
  }
}
