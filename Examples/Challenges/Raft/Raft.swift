import FastJSONCoding
import Maelstrom

// Raft (Ongaro and Ousterhout, "In search of an understandable consensus algorithm", 2014): nodes agree on
// a log by following a leader, and a majority is enough.
//
//     term 1         term 2               term 3
//     n0 leads       n0 is not heard      n2 leads
//     ──────────────┼────────────────────┼─────────────▶
//      1  2  3  4    n1 stands, n2 too:   5  6  7
//                    no majority
//
// 1. Time is divided into terms. In each a node votes once, and one with the votes of a majority leads.
//    So there is one leader a term at most.
// 2. The leader writes entries and sends them to the others. What a majority has is committed, and stays.
//    Only an entry of the leader's own term shows it, and then all before it are committed too.
// 3. A node does not vote for one whose log ends before its own. So a leader has all that was committed.
// 4. Before a node stands, it asks whether it would be elected (a *trial*, or pre-vote). So a node that
//    returns from a partition does not end a healthy term.
// 5. A leader without answers from a majority says so, and the others may then elect a new one: its
//    links may work in one direction only.
// 6. Reads are not written to the log. The leader notes its commit index and asks whether it still
//    leads. Once a majority has answered, a read at that index or later is not stale. No clock is
//    involved.
//
// Nothing is kept on disk. A restarted node begins a new *life* without its votes and its log. It could
// vote twice in a term, or for a node that lacks entries which it had helped to commit. Therefore:
//
// 7. A node is no *member* at first. It votes only for other non-members, which is how a cluster
//    begins, and becomes a member if it voted for the cluster's first leader. Otherwise it follows
//    without being counted, proposes an entry, and becomes a member when a majority of the others has
//    committed that. The entry comes after all that the node helped to commit before. A vote from its
//    former life can then elect no one: that majority has the entry, and the candidate does not.
//
// So no answer is wrong as long as at each time more than half of the nodes are members.

/// What one node knows and says of the common log.
///
/// It does nothing by itself: it is told messages and the time, and `outbox` is what it wants to say.
struct Raft {
  enum Role { case follower, asking, candidate, leader }

  /// What a leader knows of another node.
  struct Follower {
    var life = 0
    var isMember = false
    /// An entry up to which its log is as the leader's; nil: not known yet.
    var matched: Int?
    var round = 0
    var heardAt: Duration
    /// Whether it waits for news, of entries or of how far they are committed.
    var isAwaiting = true
    /// When it was spoken to last; nil: not yet.
    var spokenAt: Duration?
    /// Whether it has answered since.
    var hasAnswered = true
  }

  /// How often each follower hears from the leader at least.
  static let heartbeat = Duration.milliseconds(75)
  /// How long a leader is missed before a node stands; each waits up to twice as long, by chance.
  static let patience = Duration.milliseconds(300)
  /// How soon a follower that has not answered is spoken to again.
  static let pause = Duration.milliseconds(20)
  /// How many entries that have been executed are kept for nodes that are behind.
  static let keptCount = 5_000
  /// The largest step between terms: more than three days of elections would take.
  private static let termStepMax = 1 << 20
  /// No log has had so many entries; there is room for as many again.
  private static let indexMax = 1 << 62

  let name: String
  let names: [String]
  let peers: [String]
  /// A number that no other life of this or another node has.
  let life: Int

  private(set) var role = Role.follower
  private(set) var term = 0
  private var vote: String?
  private(set) var isMember = false
  /// The life of the node that led the cluster first, as far as is known.
  private var founder: Int?
  /// The lives that this node has voted for when it was no member.
  private var candidates: Set<Int> = []
  private(set) var log = RaftLog()
  /// The last entry that is committed: it stays, and all before it.
  private(set) var committed = 0
  private var leader: String?

  /// The term's votes for this node, or those that it would get.
  private var supporters: Set<String> = []
  private var lives: [String: Int] = [:]
  private(set) var followers: [String: Follower] = [:]
  /// The first entry of the term in which this node leads.
  private var firstIndex = 0
  /// The number of the last question whether this node still leads, and of the last that a majority
  /// has answered.
  private(set) var round = 0
  private(set) var confirmedRound = 0

  /// Messages to be sent, with their receivers.
  var outbox: [(body: Body, receiver: String)] = []

  /// Says something to another node.
  ///
  /// The message replaces one of the same type to the same node in the outbox, unless it holds
  /// proposals.
  mutating func say(_ type: String, _ news: some Encodable & Sendable, to receiver: String) {
    if type != "propose" {
      outbox.removeAll { $0.receiver == receiver && $0.body.type == type }
    }
    outbox.append((Body(type, of: news), receiver))
  }

  private var random: NodeRandom
  private var now = Duration.zero
  /// When the leader was last heard, and when others are asked for their votes if it is not.
  private var heardAt: Duration?
  private var candidacyDue = Duration.zero
  /// Failed candidacies in a row; each lengthens the timeout, in case answers are slow.
  private var failureCount = 0

