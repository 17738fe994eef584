import FastJSON
import MKPlatform
import TestSupport
import Testing

@testable import MKLinePipeline

/// `Restart` recognises a restart, and the requests from before it, by the top-level `id`.
@Suite struct RestartTests {
  private func restart(initID: Int, nodes: [String] = ["n0", "cache"]) -> Restart? {
    let line = Array(#"{"id":\#(initID),"src":"c0","body":{}}"#.utf8)
    return Restart(initAround: 0, in: line.bytes, nodeNames: nodes.map { Array($0.utf8) })
  }

  /// Puts a line, in which `@` stands for the sender, between two old requests.
  private func isOld(_ line: String, from source: String = "c1", initID: Int = 44) throws -> Bool {
    let neighbour = #"{"id":1,"src":"c2","body":{}}"#
    let text = "\(neighbour)\n\(line)\n\(neighbour)\n"
    let start = text.utf8.prefix { $0 != UInt8(ascii: "@") }.count
    let lines = Array(text.replacing("@", with: source).utf8)
    let restart = try #require(self.restart(initID: initID))
    return restart.isOldRequest(
      from: JSONSlice(start: start, end: start + source.utf8.count), in: lines.bytes)
  }

  @Test(arguments: [1, 2, 5]) func aFirstStartTakesTwoMessagesForEachNode(nodeCount: Int) {
    let nodes = (0..<nodeCount).map { "n\($0)" }
    #expect(restart(initID: 2 * nodeCount - 1, nodes: nodes) == nil)
    #expect(restart(initID: 2 * nodeCount, nodes: nodes)?.initID == Int64(2 * nodeCount))
  }

  @Test(arguments: ["c1", "n0", "cache", "lin-kv", ""])
  func onlyTheRequestOfAClientCanBeOld(source: String) throws {
    #expect(try isOld(#"{"id":40,"src":"@","body":{}}"#, from: source) == (source == "c1"))
  }

  @Test(arguments: [
    #"{"src":"@","body":{"id":4}}"#, #"{"id":4.5,"src":"@"}"#, #"{"id":4e3,"src":"@"}"#,
    #"{"id":"4","src":"@"}"#, #"{"id":null,"src":"@"}"#, #"{"ids":4,"src":"@"}"#,
    #"{"id":18446744073709551620,"src":"@"}"#, #"{"src":"@","body":"#,
  ])
  func aLineWithoutAnIntegerIDIsNotOld(line: String) throws {
    #expect(try !isOld(line))
  }

  @Test func everyFormOfALineAgreesWithAComparisonOfTheNumbers() throws {
    var random = SeededGenerator()
    for _ in 0..<1_000 {
      let initID =
        4 + Int.random(in: 0..<1 << Int.random(in: 0...62, using: &random), using: &random)
      let id = random.pick([0, initID / 10, initID - 1, initID, initID + 1, .max])
      let space = random.pick(["", "", " "])
      let members = [#""id":\#(space)\#(id)"#, #""src":"@""#, #""body":{"id":2}"#]
      let line = "{\(members.shuffled(using: &random).joined(separator: "\(space),"))}"
      #expect(try isOld(line, initID: initID) == (id < initID), "\(line) after \(initID)")
    }
  }
}
