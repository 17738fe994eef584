import FastJSON
import LogStore
import LinePipeline
import Platform

// In a cluster, a record gets an offset from this node's share and waits until it can be polled, commits are
// passed on (`Storage.replicated`), and messages of peers are served. Polls and lists work as on a single node,
// since the logs hold exactly the visible records.

extension KafkaNode {
  /// This node's name and all distinct names of `init`, in order; a node that is not listed is alone.
  static func members(
    of nodeID: JSONSlice, among nodeIDs: JSONSlice, _ text: RawSpan
  ) -> (own: [UInt8], all: [[UInt8]]) {
    let own = name(nodeID, in: text)
    var all: [[UInt8]] = []
    // The decoder has checked that this is an array of strings.
    var scanner = JSONScanner(text, from: nodeIDs.start)
    try? scanner.beginArray()
    while (try? scanner.nextElement()) == true, let string = try? scanner.string() {
      let name = name(string.slice, in: text)
      if !all.contains(name) { all.append(name) }
    }
    return (own, all.contains(own) ? all : [own])
  }

  /// The node's part in a cluster; nil if there is no other node.
  func makeReplica(of own: [UInt8], among names: [[UInt8]]) -> Replica? {
    guard names.count > 1, let place = names.firstIndex(of: own) else { return nil }
    return Replica(
      names: names, own: place,
      session: clusterOptions.session ?? .random(in: 1..<1 << 53),
      options: clusterOptions.replication)
  }

  /// Decodes the contents of a valid string.
  private static func name(_ contents: JSONSlice, in text: RawSpan) -> [UInt8] {
    var name: [UInt8] = []
    var scanner = JSONScanner(text, from: contents.start - 1)
    if let string = try? scanner.string() { scanner.decode(string, into: &name) }
    return name
  }

  /// Serves a message if another node has sent it.
  ///
  /// - Returns: whether one has.
  mutating func servePeer(
    _ batch: borrowing RequestBatch, _ index: Int, of text: RawSpan, into outbox: inout Outbox
  ) -> Bool {
    let request = batch.requests[index]
    do throws(PeerMailFault) {
      switch request.operation {
      case .replicate(let body, _):
        guard let place = peer(of: request, text) else { throw .unknownSender }
        let decoded = batch.peerMail.first { $0.request == index }?.mail
        try hear(text.extracting(body.slice), decoded: decoded, from: place)
      case .refuse(let refusal) where peer(of: request, text) != nil:
        // Two nodes that answered each other's errors would never end.
        throw .refused(code: refusal.code)
      default: return false
      }
    } catch {
      outbox.dropped.append((.uselessMessage(reason: error.description), request.source.start))
    }
    return true
  }

  /// Why a record cannot be taken; nil if it can.
  ///
  /// In a message to another node a record lies deeper than in a request, and has more around it. One
  /// that the others could not read would keep all later ones of its key from them.
  func refusal(of payload: RawSpan, to key: Key) -> Refusal? {
    let names: Int
    switch replica {
    case .some(let replica):
      if replica.isFull { return .tooManyWait }
      names = replica.longestNameByteCount
    case .none: return nil
    }
    let byteCount = payload.byteCount + key.escapedByteCountMax + 2 * names
    guard byteCount + Self.surroundingByteCountMax <= clusterOptions.lineByteCountMax else {
      return .tooLargeToReplicate
    }
    // Each level takes two bytes at least.
    guard payload.byteCount >= 2 * (JSONScanner.maximumDepth - PeerMail.depthOfPayloads) else {
      return nil
    }
    var scanner = JSONScanner(payload, depth: PeerMail.depthOfPayloads)
    do {
      try scanner.skipValue()
      return nil
    } catch {
      return .tooLargeToReplicate
    }
  }

  /// An upper bound for the rest of such a message, without the names of the nodes and the key.
  private static let surroundingByteCountMax = 512

  // MARK: Time

  /// When `tick` is to be called next; nil: when something has been served.
  var nextDeadline: Instant? {
    switch replica {
    case .some(let replica): replica.nextDeadline
    case .none: nil
    }
  }

  /// Sends the messages that are due to other nodes.
  mutating func tick(at now: Instant, into outbox: inout Outbox) {
    guard nextDeadline.map({ $0 <= now }) ?? false else { return }
    withJournal(in: &outbox) { node, outbox in
      node.logs.read { table in node.replica?.tick(at: now, of: table, into: &outbox.lines) }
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

  // MARK: Other nodes

  /// The peer that has sent a message; nil if the sender is not a peer.
  private func peer(of request: Request, _ text: RawSpan) -> Int? {
    switch replica {
    case .some(let replica): replica.peer(named: Self.name(request.source, in: text))
    case .none: nil
    }
  }

  /// Takes a peer's message, and decodes it first if `PeerMailGuess` has not.
  private mutating func hear(
    _ body: RawSpan, decoded: PeerMail?, from place: Int
  ) throws(PeerMailFault) {
    if let decoded { return try hear(decoded, in: body, from: place) }
    do throws(PeerMailFault) {
      try hear(PeerMail(body: body), in: body, from: place)
    } catch .inexactRecord {
      // A network that re-encodes messages may put whitespace into records.
      let compact = PeerMail.withoutWhitespace(body)
      try hear(PeerMail(body: compact.bytes), in: compact.bytes, from: place)
    }
  }

  private mutating func hear(
    _ mail: PeerMail, in body: RawSpan, from place: Int
  ) throws(PeerMailFault) {
    let outcome = logs.write { table in replica?.hear(mail, in: body, from: place, of: &table) }
    if outcome == .impossible { throw .impossible }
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

extension Key {
  /// The most bytes that the key takes as a string of JSON: six for each byte that must be escaped.
  fileprivate var escapedByteCountMax: Int { (isDecoded ? 6 : 1) * byteCount + 2 }
}
