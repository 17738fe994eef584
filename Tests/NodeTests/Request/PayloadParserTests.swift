import FastJSON
import TestSupport
import Testing

@testable import MKNode

/// A payload is any JSON value that ends within its line.
@Suite struct PayloadParserTests {
  /// The payload at the start of a text.
  private func value(_ text: String) -> String? {
    let bytes = Array(text.utf8)
    var matcher = JSONMatcher(bytes.span.bytes)
    guard let slice = PayloadParser.parse(&matcher) else { return nil }
    #expect(matcher.position == slice.end)
    return String(decoding: bytes[slice.start..<slice.end], as: UTF8.self)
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

  /// JSON allows line feeds as whitespace, but a line feed ends a message.
  @Test(arguments: ["[7,\n\"b\"]\n", "[\n]\n", "{\"a\":\n[1]}\n", "[7,\"b\n\"]\n", "\"a\nb\"\n"])
  func aPayloadDoesNotReachIntoTheNextLine(_ text: String) {
    #expect(value(text) == nil)
  }

  @Test(arguments: ["[01]\n", "[1,]\n", "{\"a\":[1}]\n", "", "\n", "-\n", "[1", "\"\\q\"\n"])
  func invalidJSONIsRejected(_ text: String) {
    #expect(value(text) == nil)
  }

  /// The message and its body take two levels of nesting.
  @Test func aPayloadMayBeAsDeepAsALineAllows() {
    for depth in 1021...1023 {
      let text = nestedArrays(depth) + "\n"
      #expect((value(text) != nil) == (depth <= JSONScanner.maximumDepth - 2))
    }
  }
}
