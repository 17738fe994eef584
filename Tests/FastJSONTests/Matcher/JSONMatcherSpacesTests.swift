import TestSupport
import Testing

@testable import FastJSON

/// Skipping whitespace agrees with a byte-by-byte loop, for runs of any length and near the end of
/// the input.
@Suite struct JSONMatcherSpacesTests {
  let memory = GuardedMemory()

  private static func isSpace(_ byte: UInt8) -> Bool { [0x20, 0x09, 0x0D].contains(byte) }

  private func expectAgreement(_ text: [UInt8]) {
    let expected = text.firstIndex { !Self.isSpace($0) } ?? text.count
    memory.withTextAtEnd(text) { bytes in
      var matcher = JSONMatcher(bytes)
      matcher.skipSpaces()
      #expect(matcher.position == expected, "\(text)")
      var advancing = JSONMatcher(bytes)
      let isThere = advancing.advance(overSpacesAnd: ",")
      #expect(isThere == (expected < text.count && text[expected] == UInt8(ascii: ",")), "\(text)")
      if isThere { #expect(advancing.position == expected + 1, "\(text)") }
    }
  }

  @Test func aRunOfSpacesIsSkippedBeforeEveryByte() {
    for count in 0...20 {
      for byte in UInt8.min...UInt8.max {
        for behind in [0, 1, 7, 8, 9] {
          let run = [UInt8](repeating: 0x20, count: count) + [byte]
          expectAgreement(run + [UInt8](repeating: 0x2C, count: behind))
        }
      }
    }
  }

  @Test func spacesTabsAndCarriageReturnsInAnyOrderAreSkipped() {
    var random = SeededGenerator()
    let bytes: [UInt8] = [0x20, 0x20, 0x20, 0x09, 0x0D, 0x0A, 0x2C, 0x00]
    for _ in 0..<20_000 {
      let count = Int.random(in: 0...40, using: &random)
      expectAgreement((0..<count).map { _ in random.pick(bytes) })
    }
  }
}
