import FastJSON
import LogStore
import LinePipeline
import Platform

/// Serves requests: Maelstrom's kafka workload (`doc/workloads.md`, § Kafka) over `Logs`.
///
/// Bytes in, bytes out: it decides and answers, and does no input or output. The semantics that the
/// workload leaves open:
///
/// - Offsets of a key begin at 0 and have no holes.
/// - A poll returns all records from the offset asked for on that the limit of bytes for a reply has
///   room for, key by key in the order of the request, and the first record of all whatever its size;
///   what did not fit is there for the next poll. An offset before the first reads from the start.
///   A key without records there, or room for none, is left out.
/// - A committed offset only moves forward, and is kept also for a key without a log.
/// - A second `init` is answered and changes nothing.
struct KafkaNode: ~Copyable {
  /// The logs; others that hold them see them between two exclusive sections, never within one.
  let logs: Logs
  var counts = RequestCounts()
  /// How many bytes of records a reply to a poll may hold, if its first record is not longer.
  let pollByteCountMax: Int
  /// Whether `init` has come, and named no other node.
  private(set) var isAlone = false
  /// Nil before `init`, and if the logs are only in memory.
  var journal: Journal?
  /// Journal entries that are not in an outbox's ledger yet.
  var entries = JournalBatch()
  /// Nil if the logs are only in memory.
  private let journalOptions: JournalOptions?
  /// The node's part in a cluster; nil before `init`, and if there is no other node.
  var replica: Replica?
  let clusterOptions: ClusterOptions
  /// The node's own name in replies; empty before `init`.
  var opening = ReplyOpening()
  private let anchor = Anchor()

  init(
    logs: Logs, pollByteCountMax: Int, cluster: ClusterOptions = ClusterOptions(),
    journal: JournalOptions? = nil
  ) {
    self.logs = logs
    journalOptions = journal
    self.pollByteCountMax = pollByteCountMax
    clusterOptions = cluster
  }

  /// How many requests are served in one exclusive section: it bounds how long a reader waits.
  static let sectionRequestCountMax = 256

  /// Serves messages of a batch from the one at `index` on, in order, in one exclusive section of the
  /// logs: as many as a section may have, or until the outbox is full.
  ///
  /// - Parameters:
  ///   - text: what the batch was decoded from.
  ///   - outbox: where the replies are added, one line for each request, or a word that it has none.
  /// - Returns: the index of the first message that was not served.
  @inline(__always)
  mutating func serve(
    _ batch: borrowing RequestBatch, from index: Int, of text: RawSpan,
    into outbox: inout Outbox
  ) -> Int {
    if isAlone, journal == nil {
      return serve(
        batch, from: index, to: batch.requests.count, of: text, into: &outbox, by: Appending.self)
    }
    return serveAndNote(batch, from: index, of: text, into: &outbox)
  }

  /// Serves messages with a journal, in a cluster, or before `init`.
  ///
  /// This is not inlined: the usual node would set up its stack frame at each call.
  @inline(never)
  private mutating func serveAndNote(
    _ batch: borrowing RequestBatch, from index: Int, of text: RawSpan,
    into outbox: inout Outbox
  ) -> Int {
    let end = batch.requests.count
    return noting(in: &outbox) { node, outbox in
      if node.isAlone {
        return node.serve(batch, from: index, to: end, of: text, into: &outbox, by: Noting.self)
      }
      guard node.replica != nil else {
        node.serveBeforeInit(batch.requests[index], text, into: &outbox)
        return index + 1
      }
      if node.servePeer(batch, index, of: text, into: &outbox) { return index + 1 }
      let next = (index + 1..<end).first { batch.requests[$0].mayBeFromPeer } ?? end
      let served = node.serve(
        batch, from: index, to: next, of: text, into: &outbox, by: Replicating.self)
      node.replica?.countRequests(served - index)
      return served
    }
  }

  /// Serves requests of clients, at least one and as many as a section may have.
  ///
  /// - Returns: the index of the first that was not served.
  @inline(__always)
  private mutating func serve<Keeper: RecordKeeper>(
    _ batch: borrowing RequestBatch, from index: Int, to end: Int,
    of text: RawSpan,
    into outbox: inout Outbox, by keeper: Keeper.Type
  ) -> Int {
    let logs = logs
    return serve(
      batch, from: index, to: end, of: text, in: &logs.lockedTable, into: &outbox, by: keeper)
  }

  @inline(__always)
  private mutating func serve<Keeper: RecordKeeper>(
    _ batch: borrowing RequestBatch, from index: Int, to end: Int,
    of text: RawSpan,
    in table: inout LogTable, into outbox: inout Outbox, by keeper: Keeper.Type
  ) -> Int {
    var index = index
    repeat {
      serve(
        index, of: batch, text, &table, into: &outbox.lines, lending: &outbox.lent, by: keeper)
      index &+= 1
    } while index < end && index % Self.sectionRequestCountMax != 0 && !outbox.isFull
    return index
  }

