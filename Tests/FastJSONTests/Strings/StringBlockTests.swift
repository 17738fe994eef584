import TestSupport
import Testing

@testable import FastJSON

/// A scan in 64-byte blocks never skips invalid bytes, stops only at character boundaries, and
/// reaches the closing quote if enough input follows.
///
/// The comparisons of the whole scanner with its twin would also pass if this fast path always gave
/// up. These tests show that it does not.
@Suite struct StringBlockTests {
  /// Scans the contents of a string that follow `before`, and returns a position relative to
  /// `text`.
  private func scan(_ text: [UInt8], after before: String = "abc") -> StringBlock.Scan {
    let string = Array(before.utf8) + text
    let start = before.utf8.count
    var scan = StringBlock.scan(
      string.span.bytes, from: start, within: WordBounds(byteCount: string.count))
    scan.position -= start
    return scan
  }

  @Test func aValidStringIsReadToItsQuote() {
    var random = RandomText()
    let tail = [UInt8](repeating: 0x20, count: 64)
    for _ in 0..<800 {
      let contents = Array((random.stringText() + random.stringText()).filter { $0 != 0x22 })
      let string = [0x22] + contents + [0x22]
      // Joining two strings can make their escapes invalid. Such cases are skipped.
      guard let value = try? NaiveJSON.read(string), case .string = value.content else { continue }
      let scan = scan(contents + [0x22] + tail)
      #expect(scan.position == contents.count)
      #expect(scan.hasEscapes == contents.contains(0x5C))
    }
  }

  /// The digits of an escape may lie beyond the position where a scan stops; they have been checked.
  @Test func aScanStopsAtACharacterBoundaryBeforeAnError() {
    var random = RandomText()
    for _ in 0..<800 {
      let valid = Array(random.stringText().dropFirst().dropLast())
      let text = random.mutated(valid + [0x22] + [UInt8](repeating: 0x20, count: 70))
      let scan = scan(text)
      let isValid = (0...4).contains { digits in
        let before = [0x22] + text.prefix(scan.position + digits) + [0x22]
        return (try? NaiveJSON.read(before)) != nil
      }
      #expect(isValid, "\(text), \(scan)")
    }
  }

  /// A complete character before the start of a scan does not affect its result.
  @Test(arguments: ["é.", "€", "😀", "aé", "\\n."])
  func precedingCharactersDoNotAffectAScan(before: String) {
    let before = before.utf8.count < 3 ? "a" + before : before
    let tail = [UInt8](repeating: 0x20, count: 64)
    #expect(scan(Array("é€😀\"".utf8) + tail, after: before).position == 9)
    for byte in UInt8(0x80)...0xBF {
      #expect(scan([byte] + Array("\"".utf8) + tail, after: before).position <= 0)
    }
  }

  /// Covers all first and second bytes of a UTF-8 sequence, at positions around a block boundary.
  @Test func sequencesAreValidatedAcrossABlockBoundary() {
    for first in UInt8(0x80)...0xFF {
      for second in UInt8.min...UInt8.max where second != 0x22 && second != 0x5C {
        // The later bytes matter only if the second one is a continuation byte.
        let rests: [[UInt8]] =
          second & 0xC0 == 0x80
          ? [[], [0x80], [0x80, 0xBF], [0xBF, 0x80, 0x80], [0x80, 0xC0]] : [[]]
        for (number, rest) in rests.enumerated() {
          // Trying every sequence at every position would take too long, so each gets one position.
          let position = 59 + (Int(first) + Int(second) + number) % 7
          let characters = [first, second] + rest
          let text = [UInt8](repeating: 0x61, count: position) + characters
          let end = [0x22] + [UInt8](repeating: 0x20, count: 130)
          let isValid = (try? NaiveJSON.read([0x22] + characters + [0x22])) != nil
          let scan = scan(text + end)
          #expect((scan.position == text.count) == isValid, "\(characters) at \(position)")
          #expect(isValid || scan.position <= position + 1 + rest.count)
        }
      }
    }
  }

  @Test func fewerThan64BytesAreLeftToTheScalarPath() {
    let scan = scan([UInt8](repeating: 0x61, count: 63))
    #expect(scan.position == 0)
    #expect(!scan.hasEscapes)
  }
}
