import FastJSONCoding
import Maelstrom

// One node is the hub: it hears what is new and tells all others, once a window.
//
//     n3 ──17──▶ n0   n8 ──42──▶ n0        at once, or just before the hub speaks next
//                n0 ──17, 42──▶ n1, n2, …   a window after it spoke last
//
// That takes few messages and little time, but each of them may be lost. So every message says how much
// of each node's news its sender has, and a node that hears less than it told knows what is missing:
//
// 1. A node that hears that it lacks something, or is asked, answers at once; the other then tells the rest.
// 2. A node that has told something, and half a second later has not heard that it arrived, tells it again.
// 3. A node whose partner does not catch up for two seconds tells any other node all that may be missing,
//    and which nodes lack it: and that one tells those.
//
// By the last rule every value reaches every node as long as there is a path from each node to each
// other, even over one-way links. A node that has v keeps telling others until the hub confirms v, so v
// reaches the hub. The hub keeps telling the nodes that hear it which nodes lack v, and they pass it
// on.
//
// A busy Maelstrom reads a node's output slowly. While earlier messages wait there, the node sends no
// news, which would only delay replies to clients. That time does not count towards a timeout.

/// What nodes tell each other.
private struct News: Codable, Sendable {
  /// How much the sender has.
  let has: Digest
  /// What the receiver lacks, as far as the sender knows.
  let chapters: [Chapter]
  /// Whether the sender wants to hear how much the receiver has, and what it lacks itself.
  let asks: Bool
  /// When it asks, in milliseconds by its own clock.
  let askedAt: Int?
  /// The `askedAt` of the receiver's oldest question that this answers.
  let answers: Int?
  /// In how many milliseconds the sender tells what is new next.
  let pause: Int
  /// Nodes that seem to be cut off from the sender, and how much they have.
  let behind: [String: Digest]
}

/// What a node knows of another one.
private struct GossipPeer {
  /// How much it has, by its own last word.
  var digest: Digest = [:]
  /// How much it has if all that it was told arrives.
  var assumed: Digest = [:]
  /// When it was told something last.
  var toldAt = Duration.zero
  /// How much it should have by now, and since when this node has had that much.
  var due: Digest = [:]
  var dueSince = Duration.zero
  /// Whether it waits for an answer, and to which question.
  var isWaiting = false
  var question: Int?
  /// How long an answer of its takes; longer if its output is read slowly.
  var roundTrip = Gossip.roundTrip

  /// Whether it lacks something that is not on its way there.
  func lacks(_ digest: Digest) -> Bool { !assumed.covers(digest) }
}

/// Spreads the messages of a node's log to all others.
final class Gossip {
  private(set) var log = HeardMessages()
  /// How long news is gathered at most before the hub tells it.
  private let window: Duration
  /// The node's name, and a number that tells it from the one that it was before a restart.
  private var origin = ""
  private var hub = ""
  private var peers: [String: GossipPeer] = [:]
  /// The nodes that this one tells what is new: the hub tells all others, and they tell the hub.
  private var partners: [String] = []
  /// When the hub speaks next, as far as the node knows.
  private var nextWindow = Duration.zero
  private var isTelling = false
  private var isWatching = false
  /// When earlier messages were last seen to wait for being read.
  private var heldUpAt = Duration.seconds(-10)
  /// When the node has last asked any other.
  private var askedAt = Duration.zero
  private var hasHeard = false

  /// How long a message and its answer may be under way before they seem lost.
  ///
  /// Maelstrom's challenges have 100 ms each way. If it takes longer, that is measured.
  fileprivate static let roundTrip = Duration.milliseconds(250)

  /// The upper limit of a measured round trip.
  private static let longestRoundTrip = Duration.seconds(10)

  /// How long before the hub speaks the others tell it what is new, if windows are longer than that.
  ///
  /// The way there, and the way that the hub's last message had, take 200 ms in Maelstrom's challenges; a busy
  /// machine adds to it. What comes late waits for a whole window.
  private static let headStart = Duration.milliseconds(300)

