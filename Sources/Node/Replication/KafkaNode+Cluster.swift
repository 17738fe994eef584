import FastJSON
import LogStore
import MKLinePipeline
import MKPlatform

// Connects `KafkaNode` to its `Replica`. Polls and lists work as on a single node, because the logs hold
// exactly the records below the high watermark.

extension KafkaNode {
  /// Returns the node's part in a cluster; nil if there is no other node.
  ///
  /// - Throws: a refusal if the line limit is too low for any message between these nodes.
  func makeReplica(named name: [UInt8], among members: NodeMembers) throws(Refusal) -> Replica? {
    guard members.names.count > 1, let own: Int = members.names.firstIndex(of: name) else {
      return nil
    }
    let options: ReplicationOptions = clusterOptions.replication
    let limits: MessageLimits = MessageLimits(
      lineByteCountMax: options.lineByteCountMax, names: members.names)
    guard limits.lineByteCountMax >= limits.lineByteCountMin else {
      throw .lineLimitTooLow(minimum: limits.lineByteCountMin)
    }
    return Replica(
      names: members.names, own: own,
      incarnation: clusterOptions.incarnation ?? .random(in: 1..<1 << 53), options: options)
  }

  /// Processes a request if it is a message of another node.
  ///
  /// - Returns: whether it is one.
  mutating func receiveFromPeer(
    _ batch: borrowing RequestBatch, _ index: Int, of text: RawSpan, into outbox: inout Outbox
  ) -> Bool {
    let request: Request = batch.requests[index]
    guard request.mayBeFromPeer else { return false }
    let peer: Int? = replica?.peerIndex(named: text.unescaped(request.source))
    do throws(ReplicateError) {
      switch request.operation {
      case .replicate(let body, _):
        guard let peer else { throw .unknownSender }
        let parsed: ReplicateMessage? = batch.replicateMessages.first { $0.request == index }?
          .message
        try receive(text.extracting(body.slice), parsed: parsed, from: peer)
      case .refuse(.lineTooLong(let limit)) where peer != nil: throw .tooLong(limit: limit)
      case .refuse(let refusal) where peer != nil:
        // Two nodes that answered each other's errors would never stop.
        if case .unknownType(let type) = refusal, text.unescaped(type) == Array("error".utf8) {
          throw .errorReply
        }
        throw .invalidRequest(refusal)
      default: return false
      }
    } catch {
      outbox.dropped.append((.unusableMessage(reason: error.description), request.source.start))
    }
    moveReplicaOutput(into: &outbox)
    return true
  }

  /// Processes a peer's message, and parses it first if the fast path has not.
  private mutating func receive(
    _ body: RawSpan, parsed: ReplicateMessage?, from peer: Int
  ) throws(ReplicateError) {
    let logs: Logs = logs
    let message: ReplicateMessage
    do throws(ReplicateError) {
      if let parsed { message = parsed } else { message = try ReplicateMessage(body: body) }
    } catch .inexactRecord {
      // A network that re-encodes messages may put whitespace into records.
      let compact: [UInt8] = ReplicateMessage.withoutWhitespace(body)
      return try receive(compact.bytes, parsed: ReplicateMessage(body: compact.bytes), from: peer)
    }
    try replica?.receive(message, in: body, from: peer, of: &logs.writeLockedTable)
  }

  /// Moves the replica's lines for standard error into the outbox.
  mutating func moveReplicaOutput(into outbox: inout Outbox) {
    guard replica?.logLines.isEmpty == false || replica?.errors.isEmpty == false else { return }
    outbox.logLines += replica?.logLines ?? []
    outbox.errors += replica?.errors ?? []
    replica?.logLines = []
    replica?.errors = []
  }

  /// Whether the node has contradicted an earlier incarnation, and must refuse all requests.
  var isConflicted: Bool {
    switch replica {
    case .some(let replica): replica.membership == .conflicted
    case .none: false
    }
  }

  // MARK: Time

  /// When `tick` is to be called next; nil if only a new message can make it necessary.
  var nextDeadline: Instant? {
    switch replica {
    case .some(let replica): replica.nextDeadline
    case .none: nil
    }
  }

  /// Sends the messages that are due to other nodes.
  mutating func tick(at now: Instant, into outbox: inout Outbox) {
    guard let due: Instant = nextDeadline, due <= now else { return }
    withJournal(in: &outbox) { node, outbox in
      node.logs.read { table in node.replica?.tick(at: now, of: table, into: &outbox.lines) }
    }
    moveReplicaOutput(into: &outbox)
  }

  /// Sends the next of the updates that the node must pass on before it exits.
  ///
  /// - Returns: whether none remains.
  mutating func emitLastMessages(at now: Instant, into outbox: inout Outbox) -> Bool {
    guard replica != nil else { return true }
    defer { moveReplicaOutput(into: &outbox) }
    return withJournal(in: &outbox) { node, outbox in
      node.logs.read { table in
        node.replica?.emitLastMessages(at: now, of: table, into: &outbox.lines) ?? true
      }
    }
  }

  /// The statistics of replication; empty if the node is alone.
  var replicaReport: String {
    logs.read { table in
      switch replica {
      case .some(let replica): replica.report(of: table)
      case .none: ""
      }
    }
  }
}

extension Request {
  /// Whether the sender must be checked against the peers.
  var mayBeFromPeer: Bool {
    switch operation {
    case .replicate, .refuse: true
    default: false
    }
  }
}
