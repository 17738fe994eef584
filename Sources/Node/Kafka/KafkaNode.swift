import FastJSON
import LogStore
import MKLinePipeline
import MKPlatform

// The plain algorithm of the node:
//
//     for line in standard input:                                      frame    LineFramer
//       request = parse(line)                                          parse    RequestParser
//       switch request.type:                                           execute  KafkaNode
//         send:    lock exclusively; offset = logs[key].append(msg)
//         commit:  lock exclusively; logs[key].committed = max(itself, offset), for each key
//         poll:    lock shared; search logs[key] for offset, take the records from there, for each key
//         list:    lock shared; take logs[key].committed, for each key
//       reply = JSON of the result                                     emit     Reply.swift
//       if there is a journal: persist the changes                              PendingJournalWrites
//       print(reply)                                                   write    Worker
//
// The optimisations, and why each leaves the replies unchanged:
//
// 1. Batches. Each step handles many lines of one read before the next step begins.
//    Requests still execute one by one in their order of arrival, and no reply waits for further input.
// 2. No copies. A `Request` holds positions in the input buffer, which stays unchanged until its replies
//    are emitted. Payloads, client names and message IDs are validated once and then copied verbatim.
// 3. Fast paths. `RequestParser` first matches a line against Maelstrom's exact form. A fast path accepts a
//    subset of what the general parser accepts, with the same result; any other line goes to that parser.
// 4. One lock acquisition per run. Consecutive writes share one exclusive section, and consecutive reads one
//    shared section. Other threads see the logs between two requests, never within one.
// 5. Records in wire form. A log stores `[offset,payload],`, so a poll is one search and one copy. Replies
//    are emitted under the lock, because an append may move the bytes that a poll has found.
// 6. Borrowed records. A long range of records is usually not copied but passed to writev(2), after the lock is
//    released. This is done only for pinned bytes, which never move or change while the logs exist.
// 7. A second thread. Under load it reads and parses the next block meanwhile. Parsing shares no state, and
//    tickets keep executing, persisting and writing in order.

/// Executes the requests of Maelstrom's kafka workload (`doc/workloads.md`, § Kafka) on `Logs`.
///
/// Its only input and output is the journal, which it opens at `init` and closes at the end. It decides what
/// the workload leaves open as follows:
///
/// - The offsets of a key begin at 0. On a single node they are consecutive; in a cluster they have gaps.
/// - A poll returns the records from the requested offset on, key by key in the order of the request, until
///   the reply reaches its size limit. The first record is returned whatever its size. An offset before
///   the first record reads from the start. A key without records in the reply is omitted.
/// - A committed offset only moves forward, and is stored even for a key without records.
/// - A second `init` is answered and changes nothing.
struct KafkaNode: ~Copyable {
  /// Where sends and commits are stored.
  enum Storage {
    case inMemory
    /// In memory and in the journal.
    case journaled
    /// By the replica, which also passes them to the other nodes, and to the journal if there is one.
    case replicated
  }

  /// The most requests under one acquisition of the lock; it bounds how long another thread waits.
  static var runRequestCountMax: Int { 256 }

  let logs: Logs
  var counts = RequestCounts()
  /// The limit for the bytes of records in a reply to a poll; its first record may exceed it.
  let pollByteCountMax: Int
  /// Nil before `init`.
  private(set) var storage: Storage?
  /// Nil before `init`, and if the logs are only in memory.
  var journal: Journal?
  /// Journal entries that have not been moved to an outbox yet.
  var journalBatch: JournalBatch = JournalBatch()
  /// Nil if the logs are only in memory.
  private let journalOptions: JournalOptions?
  /// The node's part in a cluster; nil before `init`, and if there is no other node.
  var replica: Replica?
  let clusterOptions: ClusterOptions
  /// The beginning of every reply; empty before `init`.
  var opening = ReplyOpening()
  /// Whether a node with a journal or with peers drops the requests from before its restart.
  private let dropsOldRequests: Bool
  /// Nil unless `dropsOldRequests` is set and `init` has shown a restart.
  private var restart: Restart?
  private let passByAddress = PassByAddress()

  init(
    logs: Logs, pollByteCountMax: Int, cluster: ClusterOptions = ClusterOptions(),
    journal: JournalOptions? = nil, dropsOldRequests: Bool = false
  ) {
    self.logs = logs
    journalOptions = journal
    self.pollByteCountMax = pollByteCountMax
    clusterOptions = cluster
    self.dropsOldRequests = dropsOldRequests
  }

  /// Whether `init` has come and named no other node.
  var isAlone: Bool { storage == .inMemory || storage == .journaled }