  /// How many nodes are told something at once if the output is read slowly.
  private static let fewCount = 4

  /// How long the others wait at least between two messages to the hub, so that under load many values
  /// share one.
  private static let breath = Duration.milliseconds(20)

  init(on node: isolated Node, window: Duration) {
    self.window = window
    node.onInit { self.begin(node) }
    node.onNews("news") { self.hear($0, from: $1, node) }
  }

  private func begin(_ node: isolated Node) {
    origin = "\(node.name)/\(Int.random(in: 0..<1_000_000, using: &node.random))"
    hub = node.names[0]
    partners = node.name == hub ? node.peers : [hub]
    for name in node.peers { peers[name] = GossipPeer() }
    // A node that was started again has lost everything.
    askAnybody(node)
  }

  /// Adds a message of a client's.
  ///
  /// - Throws: error 12 if it cannot be sent to other nodes.
  func add(_ message: RawJSON, _ node: isolated Node) throws(RPCError) {
    try message.requireTellable()
    log.add(message, of: origin)
    passOn(node)
  }

  // MARK: Telling

  /// Tells the partners what is new to them, when it is time.
  private func passOn(after delay: Duration = .zero, _ node: isolated Node) {
    guard !isTelling,
      partners.contains(where: lacksNews) || peers.values.contains(where: \.isWaiting)
    else { return }
    isTelling = true
    node.after(max(delay, pause(node))) {
      self.isTelling = false
      guard !self.isHeldUp(node) else { return self.passOn(after: Self.breath, node) }
      if node.name == self.hub { self.nextWindow = node.time + self.window }
      self.tell(node) { self.partners.contains($0) && self.lacksNews($0) }
    }
  }

  private func lacksNews(_ name: String) -> Bool { peers[name]?.lacks(log.digest) ?? false }

  /// Whether earlier messages wait to be read.
  private func isHeldUp(_ node: isolated Node) -> Bool {
    guard node.isOutputWaiting() else { return false }
    heldUpAt = node.time
    return true
  }

  /// Tells the nodes that wait for an answer, and those for which a condition holds.
  ///
  /// If the output is read slowly only a few are told at once, so that replies to clients wait behind few
  /// lines.
  private func tell(_ node: isolated Node, where isMeant: (String) -> Bool = { _ in false }) {
    var names = node.names.filter { peers[$0]?.isWaiting == true || isMeant($0) }
    let isLimited = names.count > Self.fewCount && node.time < heldUpAt + .seconds(1)
    if isLimited {
      names.sort { peers[$0]?.toldAt ?? .zero < peers[$1]?.toldAt ?? .zero }
      names.removeSubrange(Self.fewCount...)
    }
    for name in names {
      guard let peer = peers[name] else { continue }
      tell(name, asks: peer.isWaiting && !log.digest.covers(peer.digest), node)
    }
    if isLimited { passOn(node) }
  }

  /// How long news is gathered from now on.
  private func pause(_ node: isolated Node) -> Duration {
    let now = node.time
    guard node.name != hub else { return max(nextWindow - now, .zero) }
    // What arrives just before the hub speaks has not waited there; long windows are worth that.
    guard window > Self.headStart else {
      return max((peers[hub]?.toldAt ?? .zero) + Self.breath - now, .zero)
    }
    let slot = nextWindow - Self.headStart
    return [slot, slot + window].first { $0 >= now }.map { $0 - now } ?? .zero
  }

