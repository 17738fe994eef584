import FastJSONCoding
import Maelstrom

// Raft (Ongaro and Ousterhout, "In search of an understandable consensus algorithm", 2014): nodes agree on
// a log by following a leader, and a majority is enough.
//
//     term 1         term 2               term 3
//     n0 leads       n0 is unreachable    n2 leads
//     ──────────────┼────────────────────┼─────────────▶
//      1  2  3  4    n1 and n2 both run:  5  6  7
//                    no majority
//
// 1. Time is divided into terms. A node votes once per term, and a candidate with a majority of the
//    votes becomes the leader. Each term therefore has at most one leader.
// 2. The leader appends entries and replicates them. An entry of its own term is committed once a
//    majority has it, and that also commits all earlier entries.
// 3. A node does not vote for a candidate whose log is behind its own, so a leader has all
//    committed entries.
// 4. Before a node starts an election, it asks whether it would win (a pre-vote). A node that
//    returns from a partition therefore does not disrupt a healthy term.
// 5. A leader that gets no replies from a majority reports that, and the followers may then elect a
//    new one. This handles links that work in only one direction.
// 6. Reads are not written to the log. The leader records its commit index (the read index) and
//    confirms with a majority that it still leads. A read at that index or later is then not stale.
//    No clock is involved.
//
// Nothing is stored on disk. A restarted node is a new incarnation without its votes and its log.
// It could vote twice in a term, or for a node that lacks entries which it had helped to commit.
// Therefore:
//
// 7. A node starts as a non-member. It votes only for other non-members, which is how a cluster
//    bootstraps, and becomes a member if it voted for the cluster's first leader (the founder).
//    Otherwise it follows without counting towards a majority, proposes an entry, and becomes a
//    member when a majority of the others has committed it. That entry follows everything that the
//    node helped to commit before. A vote of its former incarnation can then elect no one, because
//    that majority has the entry and the candidate does not.
//
// Replies are therefore correct as long as more than half of the nodes are members at all times.

/// The Raft state of one node.
///
/// It performs no I/O: the caller passes in messages and the time, and sends the contents of
/// `outbox`.
struct Raft {
  enum Role { case follower, preCandidate, candidate, leader }

  /// The state that a leader tracks for one follower.
  struct Follower {
    var incarnation = 0
    var isMember = false
    /// The index up to which its log matches the leader's, or nil if that is not known yet.
    var matched: Int?
    var round = 0
    var lastContact: Duration
    /// Whether it should be sent new entries, a new commit index or a heartbeat.
    var needsAppend = true
    /// The time of the last message to it, if any.
    var lastSent: Duration?
    /// Whether it has replied since that message.
    var hasReplied = true
  }

  /// The maximum interval between two messages to a follower.
  static let heartbeat = Duration.milliseconds(75)
  /// The minimum election timeout; each node waits for a random time of up to twice as long.
  static let electionTimeout = Duration.milliseconds(300)
  /// The minimum interval between messages to a follower that has not replied.
  static let retryInterval = Duration.milliseconds(20)
  /// The number of executed entries that are retained for lagging followers.
  static let retainedEntryCount = 5_000
  /// The largest accepted step between terms, which is more than three days of elections.
  private static let termStepMax = 1 << 20
  /// A bound that no log reaches and that is far from overflow.
  private static let indexMax = 1 << 62

  let name: String
  let names: [String]
  let peers: [String]
  /// A random number that identifies this incarnation of the node.
  let incarnation: Int

  private(set) var role = Role.follower
  private(set) var term = 0
  private var vote: String?
  private(set) var isMember = false
  /// The incarnation of the cluster's first leader, if it is known.
  private var founder: Int?
  /// The incarnations that this node voted for while it was not a member.
  private var candidates: Set<Int> = []
  private(set) var log = RaftLog()
  /// The commit index.
  private(set) var committed = 0
  private var leader: String?

  /// The nodes that have granted this node's current vote or pre-vote.
  private var votes: Set<String> = []
  private var incarnations: [String: Int] = [:]
  private(set) var followers: [String: Follower] = [:]
  /// The first entry of the term in which this node leads.
  private var firstIndex = 0
  /// The number of the latest round of leadership confirmation, and of the latest one that a
  /// majority has answered.
  private(set) var round = 0
  private(set) var confirmedRound = 0

  /// Messages to be sent, with their receivers.
  var outbox: [(body: Body, receiver: String)] = []

  /// Queues a message to another node.
  ///
  /// The message replaces one of the same type to the same node in the outbox, unless it holds
  /// proposals.
  mutating func send(_ type: String, _ payload: some Encodable & Sendable, to receiver: String) {
    if type != "propose" {
      outbox.removeAll { $0.receiver == receiver && $0.body.type == type }
    }
    outbox.append((Body(type, of: payload), receiver))
  }

  private var random: NodeRandom
  private var now = Duration.zero
  /// The time of the last message from the leader, and the time at which the election timer
  /// expires.
  private var lastContact: Duration?
  private var electionDeadline = Duration.zero
  /// The number of consecutive failed elections; each lengthens the timeout, in case replies are
  /// slow.
  private var failureCount = 0

