import MKPlatform
import TestSupport
import Testing

@testable import FastJSON

/// The vectorised search for control characters agrees with a search byte by byte.
@Suite struct ControlCharactersTests {
  /// The bytes around the span are control characters, so reading one of them changes the result.
  @Test(arguments: [0, 1, 15, 16, 17, 31, 32, 33, 63, 64, 79, 80, 511, 512, 630])
  func everyPositionIsSearchedAtEveryAlignment(count: Int) {
    for start in 0..<16 {
      let range = start..<start + count
      var text = [UInt8](repeating: 0, count: count + 32)
      text.replaceSubrange(range, with: repeatElement(0x20, count: count))
      func isFound() -> Bool { text.bytes.extracting(range).containsControlCharacter }
      #expect(!isFound())
      let missed = range.filter { position in
        text[position] = 0x1F
        defer { text[position] = 0x20 }
        return !isFound()
      }
      #expect(missed.isEmpty)
    }
  }

  @Test func randomBytesGiveTheResultOfANaiveSearch() {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(200) {
      let count = Int.random(in: 1...random.pick([20, 200, 2_000]), using: &random)
      var text = (0..<count).map { _ in UInt8.random(in: 0x20...0xFF, using: &random) }
      text[Int.random(in: 0..<count, using: &random)] = UInt8.random(in: 0..<0x30, using: &random)
      let part = text.dropFirst(Int.random(in: 0..<16, using: &random))
      let isFound = part.bytes.containsControlCharacter
      #expect(isFound == part.contains { $0 < 0x20 })
    }
  }
}
