import TestSupport
import Testing

@testable import FastJSON

/// The expected length, which is learned from earlier values, affects only speed and never the
/// result.
///
/// Method: one `ExpectedLength` is used for thousands of valid and invalid values of equal and
/// varying lengths. Each value is also read without it.
@Suite struct JSONMatcherExpectedLengthTests {
  private static let endings = ["", ",", "}", "}}\n", "x", ".5", "e1", ",\"src\":\"c1\"", "\u{0}"]

  @Test func plainDigitsAgreeWithPlainInteger() {
    var generator = SeededGenerator()
    var length = ExpectedLength()
    var knownCount = 0
    for step in 0..<20_000 {
      // Runs of equal lengths, as in real messages, alternate with random lengths.
      let isRun = step / 50 % 2 == 0
      let count = isRun ? 1 + step / 100 % 9 : Int.random(in: 0...17, using: &generator)
      let digits = generator.digits(count)
      let ending = isRun ? ",\"src\":\"" : Self.endings.randomElement(using: &generator)!
      let text = Array((digits + ending).utf8)
      var plain = JSONMatcher(text.span.bytes)
      let isNumber = plain.plainInteger() != nil
      let mask = Word.notDigit(plain.bytes.word(at: 0, within: plain.bounds))
      if mask == length.word { knownCount += 1 }
      var matcher = JSONMatcher(text.span.bytes)
      let found = matcher.plainDigits(&length)
      #expect(found == (isNumber ? JSONSlice(start: 0, end: plain.position) : nil), "\(text)")
      #expect(matcher.position == (isNumber ? plain.position : 0), "\(text)")
    }
    #expect(knownCount > 5_000)
  }

  @Test func stringsAreTheSameWithAndWithoutAnExpectedLength() {
    var generator = SeededGenerator()
    var length = ExpectedLength()
    var knownCount = 0
    let letters = Array("abcn013 \"\\\u{1F}\u{7F}é".unicodeScalars)
    var known = ""
    for step in 0..<20_000 {
      // Runs of one string, as in real messages, alternate with random strings.
      let isRun = step / 50 % 2 == 0
      var text = known
      if !isRun || step % 50 == 0 {
        let count = isRun ? step / 100 % 10 : Int.random(in: 0...12, using: &generator)
        let alphabet = isRun ? letters.prefix(7) : letters[...]
        text = ""
        for _ in 0..<count {
          text.unicodeScalars.append(alphabet.randomElement(using: &generator)!)
        }
        if isRun { known = text }
      }
      text += isRun || !generator.oneIn(3) ? "\",\"body\":{\"" : "\",\"body"
      if !isRun, generator.oneIn(5) { text.removeLast() }
      let bytes = Array(text.utf8)
      var plain = JSONMatcher(bytes.span.bytes)
      let expected = plain.plainString(before: "\",\"body\":{\"")
      let word = plain.bytes.word(at: 0, within: plain.bounds)
      if word & length.mask == length.word { knownCount += 1 }
      var matcher = JSONMatcher(bytes.span.bytes)
      #expect(matcher.plainString(&length, before: "\",\"body\":{\"") == expected, "\(text)")
      #expect(matcher.position == plain.position, "\(text)")
    }
    #expect(knownCount > 5_000)
  }

  /// The initial state must not match any input, including one that consists of zeros.
  @Test func theInitialLengthMatchesNothing() {
    for text in [[], [UInt8](repeating: 0, count: 8), [UInt8](repeating: 0x30, count: 8)] {
      var length = ExpectedLength()
      var matcher = JSONMatcher(text.span.bytes)
      #expect(matcher.plainDigits(&length) == nil)
      #expect(matcher.plainString(&length, before: "\"") == nil)
      #expect(matcher.position == 0)
    }
  }
}
