import FastJSON
import MKLinePipeline

/// The fast path for the exact form in which Maelstrom writes its requests.
///
///     {"id":5,"src":"c2","dest":"n0","body":{"key":"5","msg":1,"type":"send","msg_id":2}}⏎
///     {"id":6,"src":"c3","dest":"n0","body":{"offsets":{"5":0},"type":"poll","msg_id":7}}⏎
///
/// Maelstrom does not promise this field order, and correctness does not depend on it. Every byte is either
/// compared with a literal or validated as part of a string or a number, so an accepted line is a valid
/// message with exactly these fields. Escapes, non-ASCII or very long names, signs, and numbers of more than
/// fifteen digits are left to the other parsers.
///
/// Three things make it fast:
///
/// - It matches the line feed as part of the last literal, so the end of the line is never searched for.
/// - It expects the IDs and the node's name to be as long as in the previous line (`ExpectedLength`).
/// - It reads through windows of constant size. Once a position has a known bound (`isBefore`), the compiler
///   removes most bounds checks.
struct CanonicalRequestParser {
  /// The positions in the first window before which the fields must end, with the literals that follow them.
  ///
  /// They are counted back from the end of the window, which has 256 bytes: each bound leaves room for the next
  /// field. A request that exceeds one takes a slower path, so they affect only speed.
  private enum Bound {
    /// 208: `sendEnding` has 24 bytes, and three words cover the digits of `msg_id` and the end of the line.
    @inline(__always)
    static var afterPayload: UInt { UInt(LineFeed.slackByteCount) - 48 }
    /// 192: an integer payload has at most fifteen digits, in two words.
    @inline(__always)
    static var afterKey: UInt { afterPayload - 16 }
    /// 160: the literals around a key have 14 bytes, which leaves 18 for the key.
    @inline(__always)
    static var afterDestination: UInt { afterKey - 32 }
    /// 96: the literal after `dest` has 11 bytes, which leaves 53 for the name.
    @inline(__always)
    static var afterSource: UInt { afterDestination - 64 }
    /// 32: the literals around `src` have 18 bytes, which leaves 46 for the name.
    @inline(__always)
    static var afterID: UInt { afterSource - 64 }
  }

  private var idLength = ExpectedLength()
  private var destinationLength = ExpectedLength()
  private var messageIDLength = ExpectedLength()

  /// Reads the request that begins at `start` and its line feed.
  ///
  /// - Returns: the position after the line feed, or nil if the line has another form, or no window
  ///   follows; entries may then have been added to the batch that belong to no request.
  @inline(__always)
  mutating func parse(
    _ text: RawSpan, from start: Int, lineByteCountMax: Int, into batch: inout RequestBatch
  ) -> Int? {
    // Where in the text the window begins.
    var base = start
    guard let window = text.window(at: base) else { return nil }
    var matcher = JSONMatcher(window)
    guard
      matcher.advance(over: "{\"id\":"), matcher.plainDigits(&idLength) != nil,
      matcher.isBefore(Bound.afterID),
      matcher.advance(over: ",\"src\":\""),
      let source = matcher.plainString(before: "\",\"dest\":\""), source.count > 0,
      matcher.isBefore(Bound.afterSource),
      let destination = matcher.plainString(&destinationLength, before: "\",\"body\":{\""),
      matcher.isBefore(Bound.afterDestination)
    else { return nil }

    let operation: Request.Operation
    if matcher.advance(over: "key\":\"") {
      guard
        let (key, word) = matcher.plainStringAndWord(before: "\",\"msg\":"),
        matcher.isBefore(Bound.afterKey)
      else { return nil }
      let payloadStart = start &+ matcher.position
      let payload: JSONSlice
      // The length of a payload is not predicted: Maelstrom's alternate between one digit and two.
      if matcher.plainInteger() != nil, case let payloadEnd = start &+ matcher.position,
        matcher.isBefore(Bound.afterPayload),
        matcher.advance(over: Self.sendEnding)
      {
        payload = JSONSlice(start: payloadStart, end: payloadEnd)
      } else {
        guard let value = PayloadParser.parse(text, from: payloadStart),
          let window = text.window(at: value.end)
        else { return nil }
        payload = value
        base = value.end
        matcher = JSONMatcher(window)
        guard matcher.advance(over: Self.sendEnding) else { return nil }
      }
      operation = .send(
        key: Key(word: word, slice: key.moved(by: start), isDecoded: false),
        payload: PackedSlice(payload))
    } else {
      guard
        let listed = Self.parseKeyedOperation(text, from: start &+ matcher.position, into: &batch),
        let window = text.window(at: listed.end)
      else { return nil }
      operation = listed.operation
      base = listed.end
      matcher = JSONMatcher(window)
    }

    guard let messageID = matcher.plainDigits(&messageIDLength), matcher.advance(over: "}}\n")
    else {
      return nil
    }
    let end = base &+ matcher.position
    guard end &- start <= lineByteCountMax else { return nil }
    batch.requests.append(
      Request(
        source: source.moved(by: start), destination: destination.moved(by: start),
        messageID: messageID.moved(by: base), operation: operation))
    return end
  }

  @inline(__always)
  private static var sendEnding: StaticString { ",\"type\":\"send\",\"msg_id\":" }

  /// Parses a poll, a commit or a list, from the name of its first field up to the digits of `msg_id`.
  @inline(__always)
  private static func parseKeyedOperation(
    _ text: RawSpan, from start: Int, into batch: inout RequestBatch
  ) -> (operation: Request.Operation, end: Int)? {
    var matcher: JSONMatcher = JSONMatcher(text, from: start)
    if matcher.advance(over: "offsets\":{") {
      guard let (entries, end) = PlainLists.offsets(text, from: matcher.position, into: &batch)
      else { return nil }
      matcher.move(to: end)
      if matcher.advance(over: ",\"type\":\"poll\",\"msg_id\":") {
        return (.poll(entries), matcher.position)
      }
      guard matcher.advance(over: ",\"type\":\"commit_offsets\",\"msg_id\":") else { return nil }
      return (.commitOffsets(entries), matcher.position)
    }
    guard matcher.advance(over: "keys\":["),
      let (entries, end) = PlainLists.keys(text, from: matcher.position, into: &batch)
    else { return nil }
    matcher.move(to: end)
    guard matcher.advance(over: ",\"type\":\"list_committed_offsets\",\"msg_id\":") else {
      return nil
    }
    return (.listCommittedOffsets(entries), matcher.position)
  }
}

extension RawSpan {
  /// A fixed number of bytes from `position` on; the pipeline leaves that many after each line.
  @inline(__always)
  @_lifetime(copy self)
  fileprivate func window(at position: Int) -> RawSpan? {
    guard position >= 0, position <= byteCount &- LineFeed.slackByteCount else { return nil }
    // SAFETY: the guard. A range that is checked once more has a size that the compiler does not know.
    return unsafe extracting(
      unchecked: Range(uncheckedBounds: (position, position &+ LineFeed.slackByteCount)))
  }
}

extension JSONMatcher {
  /// Whether the position is in `0..<limit`, in one comparison.
  @inline(__always)
  fileprivate func isBefore(_ limit: UInt) -> Bool { UInt(bitPattern: position) < limit }
}

extension JSONSlice {
  /// Converts a slice of a window at `distance` into a slice of the text.
  @inline(__always)
  fileprivate func moved(by distance: Int) -> JSONSlice {
    JSONSlice(start: start &+ distance, end: end &+ distance)
  }
}
