import FastJSONCoding
import Maelstrom

// A client may send a request to any node. That node proposes it for the replicated log, and
// replies when it executes the entry itself:
//
//     client ─▶ n1 ──propose─▶ n0, the leader ──append─▶ all ─ … committed ─▶ n1 executes ─▶ client
//
// 1. A proposal is retransmitted until it is executed, also to a new leader. Its sequence number
//    ensures that it is executed only once.
// 2. A read is not written to the log. The node asks the leader for a read index, and replies from
//    its own state once it has executed the log up to that index.
// 3. A client gets a definite error only if its request has not left this node. Otherwise the outcome
//    is unknown, and the client gets no answer.

/// One node's copy of a state machine, and the requests of its clients.
struct RaftServer<Machine: StateMachine> {
  /// The executed proposals of one node incarnation, for deduplication.
  private struct Session: Codable {
    var oldest = 0
    var executed: Set<Int> = []

    /// Marks a proposal as executed; false if it was executed before or is no longer wanted.
    mutating func markExecuted(_ proposal: Proposal) -> Bool {
      guard proposal.number >= oldest, executed.insert(proposal.number).inserted else {
        return false
      }
      if proposal.oldest > oldest {
        oldest = proposal.oldest
        executed = executed.filter { $0 >= proposal.oldest }
      }
      return true
    }
  }

  private struct State: Codable {
    var machine = Machine()
    var sessions: [Int: Session] = [:]

    var encoded: RawJSON {
      do { return try RawJSON(encoding: self) } catch {
        preconditionFailure("the state must be encodable: \(error)")
      }
    }
  }

  /// A proposal of this node that has not been executed.
  private struct PendingProposal {
    let proposal: Proposal
    let message: Message?
    let created: Duration
    /// The leader to which it was last sent, and when.
    var leader: String?
    var lastSent = Duration.zero
  }

  /// A read of a client of this node.
  private struct Read {
    let number: Int
    let request: Machine.Request
    let message: Message
    let created: Duration
    /// The read index, or nil until the leader has supplied it.
    var index: Int?

    func isReady(_ executed: Int) -> Bool { index.map { $0 <= executed } ?? false }
  }

  /// A request for a read index, or the leader's reply, which fills in `index`.
  struct ReadIndexRequest: Codable {
    let incarnation: Int
    let number: Int
    var index = 0

    private enum CodingKeys: String, CodingKey {
      case incarnation = "life"
      case number, index
    }
  }

  /// The time after which no client is still waiting.
  private static var clientTimeout: Duration { .milliseconds(4_500) }
  /// The interval at which a message to the leader is retransmitted.
  private static var retryInterval: Duration { .milliseconds(500) }

  var raft: Raft
  private var state = State()
  /// The last entry that was executed.
  private var executed = Position()
  private var lastNumber = 0
  private var pendingProposals: [Int: PendingProposal] = [:]
  /// The numbers of the pending proposals that must be sent to the leader.
  private var unsent: [Int] = []
  private var reads: [Read] = []
  private var lastReadIndexRequest: (number: Int, leader: String, time: Duration)?
  private var readIndexRequests:
    [(request: ReadIndexRequest, requester: String, round: Int, term: Int)] = []

  /// The replies to send to clients.
  var replies: [(message: Message, result: Result<Body, RPCError>)] = []

  init(_ raft: Raft) { self.raft = raft }

  // MARK: Clients

  /// Handles a client's request.
  mutating func receive(_ message: Message, at now: Duration) throws {
    let request = try Machine.request(message)
    if raft.term == 0, let first = raft.names.first, first != raft.name {
      // The first node holds back its messages until it has received one, so send it one.
      raft.send("ask", ReadIndexRequest(incarnation: raft.incarnation, number: 0), to: first)
    }
    if Machine.isRead(request) {
      lastNumber += 1
      reads.append(Read(number: lastNumber, request: request, message: message, created: now))
    } else {
      let content = try RawJSON(encoding: request)
      try content.requireReplicable()
      propose(content, message, at: now)
    }
  }

  private mutating func propose(_ request: RawJSON?, _ message: Message?, at now: Duration) {
    lastNumber += 1
    let proposal = Proposal(
      incarnation: raft.incarnation, number: lastNumber,
      oldest: pendingProposals.keys.min() ?? lastNumber,
      request: request)
    pendingProposals[lastNumber] = PendingProposal(
      proposal: proposal, message: message, created: now)
    unsent.append(lastNumber)
  }

  // MARK: Other nodes

