import TestSupport
import Testing

/// The node answers random traffic like its naive twin, a dictionary of arrays.
///
/// Method: both receive the same lines one at a time, and must give identical replies. A second
/// node then receives all lines at once, and must give the same replies too.
@Suite struct NaiveTwinTests {
  @Test(arguments: [
    (1 << 20, 0), (1 << 20, 50), (1 << 20, 100), (1_500, 40), (400, 40), (30, 40), (1, 40),
  ])
  func randomTrafficIsAnsweredAsTheNaiveTwinDoes(_ limit: Int, _ wildPercentage: Int) throws {
    let name = "randomTrafficIsAnsweredAsTheNaiveTwinDoes \(limit) \(wildPercentage)"
    var traffic = Traffic(SeededGenerator(name), wildPercentage: wildPercentage)
    var naive = NaiveNode(pollByteCountMax: limit)
    var node = NodeInProcess.initialized(pollByteCountMax: limit)
    var lines = ""
    var expected: [String] = []
    for _ in 0..<Effort.rounds(800) {
      let line = traffic.next()
      let reply = try naive.reply(to: line)
      try #require(node.replies(to: line.text) == [reply], "\(line.text)")
      lines += line.text + "\n"
      expected.append(reply)
    }
    var again = NodeInProcess.initialized(pollByteCountMax: limit)
    expectSame(again.replies(to: lines), expected)
  }
}
