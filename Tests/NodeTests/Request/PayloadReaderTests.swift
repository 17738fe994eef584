import FastJSON
import TestSupport
import Testing

@testable import Node

/// A payload is any value that lies in one line, whether values like it are known or not.
@Suite struct PayloadReaderTests {
  /// What two readers find at the start of a text: one that knows nothing, and one that has read values of
  /// the same shapes.
  private func value(_ text: String) -> String? {
    let bytes = Array(text.utf8)
    func read(_ reader: inout PayloadReader) -> String? {
      var guess = JSONGuess(bytes.span.bytes)
      guard let slice = reader.value(&guess) else { return nil }
      #expect(guess.position == slice.end)
      return String(decoding: bytes[slice.start..<slice.end], as: UTF8.self)
    }
    var fresh = PayloadReader()
    var knowing = PayloadReader()
    for line in ["[1,\"a\"]\n", "{\"a\":[2.5]}\n", "[]\n"] {
      let line = Array(line.utf8)
      var guess = JSONGuess(line.span.bytes)
      #expect(knowing.value(&guess) != nil)
    }
    let first = read(&fresh)
    #expect(read(&knowing) == first)
    return first
  }

  @Test(arguments: [
    "0", "17", "-1", "1.5", "1e3", "123456789012345678901", "\"\"", "\"a\\n\"", "true", "null",
    "[]", "[7,\"b\"]",
    "{\"a\":[-3e1]}", "{\"a\":{\"b\":\"é\"}}",
  ])
  func aPayloadEndsWhereItsValueDoes(_ payload: String) {
    for after in [",\"type\":\"send\"}}\n", "}}\n[8]\n", " }\n"] {
      #expect(value(payload + after) == payload)
    }
  }

  /// Whitespace may hold line feeds, a line may not.
  @Test(arguments: ["[7,\n\"b\"]\n", "[\n]\n", "{\"a\":\n[1]}\n", "[7,\"b\n\"]\n", "\"a\nb\"\n"])
  func aPayloadDoesNotReachIntoTheNextLine(_ text: String) {
    #expect(value(text) == nil)
  }

  @Test(arguments: ["[01]\n", "[1,]\n", "{\"a\":[1}]\n", "", "\n", "-\n", "[1", "\"\\q\"\n"])
  func whatIsNoValueIsNoPayload(_ text: String) {
    #expect(value(text) == nil)
  }

  /// The message and its body are around a payload.
  @Test func aPayloadMayBeAsDeepAsALineAllows() {
    for depth in 1021...1023 {
      let text = nestedArrays(depth) + "\n"
      #expect((value(text) != nil) == (depth <= JSONScanner.maximumDepth - 2))
    }
  }
}