  /// Executes at least one message of a batch, in order from `index` on, and emits the replies.
  ///
  /// - Parameter text: the text that the batch was parsed from.
  /// - Returns: the index of the first message that was not executed.
  @inline(__always)
  mutating func execute(
    _ batch: borrowing RequestBatch, from index: Int, of text: RawSpan, into outbox: inout Outbox
  ) -> Int {
    guard case .inMemory = storage else {
      return dispatch(batch, from: index, of: text, into: &outbox)
    }
    let end: Int = batch.count
    // With a constant argument the compiler removes the journal and the cluster from this copy of the loop.
    return batch.withContext(text) { context in
      executeRuns(from: index, to: end, context, .inMemory, into: &outbox)
    }
  }

  /// Handles what `execute` does not: `init`, the journal, the messages of other nodes, and old requests.
  @inline(never)
  private mutating func dispatch(
    _ batch: borrowing RequestBatch, from index: Int, of text: RawSpan, into outbox: inout Outbox
  ) -> Int {
    guard let storage else {
      initializeOrRefuse(batch.requests[index], text, into: &outbox)
      return index + 1
    }
    return withJournal(in: &outbox) { node, outbox in
      if storage == .replicated, node.receiveFromPeer(batch, index, of: text, into: &outbox) {
        return index + 1
      }
      if node.isOld(batch.requests[index], in: text) {
        outbox.dropped.append((.sentBeforeRestart, batch.requests[index].source.start))
        return index + 1
      }
      // The searches below cover only what `executeRuns` can execute, because the next call repeats them.
      var end: Int = min(batch.count, index + Self.runRequestCountMax)
      if storage == .replicated {
        if node.isConflicted {
          node.counts.errors &+= 1
          outbox.lines.emitError(
            .conflicted, to: batch.requests[index], of: text, from: node.opening)
          return index + 1
        }
        end = (index + 1..<end).first { batch.requests[$0].mayBeFromPeer } ?? end
      }
      if node.restart != nil {
        end = (index + 1..<end).first { node.isOld(batch.requests[$0], in: text) } ?? end
      }
      let next: Int = batch.withContext(text) { context in
        node.executeRuns(from: index, to: end, context, storage, into: &outbox)
      }
      node.replica?.countRequests(next - index)
      return next
    }
  }

  /// Returns whether a request must be dropped because a client has sent it before the node's restart.
  @inline(__always)
  private func isOld(_ request: Request, in text: RawSpan) -> Bool {
    restart?.isOldRequest(from: request.source, in: text) ?? false
  }

  /// Executes requests of clients: each run of writes under the exclusive lock, and each run of other
  /// requests under the shared lock.
  ///
  /// - Returns: the index of the first request that was not executed.
  @inline(__always)
  private mutating func executeRuns(
    from start: Int, to end: Int, _ context: RequestContext, _ storage: Storage,
    into outbox: inout Outbox
  ) -> Int {
    let end: Int = min(end, start &+ Self.runRequestCountMax)
    // SAFETY: the node owns the logs throughout. A strong reference would be retained for each lone request.
    return unsafe Unmanaged.passUnretained(logs)._withUnsafeGuaranteedRef { logs in
      var index: Int = start
      repeat {
        if context.request(at: index).isWrite {
          executeWrites(
            from: &index, to: end, context, storage, in: &logs.writeLockedTable, into: &outbox)
        } else {
          executeReads(from: &index, to: end, context, in: logs.readLockedTable, into: &outbox)
        }
      } while index < end && !outbox.isFull
      return index
    }
  }

  /// Takes the node's name from `init`, and refuses every other request.
  private mutating func initializeOrRefuse(
    _ request: Request, _ text: RawSpan, into outbox: inout Outbox
  ) {
    var refusal: Refusal = .notInitialized
    switch request.operation {
    case .initialize(let nodeID, let nodeIDs):
      let name: [UInt8] = text.unescaped(nodeID.slice)
      let members: NodeMembers = NodeMembers(nodeIDs.slice, in: text)
      do throws(Refusal) {
        replica = try makeReplica(named: name, among: members)
      } catch {
        refusal = error
        break
      }
      counts.inits &+= 1
      do throws(ServiceFailure) {
        if let journalOptions {
          try openJournal(journalOptions, of: name, among: members, into: &outbox)
        }
      } catch {
        replica = nil
        outbox.failure = error
        return
      }
      moveReplicaOutput(into: &outbox)
      storage = replica != nil ? .replicated : journal != nil ? .journaled : .inMemory
      if dropsOldRequests {
        restart = Restart(initAround: request.source.start, in: text, nodeNames: members.names)
      }
      opening = ReplyOpening(nodeID: text.extracting(nodeID.slice))
      outbox.lines.emitInitOk(to: request, of: text, from: opening)
      return
    case .refuse(let reason): refusal = reason
    default: break
    }
    // The node has no name yet, so it answers under the request's `dest`.
    guard request.destination.count > 0 else {
      outbox.dropped.append((.noDestinationBeforeInit, request.source.start))
      return
    }
    counts.errors &+= 1
    let named = ReplyOpening(nodeID: text.extracting(request.destination))
    outbox.lines.emitError(refusal, to: request, of: text, from: named)
  }
}
