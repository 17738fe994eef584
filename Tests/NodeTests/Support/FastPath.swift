import MKLinePipeline
import Testing

@testable import MKNode

/// The two fast paths of `RequestParser`.
enum FastPath: CaseIterable {
  case canonical, unordered

  /// One line of each kind; together they reach every part of the fast path.
  var lines: [[UInt8]] {
    (self == .canonical ? Self.maelstromLines : Self.unorderedLines).map { Array($0.utf8) }
  }

  private static let maelstromLines = [
    #"{"id":12,"src":"c2","dest":"n0","body":{"key":"k1","msg":17,"type":"send","msg_id":3}}"#,
    #"{"id":3,"src":"c2","dest":"n0","body":{"key":"a long key","msg":["é\n",{"a":-1.5e3}],"#
      + #""type":"send","msg_id":4}}"#,
    #"{"id":4,"src":"c13","dest":"n0","body":{"offsets":{"k1":0,"a long key":12},"type":"poll","#
      + #""msg_id":123456789}}"#,
    #"{"id":5,"src":"c2","dest":"n0","body":{"offsets":{"k1":7},"type":"commit_offsets","msg_id":6}}"#,
    #"{"id":6,"src":"c2","dest":"n0","body":{"keys":["k1","k2"],"type":"list_committed_offsets","#
      + #""msg_id":7}}"#,
  ]

  private static let unorderedLines = [
    #"{ "src": "c2", "body": { "msg": 1, "msg_id": 2, "type": "send", "key": "5" }, "dest": "n0" }"#,
    #"{"body":{"type":"send","key":"a long key","msg":["é\n",{"a":-1.5e3}],"msg_id":4},"#
      + #""dest":"n0","id":3,"src":"c2"}"#,
    #"{ "dest" : "n0" , "id" : 4 , "body" : { "offsets" : { "k1" : 0 , "a long key" : 12 } ,"#
      + #" "msg_id" : 1234567890 , "type" : "poll" } , "src" : "c13" } "#,
    "{\t\"id\":5,\r\"src\":\"c2\",          \"dest\":\"n0\",\"body\":{\"type\":\"commit_offsets\","
      + "\"offsets\":{\"12\": 12345678, \"k1\":7},\"msg_id\":6}}\r",
    #"{"src":"c2","dest":"n0","body":{"type":"list_committed_offsets","keys":["k1", "k2"]}}"#,
    #"{"src":"c2","dest":"n0","body":{"type":"poll","offsets":{ },"msg_id":7}}"#,
    #"{"src":"c2","dest":"n0","body":{"msg":"text","key":"eight by","type":"send","msg_id":7}}"#,
  ]

  /// Reads a line up to its first line feed; nil if the fast path leaves it to the general parser.
  ///
  /// - Parameter earlier: a line that the canonical parser reads first, and whose lengths it remembers.
  func read(_ line: [UInt8], after earlier: [UInt8] = [], limit: Int = .max) -> DecodedRequest? {
    let bytes = line + [LineFeed.byte] + (self == .canonical ? slack : [])
    let text = bytes.span.bytes
    var batch = RequestBatch()
    let end: Int?
    switch self {
    case .canonical:
      var parser = CanonicalRequestParser()
      let earlier = earlier + [LineFeed.byte] + slack
      _ = parser.parse(earlier.span.bytes, from: 0, lineByteCountMax: .max, into: &batch)
      batch.removeAll()
      end = parser.parse(text, from: 0, lineByteCountMax: limit, into: &batch)
    case .unordered:
      end = UnorderedRequestParser.parse(text, from: 0, lineByteCountMax: limit, into: &batch)
    }
    let request = DecodedRequest(batch, text)
    let feed = request == nil ? nil : LineFeed.firstPosition(in: text, from: 0)
    if end != feed.map({ $0 + 1 }) { Issue.record("\(self) ends elsewhere: \(line.text)") }
    return request
  }
}
