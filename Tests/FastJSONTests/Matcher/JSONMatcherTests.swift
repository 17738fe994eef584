import TestSupport
import Testing

@testable import FastJSON

/// A matcher advances over exactly the expected bytes, and stays at its position after a mismatch.
@Suite struct JSONMatcherTests {
  /// Whether the literal matched, and the position afterwards.
  private func matcher(
    _ text: [UInt8], from position: Int = 0, _ literal: StaticString
  ) -> (Bool, Int) {
    var matcher = JSONMatcher(text.span.bytes, from: position)
    let holds = matcher.advance(over: literal)
    return (holds, matcher.position)
  }

  static let literals: [StaticString] = [
    "a", "\"id\":", "abcdefg", "abcdefgh", "abcdefghi", #"{"id":5,"src":""#,
    "abcdefghijklmnopqrstuvwxyz0123456789{}",
  ]

  @Test func aLiteralMatchesExactlyItsBytes() {
    for literal in Self.literals {
      let bytes = Array(literal.description.utf8)
      for before in [0, 1, 7, 9] {
        for after in [0, 1, 8] {
          let dots = { (count: Int) in [UInt8](repeating: 0x2E, count: count) }
          let text = dots(before) + bytes + dots(after)
          #expect(matcher(text, from: before, literal) == (true, before + bytes.count))
        }
      }
    }
  }

  @Test func aLiteralMatchesNeitherOtherBytesNorTruncatedInput() {
    for literal in Self.literals {
      let bytes = Array(literal.description.utf8)
      for index in bytes.indices {
        var text = bytes
        for bit in 0..<8 {
          text[index] = bytes[index] ^ (1 << UInt8(bit))
          #expect(matcher(text + [0x2E], literal) == (false, 0))
        }
        #expect(matcher(Array(bytes.prefix(index)), literal) == (false, 0))
      }
    }
  }

