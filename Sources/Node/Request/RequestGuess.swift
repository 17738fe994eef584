import FastJSON
import LinePipeline

/// Reads the exact form in which Maelstrom writes its requests, several times faster than the general
/// decoder; for any other form it says so, and `RequestDecoder` reads the line from its start.
///
///     {"id":5,"src":"c2","dest":"n0","body":{"key":"5","msg":1,"type":"send","msg_id":2}}⏎
///     {"id":6,"src":"c3","dest":"n0","body":{"offsets":{"5":0},"type":"poll","msg_id":7}}⏎
///
/// That form, fields in this order and nothing between them, is what its JSON library makes of its
/// requests; nothing promises it, and nothing here depends on it for being right. The guess is no
/// looser than the general decoder: every byte is either compared with what it must be or read by the
/// same scanner, so a line that passes is a valid message with just these fields. It is narrower: names
/// and keys with escapes, beyond ASCII or of a hundred bytes, signs, and numbers of more than fifteen
/// digits fail it.
///
/// The guess also finds the end of the line, which then need not be searched for; and it remembers
/// from line to line what the node is called and how long the numbers are, so as not to wait for
/// them.
///
/// It reads the text through windows of constant size. Once a position has a known bound (`isBefore`), the
/// compiler can leave out most bounds checks.
struct RequestGuess {
  private var idLength = ExpectedLength()
  private var destinationLength = ExpectedLength()
  private var payloadLength = ExpectedLength()
  private var messageIDLength = ExpectedLength()
  private var payloads = PayloadReader()

  /// Reads the request that begins at `start` and its line feed.
  ///
  /// - Returns: the position after the line feed, or nil if the line has another form, or no window
  ///   follows; entries may then have been added to the batch that belong to no request.
  @inline(__always)
  mutating func decode(
    _ text: RawSpan, from start: Int, lineByteCountMax: Int, into batch: inout RequestBatch
  ) -> Int? {
    // Where in the text the window begins.
    var base = start
    guard let window = text.window(at: base) else { return nil }
    var guess = JSONGuess(window)
    guard
      guess.advance(over: "{\"id\":"), guess.plainDigits(&idLength) != nil, guess.isBefore(32),
      guess.advance(over: ",\"src\":\""),
      let source = guess.plainString(before: "\",\"dest\":\""), source.count > 0,
      guess.isBefore(96),
      let destination = guess.plainString(&destinationLength, before: "\",\"body\":{\""),
      guess.isBefore(160)
    else { return nil }

    let operation: Request.Operation
    if guess.advance(over: "key\":\"") {
      guard
        let (key, word) = guess.plainStringAndWord(before: "\",\"msg\":"), guess.isBefore(192)
      else { return nil }
      let payloadStart = start &+ guess.position
      let payload: JSONSlice
      // Digits that something else follows begin a number with a fraction or an exponent.
      if let digits = guess.plainDigits(&payloadLength), guess.isBefore(208),
        guess.advance(over: Self.sendEnding)
      {
        payload = digits.moved(by: start)
      } else {
        guard let value = payloads.value(in: text, from: payloadStart),
          let window = text.window(at: value.end)
        else { return nil }
        payload = value
        base = value.end
        guess = JSONGuess(window)
        guard guess.advance(over: Self.sendEnding) else { return nil }
      }
      operation = .send(
        key: Key(word: word, slice: key.moved(by: start), isDecoded: false),
        payload: PackedSlice(payload))
    } else {
      guard
        let listed = Self.listOperation(text, from: start &+ guess.position, into: &batch),
        let window = text.window(at: listed.end)
      else { return nil }
      operation = listed.operation
      base = listed.end
      guess = JSONGuess(window)
    }

    guard let messageID = guess.plainDigits(&messageIDLength), guess.advance(over: "}}\n") else {
      return nil
    }
    let end = base &+ guess.position
    guard end &- start <= lineByteCountMax else { return nil }
    batch.requests.append(
      Request(
        source: source.moved(by: start), destination: destination.moved(by: start),
        messageID: messageID.moved(by: base), operation: operation))
    return end
  }

  @inline(__always)
  private static var sendEnding: StaticString { ",\"type\":\"send\",\"msg_id\":" }

  /// Reads a poll, a commit or a list from its keys on, up to the number of the message.
  @inline(never)
  private static func listOperation(
    _ text: RawSpan, from start: Int, into batch: inout RequestBatch
  ) -> (operation: Request.Operation, end: Int)? {
    var base = start
    guard let window = text.window(at: base) else { return nil }
    var guess = JSONGuess(window)
    let first = batch.entries.count
    var filter = KeyFilter()
    if guess.advance(over: "offsets\":{") {
      if !guess.advance(over: "}") {
        guard guess.advance(over: "\"") else { return nil }
        repeat {
          if !guess.isBefore(128) {
            base &+= guess.position
            guard let window = text.window(at: base) else { return nil }
            guess = JSONGuess(window)
          }
          guard let member = guess.plainMember() else { return nil }
          let entry = KeyAndOffset(
            member.name.moved(by: base), member.word, offset: member.value)
          filter.add(entry.key)
          batch.entries.append(entry)
        } while guess.advance(over: ",\"")
        guard guess.advance(over: "}") else { return nil }
      }
      if filter.mayHoldRepeats { batch.keepLastOfEachKey(from: first, in: text) }
      let range = EntryRange(first..<batch.entries.count)
      if guess.advance(over: ",\"type\":\"poll\",\"msg_id\":") {
        return (.poll(range), base &+ guess.position)
      }
      if guess.advance(over: ",\"type\":\"commit_offsets\",\"msg_id\":") {
        return (.commitOffsets(range), base &+ guess.position)
      }
      return nil
    }
    guard guess.advance(over: "keys\":["),
      let (entries, end) = PlainLists.keys(text, from: start &+ guess.position, into: &batch)
    else { return nil }
    var ending = JSONGuess(text, from: end)
    guard ending.advance(over: ",\"type\":\"list_committed_offsets\",\"msg_id\":") else {
      return nil
    }
    return (.listCommittedOffsets(entries), ending.position)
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

extension JSONGuess {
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
