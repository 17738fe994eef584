import Testing

@testable import FastJSON

/// Matching a member with an integer value in one call gives the same result as matching its tokens
/// one by one.
@Suite struct JSONMatcherMembersTests {
  let memory = GuardedMemory()

  /// The naive twin of `plainMember` and `plainMemberWithSpaces`.
  private func member(_ matcher: inout JSONMatcher, withSpaces: Bool) -> PlainMember? {
    guard let (name, word) = matcher.plainStringAndWord() else { return nil }
    if withSpaces { matcher.skipSpaces() }
    guard matcher.advance(over: ":") else { return nil }
    if withSpaces { matcher.skipSpaces() }
    return matcher.plainInteger().map { PlainMember(name: name, word: word, value: $0) }
  }

  private func expectAgreement(_ text: [UInt8]) {
    memory.withTextAtEnd(text) { bytes in
      for withSpaces in [false, true] {
        var stepping = JSONMatcher(bytes)
        let expected = member(&stepping, withSpaces: withSpaces)
        var matcher = JSONMatcher(bytes)
        let found = withSpaces ? matcher.plainMemberWithSpaces() : matcher.plainMember()
        let isSame =
          found?.name == expected?.name && found?.word == expected?.word
          && found?.value == expected?.value
        #expect(isSame, "\(text)")
        // Only `plainMember` promises not to move if it fails.
        if withSpaces, expected == nil { continue }
        #expect(matcher.position == (expected == nil ? 0 : stepping.position), "\(text)")
      }
    }
  }

  /// Covers names and numbers with lengths around the word size, at various distances from the end
  /// of the input.
  @Test(arguments: [":", ": ", " : ", ":  ", ":\t", "", " "])
  func aMemberIsMatchedAtEveryDistanceFromTheEnd(colon: String) {
    let numbers = ["", "0", "00", "01", "7", "1234567", "12345678", "123456789012345", "-1", "1.5"]
    for (nameCount, character) in (0...17).flatMap({ [($0, "n"), ($0, "7")] }) {
      let name = String(repeating: character, count: nameCount)
      for number in numbers {
        for after in [0, 1, 2, 5, 7, 8, 9, 15, 16, 17, 31, 32, 33] {
          let text = #"\#(name)"\#(colon)\#(number)"# + String(repeating: ",", count: after)
          expectAgreement(Array(text.utf8))
        }
      }
    }
  }

  @Test(arguments: [":", ": "], ["", #","13":7},"type":"poll","msg_id":7}}"#])
  func aCorruptedMemberAgreesWithTheNaiveTwin(colon: String, after: String) {
    let text = Array(#"13386"\#(colon)123456\#(after)"#.utf8)
    for index in text.indices.prefix(15) {
      for byte in UInt8.min...UInt8.max {
        var changed = text
        changed[index] = byte
        expectAgreement(changed)
      }
    }
  }
}
