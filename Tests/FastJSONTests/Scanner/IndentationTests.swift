import TestSupport
import Testing

@testable import FastJSON

/// Predicted indentation is used if it is correct, and does not change the result if it is wrong.
@Suite struct IndentationTests {
  @Test func allLevelsArePredictedFromTheFirstOnes() {
    let tokens: [(Indentation.Level, depth: Int)] = [
      (.inner, 1), (.inner, 2), (.same, 2), (.inner, 3), (.inner, 4), (.outer, 3), (.outer, 2),
    ]
    var indentation = Indentation()
    for (number, (level, depth)) in tokens.enumerated() {
      let text = Array((Self.newLine(4 * depth) + String(repeating: "1", count: 32)).utf8)
      let bounds = WordBounds(byteCount: text.count)
      if number >= 2 { #expect(indentation.prediction(for: level) == text.count - 32) }
      let token = indentation.fastToken(level, from: 0, in: text.span.bytes, within: bounds)
      #expect(token?.position == text.count - 32)
    }
  }

  @Test func corruptedIndentedDocumentsAgreeWithTheNaiveTwin() {
    let memory = GuardedMemory()
    var random = RandomText()
    for _ in 0..<Effort.rounds(600) {
      let step = random.generator.pick([0, 1, 2, 4, 5, 15])
      let spellings: [[UInt8: [UInt8]]] = [[:], [0x20: [0x09]], [0x0A: [0x0D, 0x0A]]]
      let spelling = random.generator.pick(spellings)
      let right = Self.value(depth: 0, step: step, &random.generator).utf8.flatMap {
        spelling[$0] ?? [$0]
      }
      for text in [right, random.mutated(right)] { memory.expectAgreement(on: text) }
    }
  }

  private static func newLine(_ count: Int) -> String {
    "\n" + String(repeating: " ", count: count)
  }

  /// A value as a pretty printer writes it.
  private static func value(depth: Int, step: Int, _ random: inout SeededGenerator) -> String {
    if depth == 5 || depth > 0 && random.oneIn(2) {
      return random.pick(["1", "\"a\"", "null", "[]", "{}", "{ }", "[1, 2]"])
    }
    let (opening, name, closing) = random.pick([("{", "\"a\": ", "}"), ("[", "", "]")])
    let items = (0..<random.pick([1, 2, 3])).map { _ in
      newLine((depth + 1) * step) + name + value(depth: depth + 1, step: step, &random)
    }
    return opening + items.joined(separator: ",") + newLine(depth * step) + closing
  }
}
