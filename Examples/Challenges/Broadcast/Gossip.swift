import FastJSONCoding
import Maelstrom

// One node is the hub. It collects new values and sends them to all other nodes once per window.
//
//     n3 ──17──▶ n0   n8 ──42──▶ n0        at once, or just before the hub's next round
//                n0 ──17, 42──▶ n1, n2, …   one window after its previous round
//
// This takes few messages and little time, but any message may be lost. Each message therefore
// carries a digest of how many values its sender has from each origin, from which the receiver sees
// what is missing:
//
// 1. A node that learns that it lacks values, or that receives a request, replies at once. Its peer
//    then sends the missing values.
// 2. A node retransmits values that have not been acknowledged after half a second.
// 3. If a partner does not catch up for two seconds, the node sends a random peer everything that
//    may be missing, with a list of the lagging nodes. That peer forwards the values to them.
//
// The last rule delivers every value to every node as long as there is a path from each node to
// each other, even over one-way links. A node that has v keeps sending it until the hub
// acknowledges it, so v reaches the hub. The hub keeps reporting which nodes lack v to the nodes
// that it can reach, and they forward it.
//
// A busy Maelstrom reads a node's output slowly. While earlier messages are unread, the node sends
// no updates, which would only delay replies to clients. That time does not count towards a
// timeout.

/// The message that nodes exchange.
private struct Update: Codable, Sendable {
  /// How many values of each origin the sender has.
  let digest: Digest
  /// The values that the receiver lacks, as far as the sender knows.
  let ranges: [MessageRange]
  /// Whether the sender requests the receiver's digest and the values that it lacks itself.
  let wantsReply: Bool
  /// The time of that request, in milliseconds on the sender's clock.
  let requestTime: Int?
  /// The `requestTime` of the receiver's oldest request that this message answers.
  let inReplyToTime: Int?
  /// The number of milliseconds until the sender's next round.
  let roundDelay: Int
  /// The nodes that the sender cannot seem to reach, with their digests.
  let lagging: [String: Digest]

  private enum CodingKeys: String, CodingKey {
    case digest = "has"
    case ranges = "chapters"
    case wantsReply = "asks"
    case requestTime = "askedAt"
    case inReplyToTime = "answers"
    case roundDelay = "pause"
    case lagging = "behind"
  }
}

/// The state that a node tracks for one peer.
private struct GossipPeer {
  /// The digest that the peer reported last.
  var digest: Digest = [:]
  /// The peer's digest if all messages to it arrive.
  var assumed: Digest = [:]
  /// The time of the last message to the peer.
  var lastSent = Duration.zero
  /// The digest that the peer should have by now, and since when this node has had those values.
  var expected: Digest = [:]
  var expectedSince = Duration.zero
  /// Whether the peer is waiting for a reply, and the time of its request.
  var isWaiting = false
  var requestTime: Int?
  /// The peer's round-trip time, which is longer if its output is read slowly.
  var roundTrip = Gossip.roundTrip

  /// Returns whether the peer lacks values that are not already in flight.
  func lacks(_ digest: Digest) -> Bool { !assumed.covers(digest) }
}

/// Spreads the messages of a node's log to all others.
final class Gossip {
  private(set) var log = MessageLog()
  /// The maximum time for which the hub batches new values.
  private let window: Duration
  /// The node's name, and a random number that distinguishes its incarnations.
  private var origin = ""
  private var hub = ""
  private var peers: [String: GossipPeer] = [:]
  /// The nodes that receive this node's updates: all others for the hub, and the hub for all
  /// others.
  private var partners: [String] = []
  /// The expected time of the hub's next round.
  private var nextWindow = Duration.zero
  private var isRoundScheduled = false
  private var isLossCheckScheduled = false
  /// The last time at which the output had unread messages.
  private var lastBackpressure = Duration.seconds(-10)
  /// The time of the last request to a random peer.
  private var lastRandomRequest = Duration.zero
  private var hasReceived = false

  /// The default time after which an unanswered message is presumed lost.
  ///
  /// Maelstrom's challenges have a latency of 100 ms each way. Longer round trips are measured.
  fileprivate static let roundTrip = Duration.milliseconds(250)

  /// The upper limit of a measured round trip.
  private static let longestRoundTrip = Duration.seconds(10)