  /// - Parameter names: all nodes. The first stands at once, so that the others need not wait at first.
  init(_ name: String, of names: [String], life: Int, seed: UInt64, at now: Duration) {
    self.name = name
    self.names = names
    peers = names.filter { $0 != name }
    self.life = life
    self.now = now
    random = NodeRandom(seed: seed)
    if name != names.first {
      waitForLeader()
      candidacyDue += .seconds(1)
    }
    tick(at: now)
  }

  /// The node that leads, as far as is known; nil if none is heard, or does not hear a majority.
  var reachableLeader: String? {
    if role == .leader { return isFollowed ? name : nil }
    return hasLeader ? leader : nil
  }

  private var hasLeader: Bool { heardAt.map { now < $0 + Self.patience } ?? false }

  // MARK: Time

  /// Does what is due: to be called more often than there are heartbeats.
  mutating func tick(at now: Duration) {
    self.now = now
    if role != .leader, now >= candidacyDue { askForSupport() }
    for (name, follower) in followers {
      if let time = follower.spokenAt, now >= time + Self.heartbeat {
        followers[name]?.isAwaiting = true
      }
    }
  }

  private mutating func waitForLeader() {
    let patience = Self.patience * (1 << min(failureCount, 2))
    candidacyDue = now + patience + patience * Double.random(in: 0..<1, using: &random)
  }

  // MARK: Elections

  private func isMajority(_ count: Int) -> Bool { 2 * count > peers.count + 1 }

  /// Asks whether the others would vote for this node.
  private mutating func askForSupport() {
    waitForLeader()
    // A node that has forgotten its log, and has heard a part of it since, must not lead.
    guard isMember || log.last == Position() else { return }
    if role != .asking { supporters = [name] }
    role = .asking
    leader = nil
    ask(isTrial: true)
    if isMajority(supporters.count) { stand() }
  }

  private mutating func stand() {
    term += 1
    role = .candidate
    vote = name
    supporters = [name]
    failureCount += 1
    waitForLeader()
    ask(isTrial: false)
    if isMajority(supporters.count) { lead() }
  }

  private mutating func ask(isTrial: Bool) {
    for peer in peers {
      let request = VoteRequest(
        term: isTrial ? term + 1 : term, isTrial: isTrial, last: log.last, isMember: isMember,
        founder: founder, sender: life, life: lives[peer] ?? 0)
      say("vote", request, to: peer)
    }
  }

  mutating func receive(_ request: VoteRequest, from candidate: String, at now: Duration) {
    self.now = now
    if !request.isTrial { enter(request.term) }
    recognize(request.founder)
    var isGranted = request.last >= log.last && request.isMember == isMember
    if request.isTrial {
      isGranted = isGranted && request.term > term && reachableLeader == nil
    } else {
      // A question to a former life comes from a candidate who may have got that one's vote as well.
      isGranted =
        isGranted && request.term == term && (vote ?? candidate) == candidate
        && request.life == life
      if isGranted {
        vote = candidate
        if !isMember { candidates.insert(request.sender) }
        waitForLeader()
      }
    }
    let answer = Vote(
      term: term, candidacy: request.term, isTrial: request.isTrial, isGranted: isGranted,
      life: life)
    say("voted", answer, to: candidate)
  }

  mutating func receive(_ answer: Vote, from voter: String, at now: Duration) {
    self.now = now
    enter(answer.term)
    lives[voter] = answer.life
    guard answer.isGranted, role == (answer.isTrial ? .asking : .candidate),
      answer.candidacy == (answer.isTrial ? term + 1 : term)
    else { return }
    supporters.insert(voter)
    guard isMajority(supporters.count) else { return }
    if answer.isTrial { stand() } else { lead() }
  }

  private mutating func lead() {
    role = .leader
    isMember = true
    if founder == nil { founder = life }
    leader = name
    for peer in peers { followers[peer] = Follower(heardAt: now) }
    // Only an entry of the new term shows that those before it are committed.
    firstIndex = log.last.index + 1
    write(nil)
  }

  /// Makes this node a member of a cluster that it has helped to begin: it has forgotten nothing since.
  private mutating func recognize(_ founder: Int?) {
    guard !isMember, let founder, candidates.contains(founder) else { return }
    isMember = true
    self.founder = founder
  }

  /// Enters a term, if it is a later one.
  ///
  /// The step is limited, so that a wrong message cannot use up all term numbers.
  private mutating func enter(_ term: Int) {
    guard term > self.term else { return }
    if role != .follower { waitForLeader() }
    self.term = min(term, self.term + Self.termStepMax)
    role = .follower
    vote = nil
    leader = nil
    heardAt = nil
    followers = [:]
  }

  // MARK: Following

  /// Takes what a leader says.
  ///
  /// - Returns: whether the leader's state has taken the place of all entries up to it.
  mutating func receive(_ append: Append, from leader: String, at now: Duration) -> Bool {
    guard (0...Self.indexMax).contains(append.previous.index) else { return false }
    self.now = now
    enter(append.term)
    var matched = 0
    var hasRestarted = false
    // No other node leads in the term in which this one does.
    if append.term == term, role != .leader {
      // A leader that a majority does not answer does not keep this node from standing.
      if append.isFollowed || role == .candidate { role = .follower }
      self.leader = leader
      recognize(append.founder)
      founder = append.founder
      if append.isFollowed {
        heardAt = now
        failureCount = 0
        waitForLeader()
      }
      if append.state != nil, append.previous.index > committed {
        log.restart(after: append.previous)
        committed = append.previous.index
        hasRestarted = true
      }
      matched = take(append)
    }
    let answer = AppendReply(
      term: term, matched: matched, round: append.round, isMember: isMember, life: life)
    say("appended", answer, to: leader)
    return hasRestarted
  }

