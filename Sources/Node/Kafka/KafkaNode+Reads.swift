import FastJSON
import LogStore
import MKLinePipeline
import MKPlatform

// Polls and lists, which run under the shared lock. Errors and a repeated `init` need no lock, and are
// answered here too, so that they do not interrupt a run.
//
// Functions that are not inlined are static: the compiler would retain the logs around a call that borrows
// the node.

extension KafkaNode {
  /// Longer ranges of records are borrowed instead of copied, if they are pinned.
  private static var copiedByteCountMax: Int { 1024 }

  /// Executes requests and advances `index`, up to `end` or the first write, or until the outbox is full.
  @inline(__always)
  mutating func executeReads(
    from index: inout Int, to end: Int, _ context: RequestContext, in table: borrowing LogTable,
    into outbox: inout Outbox
  ) {
    let text: RawSpan = context.text
    repeat {
      let request: Request = context.request(at: index)
      switch request.operation {
      case .send, .commitOffsets: return
      case .poll(let entries):
        counts.polls &+= 1
        outbox.lines.beginPollOk(to: request, of: text, from: opening)
        Self.poll(entries, context, byteLimit: pollByteCountMax, in: table, into: &outbox)
        outbox.lines.endObjectAndReply(to: request, of: text)
      case .listCommittedOffsets(let entries):
        counts.lists &+= 1
        outbox.lines.beginListOk(to: request, of: text, from: opening)
        Self.listCommittedOffsets(entries, context, in: table, into: &outbox.lines)
        outbox.lines.endObjectAndReply(to: request, of: text)
      case .initialize:
        counts.inits &+= 1
        outbox.lines.emitInitOk(to: request, of: text, from: opening)
      case .refuse(let refusal):
        counts.errors &+= 1
        outbox.lines.emitError(refusal, to: request, of: text, from: opening)
      case .replicate(_, let type):
        // Only a node without peers gets here.
        counts.errors &+= 1
        outbox.lines.emitError(.unknownType(type.slice), to: request, of: text, from: opening)
      }
      index &+= 1
    } while index < end && !outbox.isFull
  }

  /// Finds the records of each key and emits them as the members of `msgs`: `"k1":[[0,1],[1,2]],"k2":[[7,5]]`.
  @inline(never)
  private static func poll(
    _ range: EntryRange, _ context: RequestContext, byteLimit: Int, in table: borrowing LogTable,
    into outbox: inout Outbox
  ) {
    let text: RawSpan = context.text
    var bytesLeft: Int = byteLimit
    let entries: Span<KeyAndOffset> = context.entries(range)
    var isFirst: Bool = true
    for index in entries.indices {
      // Most keys of most polls have no new records.
      guard let log = table.logIndex(of: entries[index].key, context),
        Offset(entries[index].offset) < table.endOffset(of: log)
      else { continue }
      let entry: KeyAndOffset = entries[index]
      let start: Offset = Offset(max(entry.offset, Offset.first.rawValue))
      let copyLimit: Int = min(bytesLeft, copiedByteCountMax)
      if let records = table.onlyRange(of: log, from: start, byteLimit: copyLimit) {
        outbox.lines.emitRecords(records, named: entry.name, of: text, isFirst: isFirst)
        bytesLeft &-= records.byteCount
      } else {
        let totals: PollTotals = pollRanges(
          of: log, named: entry.name, of: text, from: start, byteLimit: bytesLeft,
          isFirst: isFirst, in: table, into: &outbox)
        guard totals.recordCount > 0 else { continue }
        bytesLeft &-= totals.byteCount
      }
      guard bytesLeft > 0 else { return }
      isFirst = false
    }
  }

  /// Emits the member of a key whose records are long, exceed the limit, or lie in several segments.
  ///
  /// It emits nothing if no record fits. The first record of a reply always fits, or a reader would be stuck.
  @inline(never)
  private static func pollRanges(
    of log: LogIndex, named name: JSONSlice, of text: RawSpan, from start: Offset, byteLimit: Int,
    isFirst: Bool, in table: borrowing LogTable, into outbox: inout Outbox
  ) -> PollTotals {
    var isOpen: Bool = false
    let totals: PollTotals = table.forEachRange(
      of: log, from: start, byteLimit: byteLimit, atLeast: isFirst ? 1 : 0
    ) { records in
      if !isOpen { outbox.lines.beginRecords(named: name, of: text, isFirst: isFirst) }
      isOpen = true
      if records.byteCount > copiedByteCountMax, table.isPinned(records, of: log) {
        // SAFETY: the bytes are pinned, and the service, which owns the table, outlives its outbox.
        unsafe outbox.borrowed.append(PinnedBytes(records), at: outbox.lines.count)
      } else {
        outbox.lines.literal(records)
      }
    }
    if isOpen { outbox.lines.literal(UInt8(ascii: "]")) }
    return totals
  }

  /// Finds the committed offset of each key and emits them as the members of `offsets`: `"k1":12,"k2":3`.
  @inline(never)
  private static func listCommittedOffsets(
    _ range: EntryRange, _ context: RequestContext, in table: borrowing LogTable,
    into replies: inout JSONEmitter
  ) {
    let entries: Span<KeyAndOffset> = context.entries(range)
    var isFirst: Bool = true
    for index in entries.indices {
      let entry: KeyAndOffset = entries[index]
      guard let log = table.logIndex(of: entry.key, context),
        let offset = table.committedOffset(of: log)
      else { continue }
      replies.emitOffset(offset, named: entry.name, of: context.text, isFirst: isFirst)
      isFirst = false
    }
  }
}

extension LogTable {
  /// Returns the log of a key, or nil if there is none.
  @inline(__always)
  fileprivate borrowing func logIndex(of key: Key, _ context: RequestContext) -> LogIndex? {
    key.isPlainWord
      ? logIndex(ofWord: key.word, byteCount: key.byteCount)
      : logIndex(of: context.bytes(of: key))
  }
}
