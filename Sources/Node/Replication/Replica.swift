import FastJSON
import LogStore
import MKPlatform

// The replication protocol. It treats each key separately; `ReplicatedLogs` explains why it suffices.
//
// - A message states for some logs: my records from `from` up to `floor` are exactly these. A node applies
//   this if it has the sender's records up to `from` or further, and otherwise holds it until it does. So
//   messages may be reordered, duplicated or lost.
// - Each message has its own number, which the next message in the other direction acknowledges. What is not
//   acknowledged in time is sent again in a new message, from where the peer is known to be.
// - A new record or a higher commit makes a log dirty for every peer. So does a received record, because it
//   raises this node's floor. A received floor does not, so every exchange ends and an idle cluster is silent.
// - A node that has lost data fetches it from its peers (`Membership`).
//
// `Replica` holds the state of the whole node and applies what arrives. `Peer` decides what to send to one
// other node. Neither reads a clock or does input or output: `tick` is given the time and an emitter.

/// One node's part in a cluster.
struct Replica: ~Copyable {
  /// The floors of all nodes, and the records above the high watermarks.
  var state: ReplicatedLogs
  var local: LocalNode
  /// The other nodes, in the order of `node_ids`.
  var peers: [Peer]
  var membership: Membership {
    get { local.membership }
    set { local.membership = newValue }
  }
  /// The incarnation that this process takes if it starts without data, or finds that it has lost
  /// some.
  let newIncarnation: Int64
  let options: ReplicationOptions
  var journal: ReplicaJournal = ReplicaJournal()
  /// How many earlier starts of this incarnation the journal records.
  var startCount: Int = 0
  /// Whether the replayed entries have included a `Membership`.
  var hasReplayedMembership: Bool = false
  /// Lines for standard error, which the node moves to the outbox; `errors` are printed even with `--quiet`.
  var logLines: [String] = []
  var errors: [String] = []
  /// Whether it has been reported that records of peers do not fit into memory.
  var hasReportedMemoryLimit: Bool = false

  /// When the startup delay ends; nil before the first tick.
  private var startupEnd: Instant?
  /// Whether the other nodes are known to have started.
  var isStarted: Bool = false
  /// Whether the node has begun to emit its last messages.
  var isStopping: Bool = false
  /// Whether something has happened that needs the current time.
  var needsTick: Bool = true

  /// Creates the replica of a node without data.
  ///
  /// - Parameters:
  ///   - names: all nodes, in an order that all of them share.
  ///   - own: this node's index in `names`.
  init(names: [[UInt8]], own: Int, incarnation: Int64, options: ReplicationOptions) {
    state = ReplicatedLogs(own: NodeShare(of: own, among: names.count))
    local = LocalNode(name: names[own], incarnation: incarnation)
    let limits: MessageLimits = MessageLimits(
      lineByteCountMax: options.lineByteCountMax, names: names)
    peers = names.indices.filter { $0 != own }.map {
      Peer(node: $0, among: names, limits: limits, options: options)
    }
    self.options = options
    newIncarnation = incarnation
  }

  /// Returns the index in `peers` of the node with this name; nil for an unknown name and for this node.
  func peerIndex(named name: [UInt8]) -> Int? {
    peers.firstIndex { $0.name == name }
  }

  /// Marks a log dirty for all peers.
  mutating func markDirty(_ log: LogIndex) {
    for index in peers.indices { peers[index].markDirty(log) }
  }
}

// MARK: Requests of clients

extension Replica {
  /// What the wire form adds to a payload: an offset of up to 19 digits, two brackets and two
  /// commas.
  private static var recordOverheadByteCountMax: Int { 23 }

