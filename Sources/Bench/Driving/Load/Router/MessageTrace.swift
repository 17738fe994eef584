import MKPlatform

/// Logs sent and received messages to standard error, for `--log-net-send` and `--log-net-recv`.
package struct MessageTrace: Equatable, Sendable {
  package var showsSent = false
  package var showsReceived = false

  func sent(_ line: RawSpan) { if showsSent { Self.show("send", line) } }
  func received(_ line: RawSpan) { if showsReceived { Self.show("recv", line) } }

  /// Logs a message that is delivered as soon as it is sent.
  func passed(_ line: RawSpan) {
    sent(line)
    received(line)
  }

  private static func show(_ event: String, _ line: RawSpan) {
    let end = line.byteCount - 1
    let hasNewline = end >= 0 && line.byte(at: end) == UInt8(ascii: "\n")
    let text = PrintableText.of(hasNewline ? line.extracting(first: end) : line)
    ErrorStream.forward("\(event) \(text)\n")
  }
}