  private func tell(
    _ name: String, asks: Bool = false, behind: [String: Digest] = [:], _ node: isolated Node
  ) {
    guard var peer = peers[name] else { return }
    let chapters = log.chapters(beyond: peer.assumed)
    for chapter in chapters {
      peer.assumed[chapter.origin] = chapter.start + chapter.messages.count
    }
    peer.toldAt = node.time
    let question = peer.question
    peer.question = nil
    peer.isWaiting = false
    peers[name] = peer
    watch(node)
    let news = News(
      has: log.digest, chapters: chapters, asks: asks,
      askedAt: asks ? Int(node.time / .milliseconds(1)) : nil, answers: question,
      pause: Int(max(nextWindow - node.time, .zero) / .milliseconds(1)), behind: behind)
    node.send(Body("news", of: news), to: name)
  }

  // MARK: Hearing

  private func hear(_ news: News, from name: String, _ node: isolated Node) {
    guard var peer = peers[name] else { return }
    hasHeard = true
    if name == hub { nextWindow = node.time + min(.milliseconds(news.pause), window) }
    for chapter in news.chapters { log.take(chapter) }
    if let question = news.answers {
      let time = node.time - .milliseconds(question)
      peer.roundTrip = min(max(time, Self.roundTrip), Self.longestRoundTrip)
    }
    // A node that asks has not got what it was told; one that has less than before was started again.
    if news.asks || !news.has.covers(peer.digest) {
      peer.assumed = news.has
    } else {
      peer.assumed.merge(news.has, uniquingKeysWith: max)
    }
    peer.digest = news.has
    if news.asks, !peer.isWaiting { peer.question = news.askedAt }
    peer.isWaiting = peer.isWaiting || news.asks || !log.digest.covers(news.has)
    peers[name] = peer
    for (other, digest) in news.behind where other != hub && !digest.covers(log.digest) {
      peers[other]?.assumed = digest
      peers[other]?.isWaiting = true
    }
    if !isHeldUp(node) { tell(node) }
    passOn(node)
  }

  // MARK: What got lost

  /// Looks for losses from now on, until everything has arrived.
  private func watch(_ node: isolated Node) {
    guard !isWatching else { return }
    isWatching = true
    node.after(.milliseconds(50)) {
      self.isWatching = false
      self.lookForLosses(node)
      if !self.hasHeard || !self.partners.allSatisfy(self.isUpToDate) { self.watch(node) }
    }
  }

  private func isUpToDate(_ name: String) -> Bool {
    peers[name]?.digest.covers(log.digest) ?? true
  }

  private func lookForLosses(_ node: isolated Node) {
    guard !isHeldUp(node) else { return }
    let now = node.time
    let isTimeToAsk = now > askedAt + .milliseconds(500)
    var behind: [String: Digest] = [:]
    for name in partners {
      guard var peer = peers[name] else { continue }
      if peer.digest.covers(peer.due) {
        peer.due = log.digest
        peer.dueSince = now
        peers[name] = peer
      }
      let isBehind =
        now > max(peer.dueSince, heldUpAt) + window + max(.seconds(2), peer.roundTrip * 2)
      if isBehind { behind[name] = peer.digest }
      let isLost =
        !peer.digest.covers(peer.assumed)
        && now > max(peer.toldAt, heldUpAt) + window + peer.roundTrip + .milliseconds(50)
      if isLost || isBehind && isTimeToAsk {
        peers[name]?.assumed = peer.digest
        tell(name, asks: true, node)
      }
    }
    if isTimeToAsk, !behind.isEmpty || !hasHeard { askAnybody(behind: behind, node) }
  }

  /// Asks some other node for what is missing here, and tells it what others may lack.
  private func askAnybody(behind: [String: Digest] = [:], _ node: isolated Node) {
    guard let name = node.peers.randomElement(using: &node.random) else { return }
    askedAt = node.time
    // What the hub has, the others have as well, or will hear of it.
    let supposed = peers[hub]?.digest ?? [:]
    if let digest = peers[name]?.digest {
      peers[name]?.assumed = digest.merging(supposed, uniquingKeysWith: max)
    }
    tell(name, asks: true, behind: behind, node)
  }
}