  /// Appends a client's record.
  ///
  /// - Throws: the reason for a refusal; no record has been added then.
  mutating func send(
    _ payload: RawSpan, to key: RawSpan, in table: inout LogTable
  ) throws(Refusal) -> Appended {
    guard canReplicate(payloadByteCount: payload.byteCount, key: key), Self.canNest(payload) else {
      throw .tooLargeToReplicate
    }
    let existing: LogIndex? = table.logIndex(of: key)
    let added: Int =
      ReplicatedLogs.charge(ofRecordBytes: payload.byteCount + Self.recordOverheadByteCountMax)
      + (existing == nil ? charge(ofKeyBytes: key.byteCount) : 0)
    if let refusal: Refusal = refusal(ofCharge: added, in: table) { throw refusal }
    guard state.waitingByteCount < options.waitingByteCountMax else { throw .backlogFull }
    let before: Int = charge(with: table)
    let log: LogIndex = existing ?? table.logIndex(creating: key)
    guard let appended: Appended = state.send(payload, to: log, of: &table) else {
      throw .noOffsetLeft
    }
    addUnreplicated(charge: charge(with: table) - before)
    markDirty(log)
    journal.addRecord(payload, at: appended.offset, of: key)
    return appended
  }

  /// Raises the committed offset of a key for a client.
  ///
  /// - Precondition: the key has a log, or `refusal(ofCharge:in:)` admits one.
  mutating func commit(_ offset: Offset, of key: RawSpan, in table: inout LogTable) {
    let existing: LogIndex? = table.logIndex(of: key)
    if existing == nil { addUnreplicated(charge: charge(ofKeyBytes: key.byteCount)) }
    let log: LogIndex = existing ?? table.logIndex(creating: key)
    guard state.commit(offset, of: log, of: &table) else { return }
    journal.addCommit(offset, of: key)
    markDirty(log)
  }

  mutating func countRequests(_ count: Int) {
    local.requestCount &+= count
    isStarted = true
  }

  /// Returns whether a record of this size, or a commit if the size is 0, fits into a line of every node.
  func canReplicate(payloadByteCount: Int, key: RawSpan) -> Bool {
    var limits: MessageLimits = peers[0].limits
    for index in peers.indices {
      limits.lineByteCountMax = min(limits.lineByteCountMax, peers[index].limits.lineByteCountMax)
    }
    return limits.admits(payloadByteCount: payloadByteCount, key: key)
  }

  /// Returns whether a payload stays within the nesting limit inside a message, where it lies deeper.
  private static func canNest(_ payload: RawSpan) -> Bool {
    // Each level takes at least two bytes.
    let depthMax: Int = JSONScanner.maximumDepth - ReplicateMessage.depthOfPayloads
    guard payload.byteCount > 2 * depthMax else { return true }
    var scanner: JSONScanner = JSONScanner(payload, depth: ReplicateMessage.depthOfPayloads)
    return (try? scanner.skipValue()) != nil
  }
}

// MARK: Time

extension Replica {
  /// When `tick` is to be called next; nil if only new events can make it necessary.
  var nextDeadline: Instant? {
    if needsTick { return Instant(nanoseconds: .min) }
    guard isStarted else { return startupEnd }
    var earliest: Instant?
    for index in peers.indices {
      guard let due: Instant = peers[index].nextDeadline(for: local) else { continue }
      earliest = min(earliest ?? due, due)
    }
    return earliest
  }

  /// Handles the timeouts and emits the messages that are due at `now`.
  mutating func tick(at now: Instant, of table: borrowing LogTable, into lines: inout JSONEmitter) {
    needsTick = false
    let delay: Int64 = ReplicationOptions.startupDelay(nodeCount: state.own.nodeCount)
    let end: Instant = startupEnd ?? now.advanced(byNanoseconds: delay)
    startupEnd = end
    if end <= now { isStarted = true }
    guard isStarted else { return }
    for index in peers.indices {
      let hadOversizedLogs: Bool = !peers[index].oversizedLogs.isEmpty
      peers[index].updateTimers(at: now)
      peers[index].send(at: now, from: local, state, table, into: &lines)
      if peers[index].isReturnComplete {
        peers[index].begin(.replicating, logCount: state.logCount)
      }
      if !hadOversizedLogs, let log: LogIndex = peers[index].oversizedLogs.first {
        errors.append(
          "cannot replicate key \(table.quotedKey(of: log)) to \(peers[index].displayName): an "
            + "update does not fit into a line of \(peers[index].limits.lineByteCountMax) bytes; "
            + "restart the nodes with a higher --max-line-bytes")
      }
    }
  }
}
