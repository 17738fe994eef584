import FastJSON
import TestSupport
import Testing

/// The four whitespace bytes of RFC 8259 §2 are allowed around every value and structural
/// character.
@Suite struct JSONScannerWhitespaceTests {
  let memory = GuardedMemory()

  @Test func exactlyFourBytesAreWhitespace() {
    for byte in UInt8.min...UInt8.max {
      let isWhitespace = [0x20, 0x09, 0x0A, 0x0D].contains(byte)
      for count in [1, 2, 7, 8, 9, 20] {
        let text = [UInt8](repeating: byte, count: count) + Array("{}".utf8)
        let kind = reading(text) { scanner throws(JSONError) in try scanner.peek() }
        #expect((kind == .success(.object)) == (isWhitespace || byte == 0x7B), "\(byte)")
      }
    }
  }

  @Test func aRunEndsAtTheFirstOtherByteWhateverItsLength() {
    var generator = SeededGenerator()
    let bytes: [UInt8] = [0x20, 0x20, 0x20, 0x09, 0x0A, 0x0D]
    for count in 0...140 {
      let space = (0..<count).map { _ in generator.pick(bytes) }
      memory.expectAgreement(on: space + [0x31] + space)
    }
  }

  /// Whitespace is scanned 16 bytes at a time.
  ///
  /// Any other byte must end the run, in any lane and also near the end of the input.
  @Test func anotherByteWithinARunEndsIt() {
    for byte: UInt8 in [0x00, 0x08, 0x0B, 0x1F, 0x21, 0x7F, 0x80, 0x89, 0xA0, 0xFF] {
      for count in [1, 15, 16, 17, 31, 32, 33, 70] {
        for position in 0..<count {
          var text = [UInt8](repeating: 0x20, count: count)
          text[position] = byte
          memory.expectAgreement(on: [0x5B] + text + [0x5D])
        }
      }
    }
  }

  /// The scanner predicts a token's indentation from earlier tokens, and that prediction may be
  /// wrong.
  @Test func tokensAreFoundHoweverTheyAreIndented() {
    var generator = SeededGenerator()
    func space(_ countMax: Int) -> [UInt8] {
      let bytes: [UInt8] = generator.pick([[0x20], [0x0A, 0x20], [0x20, 0x09, 0x0A, 0x0D]])
      return (0..<Int.random(in: 0...countMax, using: &generator)).map { _ in generator.pick(bytes)
      }
    }
    for _ in 0..<Effort.rounds(500) {
      let countMax = generator.pick([0, 1, 12, 40])
      let common = space(countMax)
      var text: [UInt8] = []
      for count in 0..<Int.random(in: 0...6, using: &generator) {
        text += text.isEmpty ? [] : [0x2C]
        text += Bool.random(using: &generator) ? common : space(countMax)
        text += Array("\"\(String(repeating: "n", count: count * 5))\"".utf8)
        text += space(1) + [0x3A] + space(2) + Array("[1".utf8) + space(countMax)
        text += [0x2C] + space(countMax) + Array("2]".utf8) + space(countMax)
      }
      memory.expectAgreement(on: [0x7B] + text + common + [0x7D])
    }
  }

  /// Long whitespace before a bracket must not make a later prediction read past the end of the
  /// input.
  @Test func aPredictionNeverReadsPastTheEnd() {
    for count in 0...70 {
      let space = String(repeating: " ", count: count)
      for text in [
        #"{"a":[1\#(space)], "c":2}"#, #"{"a":{"b":1\#(space)}, "c":2}"#, #"[[1\#(space)], 2]"#,
      ] {
        memory.expectAgreement(on: Array(text.utf8))
      }
    }
  }
}
