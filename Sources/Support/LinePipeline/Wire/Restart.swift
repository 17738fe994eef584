import FastJSON
import MKPlatform

// Maelstrom numbers all messages of a test in their top-level `id`. The first start takes two messages for each
// node, so an `init` with a higher number shows a restart.
//
// After the `init_ok` of a restart, Maelstrom delivers up to ten messages that were sent while the node was down,
// mixed with new ones. They keep their numbers, which are below that of `init`. Their clients may have timed out,
// and Maelstrom stops reading a node that replies to such a client.

/// A restart of a node, as its `init` shows it.
package struct Restart: Sendable {
  /// The `id` of `init`, which exceeds that of every earlier start.
  package let initID: Int64
  private let nodeNames: [[UInt8]]

  /// Returns nil unless the `init` in the line around `position` shows a restart.
  package init?(initAround position: Int, in lines: RawSpan, nodeNames: [[UInt8]]) {
    guard let id: Int64 = Self.id(ofLineAround: position, in: lines), id >= 2 * nodeNames.count
    else { return nil }
    initID = id
    self.nodeNames = nodeNames
  }

  /// Returns whether a client has sent a message before the restart.
  ///
  /// As in Maelstrom, the name of a client begins with `c`.
  ///
  /// - Parameter source: the contents of the message's `src` in `lines`.
  package func isOldRequest(from source: JSONSlice, in lines: RawSpan) -> Bool {
    guard lines.byte(at: source.start) == UInt8(ascii: "c"),
      let id: Int64 = Self.id(ofLineAround: source.start, in: lines), id < initID
    else { return false }
    return !nodeNames.contains(lines.extracting(source).copy)
  }

  /// Returns the first top-level `id` of a line, if that is an integer.
  ///
  /// Maelstrom begins each line with `id` and `src`, so the cost does not depend on the length of the body.
  private static func id(ofLineAround position: Int, in lines: RawSpan) -> Int64? {
    let start: Int = LineFeed.lineStart(before: position, in: lines)
    var matcher = JSONMatcher(lines, from: start)
    if matcher.advance(over: "{\"id\":"), let id: Int64 = matcher.plainInteger(),
      matcher.isNext(",")
    {
      return id
    }
    let end: Int = LineFeed.firstPosition(in: lines, from: position) ?? lines.byteCount
    return try? scanID(of: lines.extracting(start..<end))
  }

  /// The slow path, for any order of the members and any whitespace.
  @inline(never)
  private static func scanID(of line: RawSpan) throws(JSONError) -> Int64? {
    var scanner = JSONScanner(line)
    try scanner.beginObject()
    while let name: JSONString = try scanner.nextName() {
      if scanner.matches(name, "id") { return try scanner.integer() }
      try scanner.skipValue()
    }
    return nil
  }
}