  /// Creates a node of the cluster `names`.
  ///
  /// The first node starts an election at once, so that a new cluster need not wait for a timeout.
  init(_ name: String, of names: [String], incarnation: Int, seed: UInt64, at now: Duration) {
    self.name = name
    self.names = names
    peers = names.filter { $0 != name }
    self.incarnation = incarnation
    self.now = now
    random = NodeRandom(seed: seed)
    if name != names.first {
      resetElectionTimer()
      electionDeadline += .seconds(1)
    }
    tick(at: now)
  }

  /// The current leader, or nil if none is reachable or it has lost its majority.
  var reachableLeader: String? {
    if role == .leader { return hasQuorum ? name : nil }
    return hasLeader ? leader : nil
  }

  private var hasLeader: Bool { lastContact.map { now < $0 + Self.electionTimeout } ?? false }

  // MARK: Time

  /// Runs expired timers; call it more often than the heartbeat interval.
  mutating func tick(at now: Duration) {
    self.now = now
    if role != .leader, now >= electionDeadline { startPreVote() }
    for (name, follower) in followers {
      if let time = follower.lastSent, now >= time + Self.heartbeat {
        followers[name]?.needsAppend = true
      }
    }
  }

  private mutating func resetElectionTimer() {
    let timeout = Self.electionTimeout * (1 << min(failureCount, 2))
    electionDeadline = now + timeout + timeout * Double.random(in: 0..<1, using: &random)
  }

  // MARK: Elections

  private func isMajority(_ count: Int) -> Bool { 2 * count > peers.count + 1 }

  /// Asks whether the other nodes would vote for this one.
  private mutating func startPreVote() {
    resetElectionTimer()
    // A restarted node that has received only part of the log must not lead.
    guard isMember || log.last == Position() else { return }
    if role != .preCandidate { votes = [name] }
    role = .preCandidate
    leader = nil
    requestVotes(isPreVote: true)
    if isMajority(votes.count) { startElection() }
  }

  private mutating func startElection() {
    term += 1
    role = .candidate
    vote = name
    votes = [name]
    failureCount += 1
    resetElectionTimer()
    requestVotes(isPreVote: false)
    if isMajority(votes.count) { becomeLeader() }
  }

  private mutating func requestVotes(isPreVote: Bool) {
    for peer in peers {
      let request = VoteRequest(
        term: isPreVote ? term + 1 : term, isPreVote: isPreVote, last: log.last, isMember: isMember,
        founder: founder, sender: incarnation, incarnation: incarnations[peer] ?? 0)
      send("vote", request, to: peer)
    }
  }

  mutating func receive(_ request: VoteRequest, from candidate: String, at now: Duration) {
    self.now = now
    if !request.isPreVote { advanceTerm(request.term) }
    recognize(request.founder)
    var isGranted = request.last >= log.last && request.isMember == isMember
    if request.isPreVote {
      isGranted = isGranted && request.term > term && reachableLeader == nil
    } else {
      // If the request names a former incarnation, the candidate may already have that one's vote.
      isGranted =
        isGranted && request.term == term && (vote ?? candidate) == candidate
        && request.incarnation == incarnation
      if isGranted {
        vote = candidate
        if !isMember { candidates.insert(request.sender) }
        resetElectionTimer()
      }
    }
    let reply = Vote(
      term: term, candidacy: request.term, isPreVote: request.isPreVote, isGranted: isGranted,
      incarnation: incarnation)
    send("voted", reply, to: candidate)
  }

  mutating func receive(_ reply: Vote, from voter: String, at now: Duration) {
    self.now = now
    advanceTerm(reply.term)
    incarnations[voter] = reply.incarnation
    guard reply.isGranted, role == (reply.isPreVote ? .preCandidate : .candidate),
      reply.candidacy == (reply.isPreVote ? term + 1 : term)
    else { return }
    votes.insert(voter)
    guard isMajority(votes.count) else { return }
    if reply.isPreVote { startElection() } else { becomeLeader() }
  }

  private mutating func becomeLeader() {
    role = .leader
    isMember = true
    if founder == nil { founder = incarnation }
    leader = name
    for peer in peers { followers[peer] = Follower(lastContact: now) }
    // Only an entry of the new term can commit the earlier ones.
    firstIndex = log.last.index + 1
    write(nil)
  }

  /// Makes this node a member if it voted for the founder, since it has then lost no state.
  private mutating func recognize(_ founder: Int?) {
    guard !isMember, let founder, candidates.contains(founder) else { return }
    isMember = true
    self.founder = founder
  }

  /// Advances to `term`, if it is later than the current one.
  ///
  /// The step is limited, so that a corrupt message cannot exhaust the term numbers.
  private mutating func advanceTerm(_ term: Int) {
    guard term > self.term else { return }
    if role != .follower { resetElectionTimer() }
    self.term = min(term, self.term + Self.termStepMax)
    role = .follower
    vote = nil
    leader = nil
    lastContact = nil
    followers = [:]
  }

  // MARK: Following

