import FastJSON
import LogStore
import LinePipeline
import Platform

// The replies to polls and lists.

extension KafkaNode {
  /// Emits the members of `msgs`: `"k1":[[0,1],[1,2]],"k2":[[7,5]]`.
  @inline(__always)
  func emitRecords(
    _ entries: EntryRange, of batch: borrowing RequestBatch, _ text: RawSpan,
    _ table: borrowing LogTable, into replies: inout JSONEmitter, lending lent: inout LentBytes
  ) {
    var bytesLeft = pollByteCountMax
    // Before the first member none, before all others one.
    var commaCount = 0
    var index = entries.indices.lowerBound
    while index < entries.indices.upperBound, bytesLeft > 0 {
      defer { index &+= 1 }
      let entry = batch.entries[index]
      let start = Offset(max(entry.offset, Offset.first.rawValue))
      // Most keys of most polls have nothing new.
      guard
        let log = table.logIndex(of: entry.key, of: batch, text),
        start < table.endOffset(of: log)
      else { continue }
      let byteLimit = min(bytesLeft, Self.copiedByteCountMax)
      if let range = table.onlyRange(of: log, from: start, byteLimit: byteLimit) {
        replies.run(atMost: entry.name.count &+ range.byteCount &+ 4) { run in
          run.openMember(entry.name, of: text, commaCount: commaCount)
          run.copy(range)
          run.literal(UInt8(ascii: "]"))
        }
        bytesLeft &-= range.byteCount
      } else {
        let totals = emitRangesOfRecords(
          named: entry.name, of: log, from: start, byteLimit: bytesLeft, commaCount: commaCount,
          text, table, into: &replies, lending: &lent)
        guard totals.recordCount > 0 else { continue }
        bytesLeft &-= totals.byteCount
      }
      commaCount = 1
    }
  }

  /// Longer ranges of records are lent instead of copied, if they will not move.
  private static let copiedByteCountMax = 1024

  /// Emits the member of a key whose records are many, do not all fit, or lie in several segments.
  ///
  /// Emits nothing if no record fits. The first record of a reply always fits, or a reader would be stuck.
  /// This is not inlined: the loop of the usual poll is 1.5 % shorter without it.
  @inline(never)
  private func emitRangesOfRecords(
    named name: JSONSlice, of log: LogIndex, from start: Offset, byteLimit: Int, commaCount: Int,
    _ text: RawSpan, _ table: borrowing LogTable, into replies: inout JSONEmitter,
    lending lent: inout LentBytes
  ) -> PollTotals {
    var isOpen = false
    let totals = table.forEachRange(
      of: log, from: start, byteLimit: byteLimit, atLeast: 1 &- commaCount
    ) { range in
      if !isOpen {
        replies.run(atMost: name.count &+ 3) { run in
          run.openMember(name, of: text, commaCount: commaCount)
        }
        isOpen = true
      }
      if range.byteCount > Self.copiedByteCountMax, table.isSettled(range, of: log) {
        // SAFETY: the bytes are settled, and the service, which has the table, outlives its outbox.
        unsafe lent.append(SettledBytes(range), at: replies.count)
      } else {
        replies.literal(range)
      }
    }
    if isOpen { replies.literal(UInt8(ascii: "]")) }
    return totals
  }

  /// Emits the members of `offsets`: `"k1":12,"k2":3`.
  static func emitCommittedOffsets(
    _ entries: EntryRange, of batch: borrowing RequestBatch, _ text: RawSpan,
    _ table: borrowing LogTable, into replies: inout JSONEmitter
  ) {
    var isFirst = true
    for index in entries.indices {
      let entry = batch.entries[index]
      guard
        let log = table.logIndex(of: entry.key, of: batch, text),
        let offset = table.committedOffset(of: log)
      else { continue }
      replies.run(atMost: entry.name.count &+ 22) { run in
        if !isFirst { run.literal(UInt8(ascii: ",")) }
        run.copy(entry.name, of: text)
        run.literal(UInt8(ascii: ":"))
        run.digits(offset.rawValue)
      }
      isFirst = false
    }
  }
}

extension EmitterRun {
  /// Writes what the answer to a send consists of: `send_ok` and the offset.
  @inline(__always)
  mutating func sendOk(_ appended: Appended) {
    literal("\",\"body\":{\"type\":\"send_ok\",\"offset\":")
    if let digits = appended.digits {
      word(digits.word, count: digits.count)
    } else {
      self.digits(appended.offset.rawValue)
    }
  }

  /// Writes what stands before the records of a key: `,"k1":[`.
  ///
  /// The comma is written without a branch: a processor cannot predict which key is the first with records.
  @inline(__always)
  fileprivate mutating func openMember(_ name: JSONSlice, of text: RawSpan, commaCount: Int) {
    word(UInt64(UInt8(ascii: ",")), count: commaCount)
    copy(name, of: text)
    literal(":[")
  }
}

extension Refusal {
  /// Emits an error reply (Maelstrom, `doc/protocol.md`, § Errors).
  @inline(never)
  func emitReply(
    to request: Request, of text: RawSpan, from opening: RawSpan, into replies: inout JSONEmitter
  ) {
    replies.beginReply(
      to: request, of: text, from: opening, "\",\"body\":{\"type\":\"error\",\"code\":")
    replies.digits(code)
    replies.literal(",\"text\":")
    emitText(into: &replies, of: text)
    replies.endReply(to: request, of: text)
  }
}