  @Test(arguments: [
    (#"abc" "#, 3), (#"" "#, 0), ("abcdefgh\"", 8), ("abcdefghijklmnopqrstuvwxyz\"", 26),
    ("abc", nil), ("", nil), (#"a\nb""#, nil), ("é\"", nil), ("abcdefgh\u{1F}\"", nil),
    ("a\u{7F}b\"", 3), ("abcdefghijk\\\"", nil), ("a\u{0}\"", nil),
  ])
  func aPlainStringIsPrintableASCII(text: String, count: Int?) {
    var matcher = JSONMatcher(Array(text.utf8).span.bytes)
    let slice = matcher.plainString()
    #expect(slice == count.map { JSONSlice(start: 0, end: $0) })
    #expect(matcher.position == (count.map { $0 + 1 } ?? 0))
  }

  /// The word that is returned with a plain string holds its first eight bytes.
  @Test func aPlainStringIsReturnedWithItsLeadingWord() {
    for count in 0...20 {
      for ending in ["\"", "\",\"next\"", "\"}}}}}}}}}"] {
        let contents = (0..<count).map { UInt8(0x61 + $0) }
        var matcher = JSONMatcher((contents + Array(ending.utf8)).span.bytes)
        let expected = contents.prefix(8).reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
        let found = matcher.plainStringAndWord()
        #expect(found?.slice == JSONSlice(start: 0, end: count))
        #expect(found?.word == expected)
      }
    }
  }

  @Test func aPlainStringAgreesWithTheScanner() {
    var random = RandomText()
    for _ in 0..<3_000 {
      let string = random.stringText()
      let text = random.generator.oneIn(3) ? random.mutated(string) : string
      guard text.first == 0x22 else { continue }
      var matcher = JSONMatcher(text.span.bytes, from: 1)
      guard let slice = matcher.plainString() else {
        #expect(matcher.position == 1)
        continue
      }
      let read = reading(text) { scanner throws(JSONError) in try scanner.string() }
      #expect(read == .success(JSONString(slice: slice, hasEscapes: false)))
      #expect(matcher.position == slice.end + 1)
    }
  }

  /// Whatever follows the digits, even a fraction, is left for the next match.
  @Test func aPlainIntegerHasTheValueOfItsDigits() {
    var generator = SeededGenerator()
    for count in 0...20 {
      for ending in ["", ",", "}", " ", "x", ".", ".5", "e1", "E1", "\"", ":", "/", "\u{0}"] {
        for _ in 0..<10 {
          let digits = generator.digits(count)
          var matcher = JSONMatcher(Array((digits + ending).utf8).span.bytes)
          let isRead = (1...15).contains(count) && (count == 1 || !digits.hasPrefix("0"))
          let matched = matcher.plainInteger()
          #expect(matched == (isRead ? Int64(digits) : nil), "\(digits + ending)")
          #expect(matcher.position == (isRead ? count : 0), "\(digits + ending)")
        }
      }
    }
  }

  @Test func aPlainIntegerHasNoSign() {
    for text in ["-1", "+1", " 1", "", "a"] {
      var matcher = JSONMatcher(Array(text.utf8).span.bytes)
      #expect(matcher.plainInteger() == nil)
      #expect(matcher.position == 0)
    }
  }

  /// `plainString(before:)` is equivalent to `plainString()` followed by `advance(over:)`.
  @Test func aPlainStringBeforeALiteralEqualsTwoMatches() {
    for count in 0...20 {
      let contents = String(repeating: "x", count: count)
      for text in [
        #"\#(contents)","dest":"n0""#, #"\#(contents)","dest":""#, #"\#(contents)","dest":"#,
        #"\#(contents)""#, contents, #"\#(contents)\n","dest":"n0""#, #"\#(contents)é","dest":""#,
        #"\#(contents)"","dest":""#,
      ] {
        let bytes = Array(text.utf8)
        var inTurn = JSONMatcher(bytes.span.bytes)
        let slice = inTurn.plainString().flatMap { inTurn.advance(over: #","dest":""#) ? $0 : nil }
        var atOnce = JSONMatcher(bytes.span.bytes)
        #expect(atOnce.plainString(before: #"","dest":""#) == slice, "\(text)")
        #expect(atOnce.position == (slice == nil ? 0 : inTurn.position), "\(text)")
      }
    }
  }

  @Test func aLeadingWordHoldsTheFirstBytesOfASlice() {
    let text = Array("0123456789abcdef".utf8)
    for start in 0...16 {
      for end in start...16 {
        let scanner = JSONScanner(text.span.bytes)
        let word = scanner.leadingWord(of: JSONSlice(start: start, end: end))
        let expected = text[start..<end].prefix(8).enumerated().reduce(UInt64(0)) {
          $0 | UInt64($1.element) << UInt64(8 * $1.offset)
        }
        #expect(word == expected)
      }
    }
  }

  @Test func lookingAheadDoesNotAdvance() {
    let text = Array("{\"a\":1}".utf8)
    let matcher = JSONMatcher(text.span.bytes, from: 1)
    let answers = [matcher.isNext("\"a\":1}"), matcher.isNext("\"a\":1} "), matcher.isNext("b")]
    let position = matcher.position
    #expect(answers == [true, false, false])
    #expect(position == 1)
  }

  @Test func theMatcherCanBacktrackAfterAMismatch() {
    let text = Array("12.5".utf8)
    var matcher = JSONMatcher(text.span.bytes)
    let matched = matcher.plainInteger()
    #expect(matched == 12)
    matcher.move(to: 0)
    let isThere = matcher.advance(over: "12.5")
    #expect(isThere)
  }

  @Test func movingOutOfBoundsTraps() async {
    await #expect(processExitsWith: .failure) {
      let text = Array("12".utf8)
      var matcher = JSONMatcher(text.span.bytes)
      matcher.move(to: 3)
    }
  }
}