  /// Handles a leader's append message.
  ///
  /// - Returns: whether the message's snapshot has replaced the log.
  mutating func receive(_ append: Append, from leader: String, at now: Duration) -> Bool {
    guard (0...Self.indexMax).contains(append.previous.index) else { return false }
    self.now = now
    advanceTerm(append.term)
    var matched = 0
    var hasInstalledSnapshot = false
    // A term has only one leader, so a leader ignores appends of its own term.
    if append.term == term, role != .leader {
      // A leader without a quorum does not suppress elections.
      if append.hasQuorum || role == .candidate { role = .follower }
      self.leader = leader
      recognize(append.founder)
      founder = append.founder
      if append.hasQuorum {
        lastContact = now
        failureCount = 0
        resetElectionTimer()
      }
      if append.state != nil, append.previous.index > committed {
        log.restart(after: append.previous)
        committed = append.previous.index
        hasInstalledSnapshot = true
      }
      matched = merge(append)
    }
    let reply = AppendReply(
      term: term, matched: matched, round: append.round, isMember: isMember,
      incarnation: incarnation)
    send("appended", reply, to: leader)
    return hasInstalledSnapshot
  }

  /// Merges a leader's entries into the log.
  ///
  /// - Returns: the index up to which the log matches the leader's.
  private mutating func merge(_ append: Append) -> Int {
    guard log.merge(append.entries, after: append.previous, committed: committed) else {
      // Committed entries match on all nodes.
      return committed
    }
    let matched = append.previous.index + append.entries.count
    committed = max(committed, min(append.committed, matched))
    return matched
  }

  /// Makes this node a member, now that one of its own entries is committed.
  mutating func join() { isMember = true }

  // MARK: Leading

  /// Appends an entry; only the leader may call this.
  mutating func write(_ proposal: Proposal?) {
    log.append(Entry(term: term, proposal: proposal))
    for peer in peers { followers[peer]?.needsAppend = true }
    commit()
  }

  /// Starts a round of leadership confirmation, which succeeds when `confirmedRound` reaches the
  /// returned number.
  mutating func beginRound() -> Int {
    round += 1
    for peer in peers { followers[peer]?.needsAppend = true }
    confirm()
    return round
  }

  /// The index up to which a node must have executed the log to serve a read, provided that this
  /// node still leads.
  ///
  /// Entries that earlier leaders committed without announcing it precede this term's first entry.
  var readIndex: Int { max(committed, firstIndex) }

  mutating func receive(_ reply: AppendReply, from name: String, at now: Duration) {
    self.now = now
    advanceTerm(reply.term)
    guard role == .leader, reply.term == term, var follower = followers[name] else { return }
    if follower.incarnation != reply.incarnation {
      follower = Follower(incarnation: reply.incarnation, lastContact: now)
    }
    follower.lastContact = now
    follower.isMember = reply.isMember
    follower.round = max(follower.round, reply.round)
    if (0...log.last.index).contains(reply.matched), reply.matched > follower.matched ?? -1 {
      follower.matched = reply.matched
      // Send more at once only if the follower made progress; otherwise wait for the heartbeat.
      if reply.matched < log.last.index { follower.needsAppend = true }
    }
    follower.hasReplied = true
    followers[name] = follower
    confirm()
    commit()
  }

  /// Returns the highest value that a majority has reached; non-members count as 0.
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
    // The nodes that proposed these entries are waiting for the new commit index.
    let incarnations = Set(log.entries(committed..<index).compactMap { $0.proposal?.incarnation })
    for (name, follower) in followers where incarnations.contains(follower.incarnation) {
      followers[name]?.needsAppend = true
    }
    committed = index
  }

  /// Whether a majority has replied recently, so that this leader can make progress.
  private var hasQuorum: Bool {
    let timeout = Self.electionTimeout * (2 << min(failureCount, 2))
    return isMajority(1 + followers.values.filter { now < $0.lastContact + timeout }.count)
  }

  /// Sends one append message to each follower that needs one.
  ///
  /// The message holds all entries that the follower has not confirmed, so loss and reordering do no
  /// harm. A follower that has not answered gets the next message only after a pause.
  ///
  /// - Parameter state: returns a snapshot of the state machine and the last entry that it
  ///   includes.
  mutating func sendAppends(state: () -> (Position, RawJSON)) {
    guard role == .leader else { return }
    let hasQuorum = hasQuorum
    for peer in peers {
      guard var follower = followers[peer], follower.needsAppend,
        follower.hasReplied || follower.lastSent.map({ now >= $0 + Self.retryInterval }) ?? true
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
        committed: committed, round: round, hasQuorum: hasQuorum, founder: founder, state: content
      )
      send("append", append, to: peer)
      follower.needsAppend = false
      follower.lastSent = now
      follower.hasReplied = false
      followers[peer] = follower
    }
  }

  /// Compacts the log by discarding old executed entries.
  mutating func removeEntries(executed: Int) {
    guard log.count > 2 * Self.retainedEntryCount else { return }
    log.removeEntries(upTo: executed - Self.retainedEntryCount)
  }
}
