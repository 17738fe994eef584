import FastJSON
import TestSupport
import Testing

/// Validating and decoding a string in one pass gives the same result as doing so in two.
///
/// `JSONScannerTextBlockTests` covers every kind of escape at every position.
@Suite struct JSONScannerDecodedStringTests {
  private enum Outcome: Equatable {
    case string([UInt8], end: Int)
    case error(JSONError)
  }

  private func inOnePass(_ text: [UInt8], from start: Int, memory: inout [UInt8]) -> Outcome {
    var scanner = JSONScanner(text.span.bytes, from: start)
    do throws(JSONError) {
      let decoded = try scanner.string(decodedIn: &memory).array
      return .string(decoded, end: scanner.position)
    } catch {
      return .error(error)
    }
  }

  private func inTwoPasses(_ text: [UInt8], from start: Int) -> Outcome {
    var scanner = JSONScanner(text.span.bytes, from: start)
    do throws(JSONError) {
      let string = try scanner.string()
      var decoded: [UInt8] = []
      scanner.decode(string, into: &decoded)
      return .string(decoded, end: scanner.position)
    } catch {
      return .error(error)
    }
  }

  @Test func corruptedStringsAreReadAsInTwoPasses() {
    var random = RandomText()
    var memory = [UInt8](repeating: 0, count: 4_000)
    let tail = [UInt8](repeating: 0x20, count: 140)
    var refusedCount = 0
    for _ in 0..<Effort.fullRounds(10_000) {
      let string = Array(random.stringText().dropLast() + random.stringText().dropFirst())
      let corrupted = random.generator.oneIn(3) ? string : random.mutated(string)
      let text: [UInt8] = [0x5B, 0x20] + corrupted + tail
      let expected = inTwoPasses(text, from: 2)
      if case .error = expected { refusedCount += 1 }
      #expect(inOnePass(text, from: 2, memory: &memory) == expected, "\(text)")
    }
    #expect(refusedCount > 1_000)
  }

  @Test func everyByteAfterABackslashIsValidated() {
    var memory = [UInt8](repeating: 0, count: 4_000)
    for letter in UInt8.min...UInt8.max {
      for digit in letter == UInt8(ascii: "u") ? UInt8.min...UInt8.max : 0x30...0x30 {
        for position in 0..<4 {
          var digits = Array("12aF".utf8)
          digits[position] = digit
          let text =
            Array(#"["x\"#.utf8) + [letter] + digits + Array(#"" "#.utf8) + memory.prefix(140)
          #expect(
            inOnePass(text, from: 1, memory: &memory) == inTwoPasses(text, from: 1), "\(text)")
        }
      }
    }
  }

  /// The bytes before the opening quote may be anything, and must not affect UTF-8 validation.
  @Test func theStringBeginsAtItsQuote() {
    var memory = [UInt8](repeating: 0, count: 4_000)
    for before in [[0xF0, 0x9F], [0x20, 0xE3], [0xF0, 0x20]] as [[UInt8]] {
      for contents in [[0x80], [0x80, 0x80], [0xC3, 0xA9]] as [[UInt8]] {
        let text = before + [0x22] + contents + [0x22] + [UInt8](repeating: 0x20, count: 140)
        #expect(inOnePass(text, from: 2, memory: &memory) == inTwoPasses(text, from: 2))
      }
    }
  }

  /// The decoder stores whole blocks, which extend past the decoded bytes and up to the end of the
  /// buffer.
  @Test func stringsThatNearlyFillTheBufferAreDecoded() {
    for count in 880...1_100 {
      var memory: [UInt8] = []
      let string = String(repeating: "a", count: count) + #"\n\ud83d\ude00b"#
      let text = Array("  \"\(string)\"".utf8) + [UInt8](repeating: 0x20, count: 140)
      #expect(inOnePass(text, from: 2, memory: &memory) == inTwoPasses(text, from: 2))
    }
  }

  @Test func theBufferGrowsWithTheStrings() throws {
    var memory: [UInt8] = []
    for count in [1, 10, 100, 1_000, 10_000, 100_000, 5] {
      let word = String(repeating: #"a\n"#, count: count)
      let text = Array(#"["\#(word)","plain"]"#.utf8)
      var scanner = JSONScanner(text.span.bytes)
      try scanner.beginArray()
      #expect(try scanner.nextElement())
      #expect(
        try scanner.string(decodedIn: &memory).array
          == Array(String(repeating: "a\n", count: count).utf8))
      #expect(try scanner.nextElement())
      #expect(try scanner.string(decodedIn: &memory).array == Array("plain".utf8))
      #expect(try !scanner.nextElement())
      try scanner.end()
    }
  }
}