  @inline(__always)
  private mutating func serve<Keeper: RecordKeeper>(
    _ index: Int, of batch: borrowing RequestBatch, _ text: RawSpan,
    _ table: inout LogTable, into replies: inout JSONEmitter, lending lent: inout LentBytes,
    by keeper: Keeper.Type
  ) {
    let request = batch.requests[index]
    switch request.operation {
    case .send(let key, let payload):
      do throws(Refusal) {
        let appended = try Keeper.append(
          text.extracting(payload.slice), to: key, of: batch, text, in: &table, of: &self)
        counts.sends &+= 1
        replies.reply(to: request, of: text, from: opening.bytes) { run in
          run.sendOk(appended)
        }
      } catch {
        Self.refuse(request, error, text, from: opening, into: &replies, &counts)
      }
    case .poll(let entries):
      counts.polls &+= 1
      replies.beginReply(
        to: request, of: text, from: opening.bytes,
        "\",\"body\":{\"type\":\"poll_ok\",\"msgs\":{")
      emitRecords(entries, of: batch, text, table, into: &replies, lending: &lent)
      replies.literal(UInt8(ascii: "}"))
      replies.endReply(to: request, of: text)
    case .commitOffsets(let entries):
      counts.commits &+= 1
      for index in entries.indices {
        let entry = batch.entries[index]
        Keeper.commit(
          Offset(entry.offset), of: entry.key, of: batch, text, in: &table, of: &self)
      }
      replies.reply(to: request, of: text, from: opening.bytes) { run in
        run.literal("\",\"body\":{\"type\":\"commit_offsets_ok\"")
      }
    case .listCommittedOffsets, .initialize, .refuse, .replicate:
      Self.serveRareKind(
        index, of: batch, text, table, from: opening, into: &replies, &counts)
    }
  }

  /// Serves the rare kinds of request, outside the hot loop.
  ///
  /// It is static, because the compiler retains the logs around each call that may change the node.
  @inline(never)
  private static func serveRareKind(
    _ index: Int, of batch: borrowing RequestBatch, _ text: RawSpan,
    _ table: borrowing LogTable, from opening: borrowing ReplyOpening,
    into replies: inout JSONEmitter,
    _ counts: inout RequestCounts
  ) {
    let request = batch.requests[index]
    switch request.operation {
    case .send, .poll, .commitOffsets: preconditionFailure("these are served elsewhere")
    case .listCommittedOffsets(let entries):
      counts.lists &+= 1
      replies.beginReply(
        to: request, of: text, from: opening.bytes,
        "\",\"body\":{\"type\":\"list_committed_offsets_ok\",\"offsets\":{")
      emitCommittedOffsets(entries, of: batch, text, table, into: &replies)
      replies.literal(UInt8(ascii: "}"))
      replies.endReply(to: request, of: text)
    case .initialize:
      counts.inits &+= 1
      emitInitOk(to: request, text, from: opening, into: &replies)
    case .refuse(let refusal):
      refuse(request, refusal, text, from: opening, into: &replies, &counts)
    case .replicate(_, let type):
      // This node knows of no others.
      refuse(
        request, .unknownType(type.slice), text, from: opening, into: &replies, &counts)
    }
  }

  private static func refuse(
    _ request: Request, _ refusal: Refusal, _ text: RawSpan, from opening: borrowing ReplyOpening,
    into replies: inout JSONEmitter, _ counts: inout RequestCounts
  ) {
    counts.errors &+= 1
    refusal.emitReply(to: request, of: text, from: opening.bytes, into: &replies)
  }

  private static func emitInitOk(
    to request: Request, _ text: RawSpan, from opening: borrowing ReplyOpening,
    into replies: inout JSONEmitter
  ) {
    replies.beginReply(
      to: request, of: text, from: opening.bytes, "\",\"body\":{\"type\":\"init_ok\"")
    replies.endReply(to: request, of: text)
  }

  /// Takes the node's name from `init`, and refuses everything else.
  @inline(never)
  private mutating func serveBeforeInit(
    _ request: Request, _ text: RawSpan, into outbox: inout Outbox
  ) {
    if case .initialize(let nodeID, let nodeIDs) = request.operation {
      counts.inits &+= 1
      let (own, names) = Self.members(of: nodeID.slice, among: nodeIDs.slice, text)
      replica = makeReplica(of: own, among: names)
      if let journalOptions {
        do throws(ServiceFailure) {
          try openJournal(journalOptions, of: own, among: names, notes: &outbox.notes)
        } catch {
          replica = nil
          outbox.failure = error
          return
        }
      }
      isAlone = replica == nil
      opening = ReplyOpening(nodeID: text.extracting(nodeID.slice))
      Self.emitInitOk(to: request, text, from: opening, into: &outbox.lines)
      return
    }
    // The node does not know its name; the client does, if it has said it.
    guard request.destination.count > 0 else {
      outbox.dropped.append((.noDestinationBeforeInit, request.source.start))
      return
    }
    counts.errors &+= 1
    let named = ReplyOpening(nodeID: text.extracting(request.destination))
    let refusal: Refusal =
      if case .refuse(let reason) = request.operation { reason } else { .notInitialized }
    refusal.emitReply(to: request, of: text, from: named.bytes, into: &outbox.lines)
  }
}

extension LogTable {
  /// The log of a key, or nil if there is none.
  @inline(__always)
  borrowing func logIndex(
    of key: Key, of batch: borrowing RequestBatch, _ text: RawSpan
  ) -> LogIndex? {
    key.byteCount <= 8
      ? logIndex(ofWord: key.word, byteCount: key.byteCount)
      : logIndex(of: batch.bytes(of: key, in: text))
  }

  /// The log of a key, which is made if there is none.
  @inline(__always)
  mutating func logIndex(
    creating key: Key, of batch: borrowing RequestBatch, _ text: RawSpan
  ) -> LogIndex {
    key.byteCount <= 8
      ? logIndex(creatingWord: key.word, byteCount: key.byteCount)
      : logIndex(creating: batch.bytes(of: key, in: text))
  }
}