  /// Handles proposals that another node has forwarded.
  mutating func receive(_ proposals: [Proposal]) {
    guard raft.role == .leader else { return }
    // An entry that followers cannot decode would block all later ones.
    for proposal in proposals where proposal.request?.isReplicable ?? true { raft.write(proposal) }
  }

  /// Handles a leader's append message.
  ///
  /// - Throws: if its snapshot cannot be decoded; the state is then unchanged.
  mutating func receive(_ append: Append, from leader: String, at now: Duration) throws {
    let isBehind = append.previous.index > raft.committed
    let state = isBehind ? try append.state?.decode(State.self) : nil
    if raft.receive(append, from: leader, at: now), let state { install(state) }
  }

  /// Handles a request for a read index, or the reply to this node's own request.
  mutating func receive(_ request: ReadIndexRequest, from name: String) {
    if request.incarnation == raft.incarnation {
      applyReadIndex(request)
    } else if raft.role == .leader {
      confirmLeadership(request, for: name)
    }
  }

  private mutating func confirmLeadership(_ request: ReadIndexRequest, for requester: String) {
    var request = request
    request.index = raft.readIndex
    readIndexRequests.append((request, requester, raft.beginRound(), raft.term))
  }

  private mutating func applyReadIndex(_ reply: ReadIndexRequest) {
    for index in reads.indices where reads[index].number <= reply.number {
      if reads[index].index == nil { reads[index].index = reply.index }
    }
    if let number = lastReadIndexRequest?.number, number <= reply.number {
      lastReadIndexRequest = nil
    }
  }

  // MARK: Processing

  /// Runs timers, sends pending messages and executes committed entries.
  ///
  /// Call it after each message or batch of messages.
  mutating func process(at now: Duration) {
    raft.tick(at: now)
    if let leader = raft.reachableLeader { sendPending(leader, at: now) }
    replyToReadIndexRequests()
    execute()
    expireRequests(at: now)
    let (executed, state) = (executed, state)
    raft.sendAppends { (executed, state.encoded) }
    raft.removeEntries(executed: executed.index)
  }

  /// Sends pending proposals and read index requests to the leader, which may be this node.
  private mutating func sendPending(_ leader: String, at now: Duration) {
    if !raft.isMember, !pendingProposals.values.contains(where: { $0.message == nil }) {
      propose(nil, nil, at: now)
    }
    for (number, pending) in pendingProposals where pending.leader != nil {
      if pending.leader != leader || pending.lastSent + Self.retryInterval <= now {
        unsent.append(number)
      }
    }
    var proposals: [Proposal] = []
    for number in unsent.sorted() {
      guard let proposal = pendingProposals[number]?.proposal else { continue }
      proposals.append(proposal)
      pendingProposals[number]?.leader = leader
      pendingProposals[number]?.lastSent = now
    }
    unsent = []
    if leader == raft.name {
      receive(proposals)
    } else if !proposals.isEmpty {
      raft.send("propose", Proposals(proposals: proposals), to: leader)
    }
    requestReadIndex(leader, at: now)
  }

  private mutating func requestReadIndex(_ leader: String, at now: Duration) {
    guard let last = reads.last, last.index == nil else { return }
    if let lastReadIndexRequest, lastReadIndexRequest.leader == leader,
      lastReadIndexRequest.number >= last.number,
      now < lastReadIndexRequest.time + Self.retryInterval
    {
      return
    }
    lastReadIndexRequest = (last.number, leader, now)
    let request = ReadIndexRequest(incarnation: raft.incarnation, number: last.number)
    if leader == raft.name {
      confirmLeadership(request, for: leader)
    } else {
      raft.send("ask", request, to: leader)
    }
  }

  /// Answers the read index requests for which a majority has confirmed this node's leadership.
  private mutating func replyToReadIndexRequests() {
    // A node that leads again in a later term may have missed entries in between.
    readIndexRequests.removeAll { raft.role != .leader || $0.term != raft.term }
    while let (request, requester, round, _) = readIndexRequests.first, round <= raft.confirmedRound
    {
      readIndexRequests.removeFirst()
      if requester == raft.name {
        applyReadIndex(request)
      } else {
        raft.send("ask", request, to: requester)
      }
    }
  }

  // MARK: Executing

  private mutating func execute() {
    for entry in raft.log.entries(executed.index..<raft.committed) {
      executed = Position(term: entry.term, index: executed.index + 1)
      if let proposal = entry.proposal { execute(proposal) }
    }
    for read in reads where read.isReady(executed.index) {
      replies.append((read.message, result(of: read.request)))
    }
    reads.removeAll { $0.isReady(executed.index) }
  }

