import FastJSON
import MKPlatform

extension JSONEmitter {
  /// Ends a message with a line feed, after removing the line breaks that its raw values contain.
  ///
  /// Maelstrom ends a line at a line feed or a carriage return. In valid JSON, these bytes occur only as
  /// whitespace (RFC 8259 §2 and §7), so removing them changes no value.
  @inline(__always)
  mutating func endLine(startedAt start: Int) {
    if bytes.extracting(start..<count).containsControlCharacter { removeLineBreaks(from: start) }
    literal("\n")
  }

  @inline(never)
  private mutating func removeLineBreaks(from start: Int) {
    var line: [UInt8] = bytes.extracting(start..<count).copy
    line.removeAll { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") }
    truncate(to: start)
    literal(line.bytes)
  }
}
