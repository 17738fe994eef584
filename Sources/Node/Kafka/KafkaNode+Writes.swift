import FastJSON
import LinePipeline
import LogStore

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
  /// - Throws: the reason for a refusal; no record has been added then.
  @inline(__always)
  private mutating func append(
    _ payload: RawSpan, to key: Key, in table: inout LogTable, _ context: RequestContext,
    _ storage: Storage
  ) throws(Refusal) -> Appended {
    if case .replicated = storage {
      if let refusal = refusal(of: payload, to: key) { throw refusal }
      let log: LogIndex = table.logIndex(creating: key, context)
      guard let appended = replica?.send(payload, to: log, of: &table) else { throw .noOffsetLeft }
      return appended
    }
    let appended: Appended = table.append(payload, to: table.logIndex(creating: key, context))
    if case .journaled = storage {
      if key.byteCount <= 8 {
        entries.addRecord(payload, toWord: key.word, byteCount: key.byteCount, at: appended.offset)
      } else {
        entries.addRecord(payload, to: context.bytes(of: key), at: appended.offset)
      }
    }
    return appended
  }

  /// Raises the committed offset of a key.
  @inline(__always)
  private mutating func commit(
    _ offset: Offset, of key: Key, in table: inout LogTable, _ context: RequestContext,
    _ storage: Storage
  ) {
    let log: LogIndex = table.logIndex(creating: key, context)
    switch storage {
    case .inMemory:
      table.commit(offset, of: log)
    case .journaled:
      table.commit(offset, of: log)
      entries.addCommit(offset, of: context.bytes(of: key))
    case .replicated:
      replica?.commit(offset, of: log, of: &table)
    }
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
    key.byteCount <= 8
      ? logIndex(creatingWord: key.word, byteCount: key.byteCount)
      : logIndex(creating: context.bytes(of: key))
  }
}