  private mutating func execute(_ proposal: Proposal) {
    if proposal.incarnation == raft.incarnation { raft.join() }
    guard state.sessions[proposal.incarnation, default: Session()].markExecuted(proposal) else {
      return
    }
    let pending =
      proposal.incarnation == raft.incarnation
      ? pendingProposals.removeValue(forKey: proposal.number) : nil
    guard let content = proposal.request else { return }
    // A malformed request is malformed on every node, so all skip it.
    let result =
      (try? content.decode(Machine.Request.self)).map { self.result(of: $0) }
      ?? .failure(RPCError(.malformedRequest, "the log entry is not a valid request"))
    if let message = pending?.message { replies.append((message, result)) }
  }

  private mutating func result(of request: Machine.Request) -> Result<Body, RPCError> {
    Result { () throws(RPCError) in try state.machine.execute(request) }
  }

  // MARK: Snapshots

  private mutating func install(_ state: State) {
    self.state = state
    executed = raft.log.start
    if let session = state.sessions[raft.incarnation] {
      raft.join()
      // The results of the proposals that this state includes are unknown here.
      pendingProposals = pendingProposals.filter {
        $0.key >= session.oldest && !session.executed.contains($0.key)
      }
    }
  }

  // MARK: Timeouts

  private mutating func expireRequests(at now: Duration) {
    let isLeaderless = raft.reachableLeader == nil
    for (number, pending) in pendingProposals where pending.created + Machine.leaderTimeout <= now {
      if isLeaderless, pending.leader == nil, let message = pending.message {
        replies.append((message, .failure(Self.noLeader)))
        pendingProposals[number] = nil
      } else if pending.created + Self.clientTimeout <= now {
        pendingProposals[number] = nil
      }
    }
    let oldest = now - (isLeaderless ? Machine.leaderTimeout : Self.clientTimeout)
    for read in reads where read.created <= oldest {
      replies.append((read.message, .failure(Self.noLeader)))
    }
    reads.removeAll { $0.created <= oldest }
  }

  private static var noLeader: RPCError {
    RPCError(.temporarilyUnavailable, "no leader with a majority is reachable")
  }
}

extension RaftServer {
  /// The node's program.
  ///
  /// - Parameter watch: receives the node's Raft state whenever it may have changed.
  static func program(_ node: isolated Node, watch: @escaping (Raft) -> Void = { _ in }) {
    var server: RaftServer?
    var isDue = false

    func process() {
      server?.process(at: node.time)
      guard let raft = server?.raft else { return }
      watch(raft)
      if !node.isOutputWaiting() {
        for (body, receiver) in raft.outbox { node.send(body, to: receiver) }
        server?.raft.outbox = []
      }
      for (message, result) in server?.replies ?? [] {
        switch result {
        case .success(let body): node.reply(body, to: message)
        case .failure(let error): node.reply(error, to: message)
        }
      }
      server?.replies = []
    }

    /// Schedules processing after the current batch of messages.
    func scheduleProcessing() {
      guard !isDue else { return }
      isDue = true
      node.after(.zero) {
        isDue = false
        process()
      }
    }

    /// Serves a type of message that only nodes send.
    func onPeerMessage<Payload: Decodable>(
      _ type: String, _ handler: @escaping (Payload, String) throws -> Void
    ) {
      node.onPeerMessage(type) { (payload: Payload, sender) in
        try handler(payload, sender)
        scheduleProcessing()
      }
    }

    onPeerMessage("vote") { server?.raft.receive($0 as VoteRequest, from: $1, at: node.time) }
    onPeerMessage("voted") { server?.raft.receive($0 as Vote, from: $1, at: node.time) }
    onPeerMessage("append") { try server?.receive($0 as Append, from: $1, at: node.time) }
    onPeerMessage("appended") { server?.raft.receive($0 as AppendReply, from: $1, at: node.time) }
    onPeerMessage("propose") { (payload: Proposals, _) in server?.receive(payload.proposals) }
    onPeerMessage("ask") { server?.receive($0 as ReadIndexRequest, from: $1) }

    for type in Machine.requestTypes {
      node.on(type) { message in
        try server?.receive(message, at: node.time)
        scheduleProcessing()
        return .nothing
      }
    }

    node.onInit {
      let raft = Raft(
        node.name, of: node.names, incarnation: Int.random(in: 1..<1 << 53, using: &node.random),
        seed: node.random.next(), at: node.time)
      server = RaftServer(raft)
      process()
      node.every(.milliseconds(25)) { process() }
    }
  }
}
