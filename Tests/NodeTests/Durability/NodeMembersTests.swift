import Testing

@testable import MKNode

/// The encoding of the node names in a journal.
@Suite struct NodeMembersTests {
  @Test func namesAreReadAsTheyWereWritten() {
    let lists: [[[UInt8]]] = [
      [], [Array("n0".utf8)], [Array("n0".utf8), Array("n1".utf8), []],
      [[0, 1, 255], [UInt8](repeating: 7, count: 70_000)],
    ]
    for names in lists { #expect(NodeMembers(NodeMembers(names).bytes)?.names == names) }
  }

  @Test func truncatedNamesAreRejected() {
    let bytes = NodeMembers([Array("n0".utf8), Array("node".utf8)]).bytes
    let boundaries = [0, 6, 14]
    for count in 0...bytes.count {
      #expect((NodeMembers(Array(bytes.prefix(count))) != nil) == boundaries.contains(count))
    }
  }
}
