import TestSupport
import Testing

@testable import MKCluster
@testable import MKPlatform

@Suite struct NodeLogTests {
  private func log(_ chunks: [String]) -> NodeLog {
    var log = NodeLog(of: "n0")
    for chunk in chunks { log.append(Array(chunk.utf8)[...]) }
    log.finish()
    return log
  }

  @Test func aLongLineIsTruncatedWithItsLength() {
    let lines = log([String(repeating: "x", count: 10_000), "\nnext\n"]).stderrTail
    #expect(lines == [String(repeating: "x", count: 4096) + "… (5904 bytes more)", "next"])
  }

  @Test func controlCharactersAreEscaped() {
    #expect(
      log(["\u{1B}[2J\tgone\r\n\u{202E}x"]).stderrTail == [#"\u001b[2J    gone\r"#, #"\u202ex"#])
  }

  /// Compares the tail with a naive split of the whole stream.
  @Test func theTailDoesNotDependOnChunkSizes() {
    #expect(log([""]).stderrTail == [])
    var random = SplitMix64(seed: TestSeed.value)
    for _ in 0..<100 {
      let lines = (0..<random.next() % 100).map { number in
        String(repeating: "x", count: Int(random.next() % 4)) + "\(number)"
      }
      var text = lines.joined(separator: "\n") + (random.next() % 2 == 0 ? "\n" : "")
      let expected = text.split(separator: "\n", omittingEmptySubsequences: false)
      var chunks: [String] = []
      while !text.isEmpty {
        let count = Int(random.next() % 200) + 1
        chunks.append(String(text.prefix(count)))
        text = String(text.dropFirst(count))
      }
      let all = expected.last == "" ? expected.dropLast() : expected[...]
      let tail: [String] = all.suffix(32).map { String($0) }
      #expect(log(chunks).stderrTail == tail, "SEED=\(TestSeed.value)")
    }
  }
}