  /// How long before the hub's round the other nodes send their updates, if the window is longer
  /// than that.
  ///
  /// The hub's last message and the update together take 200 ms in Maelstrom's challenges, and more
  /// on a busy machine. An update that arrives late waits for an entire window.
  private static let headStart = Duration.milliseconds(300)

  /// The maximum number of peers in one round while the output is read slowly.
  private static let limitedPeerCount = 4

  /// The minimum interval between two messages to the hub, so that many values share a message
  /// under load.
  private static let sendIntervalMin = Duration.milliseconds(20)

  init(on node: isolated Node, window: Duration) {
    self.window = window
    node.onInit { self.begin(node) }
    node.onPeerMessage("news") { self.receive($0, from: $1, node) }
  }

  private func begin(_ node: isolated Node) {
    origin = "\(node.name)/\(Int.random(in: 0..<1_000_000, using: &node.random))"
    hub = node.names[0]
    partners = node.name == hub ? node.peers : [hub]
    for name in node.peers { peers[name] = GossipPeer() }
    // A restarted node has lost all values.
    requestFromRandomPeer(node)
  }

  /// Adds a client's message.
  ///
  /// - Throws: error 12 if it cannot be sent to other nodes.
  func add(_ message: RawJSON, _ node: isolated Node) throws(RPCError) {
    try message.requireReplicable()
    log.add(message, of: origin)
    scheduleRound(node)
  }

  // MARK: Sending

  /// Schedules the next round of updates, if any peer needs one.
  private func scheduleRound(after delay: Duration = .zero, _ node: isolated Node) {
    guard !isRoundScheduled,
      partners.contains(where: needsUpdate) || peers.values.contains(where: \.isWaiting)
    else { return }
    isRoundScheduled = true
    node.after(max(delay, roundDelay(node))) {
      self.isRoundScheduled = false
      guard !self.isBackpressured(node) else {
        return self.scheduleRound(after: Self.sendIntervalMin, node)
      }
      if node.name == self.hub { self.nextWindow = node.time + self.window }
      self.send(node) { self.partners.contains($0) && self.needsUpdate($0) }
    }
  }

  private func needsUpdate(_ name: String) -> Bool { peers[name]?.lacks(log.digest) ?? false }

  /// Returns whether the output has unread messages.
  private func isBackpressured(_ node: isolated Node) -> Bool {
    guard node.isOutputWaiting() else { return false }
    lastBackpressure = node.time
    return true
  }

  /// Sends an update to each peer that is waiting for a reply or is selected by the predicate.
  ///
  /// If the output is read slowly, only a few updates are sent at once, so that replies to clients
  /// do not queue behind many lines.
  private func send(_ node: isolated Node, where isSelected: (String) -> Bool = { _ in false }) {
    var names = node.names.filter { peers[$0]?.isWaiting == true || isSelected($0) }
    let isLimited =
      names.count > Self.limitedPeerCount && node.time < lastBackpressure + .seconds(1)
    if isLimited {
      names.sort { peers[$0]?.lastSent ?? .zero < peers[$1]?.lastSent ?? .zero }
      names.removeSubrange(Self.limitedPeerCount...)
    }
    for name in names {
      guard let peer = peers[name] else { continue }
      send(name, wantsReply: peer.isWaiting && !log.digest.covers(peer.digest), node)
    }
    if isLimited { scheduleRound(node) }
  }

  /// Returns the time until this node's next round.
  private func roundDelay(_ node: isolated Node) -> Duration {
    let now = node.time
    guard node.name != hub else { return max(nextWindow - now, .zero) }
    // With long windows, send just before the hub's round, so that the update does not wait there.
    guard window > Self.headStart else {
      return max((peers[hub]?.lastSent ?? .zero) + Self.sendIntervalMin - now, .zero)
    }
    let slot = nextWindow - Self.headStart
    return [slot, slot + window].first { $0 >= now }.map { $0 - now } ?? .zero
  }

