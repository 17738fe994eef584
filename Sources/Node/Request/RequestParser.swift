import FastJSON
import MKLinePipeline

/// Parses lines into requests. Each line goes to the first of these parsers that accepts it:
///
/// 1. `CanonicalRequestParser`, for the exact form that Maelstrom writes.
/// 2. `UnorderedRequestParser`, for plain fields in any order.
/// 3. `GeneralRequestParser`, which uses `JSONScanner`, accepts any JSON, and explains what is wrong.
///
/// The messages of other nodes have a fast path of their own, which is tried before the last.
struct RequestParser: LineParser, ~Copyable {
  private let lineByteCountMax: Int
  private var canonical: CanonicalRequestParser = CanonicalRequestParser()

  init(lineByteCountMax: Int) {
    self.lineByteCountMax = lineByteCountMax
  }

  @inline(never)
  mutating func parse(
    _ lines: RawSpan, from start: Int, to end: Int, atMost messageCountMax: Int,
    into batch: inout RequestBatch, drop: (LineProblem, RawSpan) -> Void
  ) -> Int {
    var position: Int = start
    repeat {
      if let end = canonical.parse(
        lines, from: position, lineByteCountMax: lineByteCountMax, into: &batch)
      {
        position = end
      } else {
        guard let end: Int = parseOtherForm(lines, from: position, into: &batch, drop) else {
          break
        }
        position = end
      }
    } while batch.requests.count < messageCountMax && position < end
    batch.byteCount &+= position &- start
    return position
  }

  /// Parses one line that is not in Maelstrom's form, or drops it.
  ///
  /// - Returns: the position of the next line; nil if the line must wait for an empty batch,
  ///   because its keys do not fit beside those of earlier requests.
  @inline(never)
  private func parseOtherForm(
    _ lines: RawSpan, from start: Int, into batch: inout RequestBatch,
    _ drop: (LineProblem, RawSpan) -> Void
  ) -> Int? {
    // A fast path that has failed may have left entries that belong to no request.
    let entryCount: Int = batch.count == 0 ? 0 : batch.entries.count
    batch.entries.truncate(to: entryCount)
    if let end = UnorderedRequestParser.parse(
      lines, from: start, lineByteCountMax: lineByteCountMax, into: &batch)
    {
      return end
    }
    batch.entries.truncate(to: entryCount)
    // This fast path decodes a message before its sender is checked, so its size is bounded too.
    let messageByteCountMax: Int = min(
      lineByteCountMax, MemoryBudget.decodedMessageByteCountMax(keyCountMax: batch.keyCountMax))
    if let end = ReplicateMessageParser.parse(
      lines, from: start, lineByteCountMax: messageByteCountMax, into: &batch)
    {
      return end
    }
    // The framer ends each complete line with a line feed.
    guard let end = LineFeed.firstPosition(in: lines, from: start) else { return lines.byteCount }
    let line: RawSpan = lines.extracting(start..<end)
    guard line.byteCount <= lineByteCountMax else {
      // No byte beyond the limit counts, so the reply does not depend on how the line arrived.
      var sender: InvalidLineSender = InvalidLineSender(
        lines.extracting(0..<start + lineByteCountMax), from: start)
      if let request: Request = sender.request(exceeding: lineByteCountMax) {
        batch.requests.append(request)
      } else {
        drop(.tooLong(limit: lineByteCountMax), line)
      }
      return end + 1
    }
    do {
      try GeneralRequestParser.parse(lines.extracting(0..<end), from: start, into: &batch)
    } catch {
      drop(error, line)
      return end + 1
    }
    guard entryCount > 0, case .refuse(.tooManyKeys) = batch.requests[batch.count - 1].operation
    else { return end + 1 }
    batch.requests.truncate(to: batch.count - 1)
    return nil
  }
}
