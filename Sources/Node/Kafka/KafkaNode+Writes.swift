import FastJSON
import LogStore
import MKLinePipeline

// Sends and commits, which run under the exclusive lock.

extension KafkaNode {
  /// Executes requests and advances `index`, up to `end` or the first request that is not a write.
  ///
  /// A reply to a write is hardly longer than its request, so this does not check whether the outbox is full.
  @inline(__always)
  mutating func executeWrites(
    from index: inout Int, to end: Int, _ context: RequestContext, _ storage: Storage,
    in table: inout LogTable, into outbox: inout Outbox
  ) {
    let text: RawSpan = context.text
    repeat {
      let request: Request = context.request(at: index)
      switch request.operation {
      case .send(let key, let payload):
        do throws(Refusal) {
          let appended: Appended = try append(
            text.extracting(payload.slice), to: key, in: &table, context, storage)
          counts.sends &+= 1
          outbox.lines.emitSendOk(appended, to: request, of: text, from: opening)
        } catch {
          counts.errors &+= 1
          outbox.lines.emitError(error, to: request, of: text, from: opening)
        }
      case .commitOffsets(let range):
        let entries: Span<KeyAndOffset> = context.entries(range)
        let isReplicated: Bool = if case .replicated = storage { true } else { false }
        if isReplicated || !table.hasAmpleRoom(forKeysIn: text.byteCount),
          let refusal: Refusal = Self.refusal(ofCommit: entries, context, in: table, replica)
        {
          counts.errors &+= 1
          outbox.lines.emitError(refusal, to: request, of: text, from: opening)
          break
        }
        for index in entries.indices {
          let entry: KeyAndOffset = entries[index]
          commit(Offset(entry.offset), of: entry.key, in: &table, context, storage)
        }
        counts.commits &+= 1
        outbox.lines.emitCommitOk(to: request, of: text, from: opening)
      default: return
      }
      index &+= 1
    } while index < end
  }

  /// Appends a record to the log of a key.
  ///
  /// - Throws: the reason for a refusal; neither a record nor a log has been added then.
  @inline(__always)
  private mutating func append(
    _ payload: RawSpan, to key: Key, in table: inout LogTable, _ context: RequestContext,
    _ storage: Storage
  ) throws(Refusal) -> Appended {
    if case .replicated = storage,
      let appended: Appended = try replica?.send(payload, to: context.bytes(of: key), in: &table)
    {
      return appended
    }
    guard let log: LogIndex = table.logIndexWithinLimit(creating: key, for: payload, context),
      let appended: Appended = table.appendWithinLimit(payload, to: log)
    else { throw .memoryLimit }
    if case .journaled = storage {
      if key.byteCount <= 8 {
        journalBatch.addRecord(
          payload, toWord: key.word, byteCount: key.byteCount, at: appended.offset)
      } else {
        journalBatch.addRecord(payload, to: context.bytes(of: key), at: appended.offset)
      }
    }
    return appended
  }

  /// Returns why a commit must be refused, before any of its keys is changed; nil if it is accepted.
  ///
  /// Only a key without a log can be a reason, because only such a key needs memory.
  @inline(never)
  private static func refusal(
    ofCommit entries: Span<KeyAndOffset>, _ context: RequestContext, in table: borrowing LogTable,
    _ replica: borrowing Replica?
  ) -> Refusal? {
    var (newCount, longKeyByteCount): (Int, Int) = (0, 0)
    for index in entries.indices {
      let key: RawSpan = context.bytes(of: entries[index].key)
      guard table.logIndex(of: key) == nil else { continue }
      switch replica {
      case .some(let replica) where !replica.canReplicate(payloadByteCount: 0, key: key):
        return .keyTooLongToReplicate
      default: break
      }
      newCount += 1
      if key.byteCount > 8 { longKeyByteCount += key.byteCount }
    }
    guard newCount > 0 else { return nil }
    switch replica {
    case .some(let replica):
      let added: Int = replica.charge(ofLogCount: newCount, longKeyByteCount: longKeyByteCount)
      return replica.refusal(ofCharge: added, in: table)
    case .none:
      return table.hasRoom(forLogCount: newCount, longKeyByteCount: longKeyByteCount)
        ? nil : .memoryLimit
    }
  }

  /// Raises the committed offset of a key.
  ///
  /// A commit that changes nothing is not journaled. Its reply still follows the earlier commit's into the
  /// output, and so leaves only when that commit is durable.
  @inline(__always)
  private mutating func commit(
    _ offset: Offset, of key: Key, in table: inout LogTable, _ context: RequestContext,
    _ storage: Storage
  ) {
    if case .replicated = storage {
      replica?.commit(offset, of: context.bytes(of: key), in: &table)
      return
    }
    let log: LogIndex = table.logIndex(creating: key, context)
    if case .journaled = storage, table.isRaised(byCommitting: offset, of: log) {
      journalBatch.addCommit(offset, of: context.bytes(of: key))
    }
    table.commit(offset, of: log)
  }
}

extension Request {
  /// Whether the request may change the logs.
  @inline(__always)
  var isWrite: Bool {
    switch operation {
    case .send, .commitOffsets: true
    default: false
    }
  }
}

extension LogTable {
  /// Returns the log of a key, and creates it if there is none.
  @inline(__always)
  fileprivate mutating func logIndex(creating key: Key, _ context: RequestContext) -> LogIndex {
    key.isPlainWord
      ? logIndex(creatingWord: key.word, byteCount: key.byteCount)
      : logIndex(creating: context.bytes(of: key))
  }

  /// Returns the log of a key, and creates it if there is none; nil if a new log with this payload does not fit.
  @inline(__always)
  fileprivate mutating func logIndexWithinLimit(
    creating key: Key, for payload: RawSpan, _ context: RequestContext
  ) -> LogIndex? {
    key.byteCount <= 8
      ? logIndexWithinLimit(
        creatingWord: key.word, byteCount: key.byteCount, forPayload: payload.byteCount)
      : logIndexWithinLimit(creatingLong: context.bytes(of: key), forPayload: payload.byteCount)
  }
}