  private func send(
    _ name: String, wantsReply: Bool = false, lagging: [String: Digest] = [:], _ node: isolated Node
  ) {
    guard var peer = peers[name] else { return }
    let ranges = log.ranges(beyond: peer.assumed)
    for range in ranges {
      peer.assumed[range.origin] = range.start + range.messages.count
    }
    peer.lastSent = node.time
    let requestTime = peer.requestTime
    peer.requestTime = nil
    peer.isWaiting = false
    peers[name] = peer
    scheduleLossCheck(node)
    let update = Update(
      digest: log.digest, ranges: ranges, wantsReply: wantsReply,
      requestTime: wantsReply ? Int(node.time / .milliseconds(1)) : nil, inReplyToTime: requestTime,
      roundDelay: Int(max(nextWindow - node.time, .zero) / .milliseconds(1)), lagging: lagging)
    node.send(Body("news", of: update), to: name)
  }

  // MARK: Receiving

  private func receive(_ update: Update, from name: String, _ node: isolated Node) {
    guard var peer = peers[name] else { return }
    hasReceived = true
    if name == hub { nextWindow = node.time + min(.milliseconds(update.roundDelay), window) }
    for range in update.ranges { log.merge(range) }
    if let requestTime = update.inReplyToTime {
      let time = node.time - .milliseconds(requestTime)
      peer.roundTrip = min(max(time, Self.roundTrip), Self.longestRoundTrip)
    }
    // A peer that sends a request has missed updates, and one whose digest shrank was restarted.
    if update.wantsReply || !update.digest.covers(peer.digest) {
      peer.assumed = update.digest
    } else {
      peer.assumed.merge(update.digest, uniquingKeysWith: max)
    }
    peer.digest = update.digest
    if update.wantsReply, !peer.isWaiting { peer.requestTime = update.requestTime }
    peer.isWaiting = peer.isWaiting || update.wantsReply || !log.digest.covers(update.digest)
    peers[name] = peer
    for (other, digest) in update.lagging where other != hub && !digest.covers(log.digest) {
      peers[other]?.assumed = digest
      peers[other]?.isWaiting = true
    }
    if !isBackpressured(node) { send(node) }
    scheduleRound(node)
  }

  // MARK: Retransmission

  /// Checks periodically for lost messages until all values have been acknowledged.
  private func scheduleLossCheck(_ node: isolated Node) {
    guard !isLossCheckScheduled else { return }
    isLossCheckScheduled = true
    node.after(.milliseconds(50)) {
      self.isLossCheckScheduled = false
      self.checkForLosses(node)
      if !self.hasReceived || !self.partners.allSatisfy(self.isUpToDate) {
        self.scheduleLossCheck(node)
      }
    }
  }

  private func isUpToDate(_ name: String) -> Bool {
    peers[name]?.digest.covers(log.digest) ?? true
  }

  private func checkForLosses(_ node: isolated Node) {
    guard !isBackpressured(node) else { return }
    let now = node.time
    let isRequestDue = now > lastRandomRequest + .milliseconds(500)
    var lagging: [String: Digest] = [:]
    for name in partners {
      guard var peer = peers[name] else { continue }
      if peer.digest.covers(peer.expected) {
        peer.expected = log.digest
        peer.expectedSince = now
        peers[name] = peer
      }
      let isLagging =
        now > max(peer.expectedSince, lastBackpressure) + window
        + max(.seconds(2), peer.roundTrip * 2)
      if isLagging { lagging[name] = peer.digest }
      let isLost =
        !peer.digest.covers(peer.assumed)
        && now > max(peer.lastSent, lastBackpressure) + window + peer.roundTrip + .milliseconds(50)
      if isLost || isLagging && isRequestDue {
        peers[name]?.assumed = peer.digest
        send(name, wantsReply: true, node)
      }
    }
    if isRequestDue, !lagging.isEmpty || !hasReceived {
      requestFromRandomPeer(lagging: lagging, node)
    }
  }

  /// Requests missing values from a random peer, and reports the lagging nodes to it.
  private func requestFromRandomPeer(lagging: [String: Digest] = [:], _ node: isolated Node) {
    guard let name = node.peers.randomElement(using: &node.random) else { return }
    lastRandomRequest = node.time
    // Assume that the peer has, or will receive, everything that the hub has.
    let hubDigest = peers[hub]?.digest ?? [:]
    if let digest = peers[name]?.digest {
      peers[name]?.assumed = digest.merging(hubDigest, uniquingKeysWith: max)
    }
    send(name, wantsReply: true, lagging: lagging, node)
  }
}