  /// Takes over entries of a leader.
  ///
  /// - Returns: an entry up to which the log is as the leader's.
  private mutating func take(_ append: Append) -> Int {
    guard log.take(append.entries, after: append.previous, committed: committed) else {
      // What is committed is the same everywhere.
      return committed
    }
    let matched = append.previous.index + append.entries.count
    committed = max(committed, min(append.committed, matched))
    return matched
  }

  /// Has this node take part again, now that an entry of its own is committed.
  mutating func join() { isMember = true }

  // MARK: Leading

  /// Writes an entry, if this node leads.
  mutating func write(_ proposal: Proposal?) {
    log.append(Entry(term: term, proposal: proposal))
    for peer in peers { followers[peer]?.isAwaiting = true }
    commit()
  }

  /// Begins to find out whether this node still leads: it does if `confirmedRound` reaches the number.
  mutating func beginRound() -> Int {
    round += 1
    for peer in peers { followers[peer]?.isAwaiting = true }
    confirm()
    return round
  }

  /// A node that has executed all up to this entry reads nothing stale, if this node still leads.
  ///
  /// What earlier leaders had committed, but not told, stands before the first entry of this term.
  var readIndex: Int { max(committed, firstIndex) }

  mutating func receive(_ answer: AppendReply, from name: String, at now: Duration) {
    self.now = now
    enter(answer.term)
    guard role == .leader, answer.term == term, var follower = followers[name] else { return }
    if follower.life != answer.life { follower = Follower(life: answer.life, heardAt: now) }
    follower.heardAt = now
    follower.isMember = answer.isMember
    follower.round = max(follower.round, answer.round)
    if (0...log.last.index).contains(answer.matched), answer.matched > follower.matched ?? -1 {
      follower.matched = answer.matched
      // A follower that gets no further hears more with the next heartbeat, and not at once.
      if answer.matched < log.last.index { follower.isAwaiting = true }
    }
    follower.hasAnswered = true
    followers[name] = follower
    confirm()
    commit()
  }

  /// The highest value that a majority has reached, each member with its own.
  private func majority(_ own: Int, _ value: (Follower) -> Int) -> Int {
    let values = [own] + followers.values.map { $0.isMember ? value($0) : 0 }
    return values.sorted(by: >)[(peers.count + 1) / 2]
  }

  private mutating func confirm() {
    confirmedRound = max(confirmedRound, majority(round, \.round))
  }

  private mutating func commit() {
    let index = majority(log.last.index) { $0.matched ?? 0 }
    guard index > committed, log.term(at: index) == term else { return }
    // A node that has asked for one of these entries waits to hear of it.
    let lives = Set(log.entries(committed..<index).compactMap { $0.proposal?.life })
    for (name, follower) in followers where lives.contains(follower.life) {
      followers[name]?.isAwaiting = true
    }
    committed = index
  }

  /// Whether a majority has answered of late, so that this node may hope to get something done.
  private var isFollowed: Bool {
    let patience = Self.patience * (2 << min(failureCount, 2))
    return isMajority(1 + followers.values.filter { now < $0.heardAt + patience }.count)
  }

  /// Sends one message to each follower that waits for news.
  ///
  /// The message holds all entries that the follower has not confirmed, so loss and reordering do no
  /// harm. A follower that has not answered gets the next message only after a pause.
  ///
  /// - Parameter state: makes the state after all entries that have been executed, and says which was the
  ///   last.
  mutating func speak(state: () -> (Position, RawJSON)) {
    guard role == .leader else { return }
    let isFollowed = isFollowed
    for peer in peers {
      guard var follower = followers[peer], follower.isAwaiting,
        follower.hasAnswered || follower.spokenAt.map({ now >= $0 + Self.pause }) ?? true
      else { continue }
      // If its log is unknown, probe with the end of this one.
      var previous = Position(index: follower.matched ?? log.last.index)
      var content: RawJSON?
      if let term = log.term(at: previous.index) {
        previous.term = term
      } else {
        (previous, content) = state()
      }
      let append = Append(
        term: term, previous: previous, entries: log.nextEntries(after: previous.index),
        committed: committed, round: round, isFollowed: isFollowed, founder: founder, state: content
      )
      say("append", append, to: peer)
      follower.isAwaiting = false
      follower.spokenAt = now
      follower.hasAnswered = false
      followers[peer] = follower
    }
  }

  /// Gives up old entries that have been executed.
  mutating func removeEntries(executed: Int) {
    guard log.count > 2 * Self.keptCount else { return }
    log.removeEntries(upTo: executed - Self.keptCount)
  }
}
