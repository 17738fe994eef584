import Foundation
import XCTest

/// The whole node beside its naive twin and the two baseline nodes, all on the same requests.
///
/// The replies of all are compared before anything is timed: those of the naive twin byte for byte,
/// those of the nodes on Foundation, which order members as they like, as values.
final class ServeBenchmarks: NodeBenchmark {
  func testSimpleMix() throws { try compare("simple-mix") }
  func testJepsen() throws { try compare("jepsen") }
  func testSend() throws { try compare("send") }
  func testPoll() throws { try compare("poll") }
  func testFat() throws { try compare("fat") }
  func testDeep() throws { try compare("deep") }

  private func compare(_ profile: String) throws {
    let count: Int = Self.isFull ? 10_000 : 50
    let text: [UInt8] = try Self.traffic(profile, count: count)
    try checkReplies(to: text)
    try measure(
      Job(
        "serve  \(profile)", itemCount: count, byteCount: text.count,
        [
          Self.contender("ours", ServedNode.self, text),
          Self.contender("naive twin", NaiveTwinNode.self, text),
          Self.contender("JSONSerialization", BaselineNode<SerializationCoder>.self, text),
          Self.contender("JSONDecoder", BaselineNode<CodableCoder>.self, text),
        ]))
  }

  /// Returns a contender that serves the text on a new node.
  ///
  /// The nodes format their replies differently, so the checksum says only that there were replies.
  private static func contender<Node: Contestant & ~Copyable>(
    _ name: String, _: Node.Type, _ text: [UInt8]
  ) -> Contender {
    Contender(name) {
      var node: Node = Node()
      return try node.replyByteCount(for: text).signum()
    }
  }

  private func checkReplies(to text: [UInt8]) throws {
    var ours = ServedNode()
    let expected = try ours.replies(to: text)
    var twin = NaiveTwinNode()
    XCTAssertEqual(
      String(decoding: try twin.replies(to: text), as: UTF8.self),
      String(decoding: expected, as: UTF8.self))
    var serialization = BaselineNode<SerializationCoder>()
    XCTAssertEqual(
      try Self.values(try serialization.replies(to: text)), try Self.values(expected))
    var codable = BaselineNode<CodableCoder>()
    XCTAssertEqual(try Self.values(try codable.replies(to: text)), try Self.values(expected))
  }

  /// The lines as values that can be compared.
  private static func values(_ lines: [UInt8]) throws -> [NSDictionary?] {
    try Data(lines).split(separator: UInt8(ascii: "\n")).map {
      try JSONSerialization.jsonObject(with: $0) as? NSDictionary
    }
  }
}
