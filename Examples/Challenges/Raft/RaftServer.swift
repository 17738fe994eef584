import FastJSONCoding
import Maelstrom

// A client may ask any node. The node has the request written into the common log, and answers when it
// executes that entry itself:
//
//     client ─▶ n1 ──propose─▶ n0, the leader ──append─▶ all ─ … committed ─▶ n1 executes ─▶ client
//
// 1. A request that the leader does not get is told again, and to the next leader. Each has a number and
//    counts once, so nothing is done twice.
// 2. A read is not written. The node asks the leader how far it must have executed the log, and answers
//    from its own state.
// 3. A client gets a definite error only if its request has not left this node. Otherwise the outcome
//    is unknown, and the client gets no answer.

/// One node's copy of a state machine, and the requests of its clients.
struct RaftServer<Machine: StateMachine> {
  /// The proposals of one life of a node that have been executed.
  private struct Session: Codable {
    var oldest = 0
    var executed: Set<Int> = []

    /// Marks a proposal as executed; false if it was executed before or is no longer wanted.
    mutating func take(_ proposal: Proposal) -> Bool {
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
        preconditionFailure("a state can be encoded: \(error)")
      }
    }
  }

  /// A proposal of this node that has not been executed.
  private struct Wish {
    let proposal: Proposal
    let message: Message?
    let made: Duration
    /// Which leader has been told of it last, and when.
    var leader: String?
    var told = Duration.zero
  }

  /// A read of a client of this node.
  private struct Read {
    let number: Int
    let request: Machine.Request
    let message: Message
    let made: Duration
    /// How far the log must have been executed; nil: that is not known yet.
    var index: Int?

    func isReady(_ executed: Int) -> Bool { index.map { $0 <= executed } ?? false }
  }

  /// A node that has asked the leader how far to read.
  struct Question: Codable {
    let life: Int
    let number: Int
    var index = 0
  }

  /// After this time no client waits any more.
  private static var patienceMax: Duration { .milliseconds(4_500) }
  /// After this time a leader is told again.
  private static var retryPause: Duration { .milliseconds(500) }

  var raft: Raft
  private var state = State()
  /// The last entry that was executed.
  private var executed = Position()
  private var lastNumber = 0
  private var wishes: [Int: Wish] = [:]
  /// Those of them that the leader is to be told of.
  private var untold: [Int] = []
  private var reads: [Read] = []
  private var asked: (number: Int, leader: String, time: Duration)?
  private var questions: [(question: Question, asker: String, round: Int, term: Int)] = []

  /// What clients are answered.
  var answers: [(message: Message, result: Result<Body, RPCError>)] = []

  init(_ raft: Raft) { self.raft = raft }

  // MARK: Clients

  /// Takes a client's request.
  mutating func receive(_ message: Message, at now: Duration) throws {
    let request = try Machine.request(message)
    if raft.term == 0, let first = raft.names.first, first != raft.name {
      // The first leader may not have been spoken to, and then does not speak yet.
      raft.say("ask", Question(life: raft.life, number: 0), to: first)
    }
    if Machine.isRead(request) {
      lastNumber += 1
      reads.append(Read(number: lastNumber, request: request, message: message, made: now))
    } else {
      let content = try RawJSON(encoding: request)
      try content.requireTellable()
      wish(for: content, message, at: now)
    }
  }

  private mutating func wish(for request: RawJSON?, _ message: Message?, at now: Duration) {
    lastNumber += 1
    let proposal = Proposal(
      life: raft.life, number: lastNumber, oldest: wishes.keys.min() ?? lastNumber,
      request: request)
    wishes[lastNumber] = Wish(proposal: proposal, message: message, made: now)
    untold.append(lastNumber)
  }

  // MARK: Other nodes

  /// Takes proposals of another node.
  mutating func receive(_ proposals: [Proposal]) {
    guard raft.role == .leader else { return }
    // An entry that followers cannot decode would block all later ones.
    for proposal in proposals where proposal.request?.canBeTold ?? true { raft.write(proposal) }
  }

  /// Takes what the leader says.
  ///
  /// - Throws: if its state cannot be decoded; nothing changes then.
  mutating func receive(_ append: Append, from leader: String, at now: Duration) throws {
    let isBehind = append.previous.index > raft.committed
    let state = isBehind ? try append.state?.decode(State.self) : nil
    if raft.receive(append, from: leader, at: now), let state { install(state) }
  }

  /// Takes a question, or its answer.
  mutating func receive(_ question: Question, from name: String) {
    if question.life == raft.life {
      take(question)
    } else if raft.role == .leader {
      ask(question, for: name)
    }
  }

  private mutating func ask(_ question: Question, for asker: String) {
    var question = question
    question.index = raft.readIndex
    questions.append((question, asker, raft.beginRound(), raft.term))
  }

  private mutating func take(_ answer: Question) {
    for place in reads.indices where reads[place].number <= answer.number {
      if reads[place].index == nil { reads[place].index = answer.index }
    }
    if let number = asked?.number, number <= answer.number { asked = nil }
  }

  // MARK: Turns

  /// Does what has become due.
  ///
  /// To be called after each message, or after several that came together.
  mutating func settle(at now: Duration) {
    raft.tick(at: now)
    if let leader = raft.reachableLeader { tell(leader, at: now) }
    answerQuestions()
    execute()
    giveUp(at: now)
    let (executed, state) = (executed, state)
    raft.speak { (executed, state.encoded) }
    raft.removeEntries(executed: executed.index)
  }

  /// Tells the leader, which may be this node, what is wished for.
  private mutating func tell(_ leader: String, at now: Duration) {
    if !raft.isMember, !wishes.values.contains(where: { $0.message == nil }) {
      wish(for: nil, nil, at: now)
    }
    for (number, wish) in wishes where wish.leader != nil {
      if wish.leader != leader || wish.told + Self.retryPause <= now { untold.append(number) }
    }
    var proposals: [Proposal] = []
    for number in untold.sorted() {
      guard let proposal = wishes[number]?.proposal else { continue }
      proposals.append(proposal)
      wishes[number]?.leader = leader
      wishes[number]?.told = now
    }
    untold = []
    if leader == raft.name {
      receive(proposals)
    } else if !proposals.isEmpty {
      raft.say("propose", Proposals(proposals: proposals), to: leader)
    }
    askHowFarToRead(leader, at: now)
  }

  private mutating func askHowFarToRead(_ leader: String, at now: Duration) {
    guard let last = reads.last, last.index == nil else { return }
    if let asked, asked.leader == leader, asked.number >= last.number,
      now < asked.time + Self.retryPause
    {
      return
    }
    asked = (last.number, leader, now)
    let question = Question(life: raft.life, number: last.number)
    if leader == raft.name {
      ask(question, for: leader)
    } else {
      raft.say("ask", question, to: leader)
    }
  }

  /// Answers the questions for which a majority has confirmed this node as leader.
  private mutating func answerQuestions() {
    // A node that leads again in a later term may have missed something between.
    questions.removeAll { raft.role != .leader || $0.term != raft.term }
    while let (question, asker, round, _) = questions.first, round <= raft.confirmedRound {
      questions.removeFirst()
      if asker == raft.name {
        take(question)
      } else {
        raft.say("ask", question, to: asker)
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
      answers.append((read.message, result(of: read.request)))
    }
    reads.removeAll { $0.isReady(executed.index) }
  }

  private mutating func execute(_ proposal: Proposal) {
    if proposal.life == raft.life { raft.join() }
    guard state.sessions[proposal.life, default: Session()].take(proposal) else { return }
    let wish = proposal.life == raft.life ? wishes.removeValue(forKey: proposal.number) : nil
    guard let content = proposal.request else { return }
    // A malformed request is malformed on every node, so all skip it.
    let result =
      (try? content.decode(Machine.Request.self)).map { self.result(of: $0) }
      ?? .failure(RPCError(.malformedRequest, "the log has something that is no request"))
    if let message = wish?.message { answers.append((message, result)) }
  }

  private mutating func result(of request: Machine.Request) -> Result<Body, RPCError> {
    Result { () throws(RPCError) in try state.machine.execute(request) }
  }

  // MARK: The state as a whole

  private mutating func install(_ state: State) {
    self.state = state
    executed = raft.log.start
    if let session = state.sessions[raft.life] {
      raft.join()
      // The results of the proposals that this state includes are unknown here.
      wishes = wishes.filter { $0.key >= session.oldest && !session.executed.contains($0.key) }
    }
  }

  // MARK: Giving up

  private mutating func giveUp(at now: Duration) {
    let isAlone = raft.reachableLeader == nil
    for (number, wish) in wishes where wish.made + Machine.patience <= now {
      if isAlone, wish.leader == nil, let message = wish.message {
        answers.append((message, .failure(Self.noLeader)))
        wishes[number] = nil
      } else if wish.made + Self.patienceMax <= now {
        wishes[number] = nil
      }
    }
    let oldest = now - (isAlone ? Machine.patience : Self.patienceMax)
    for read in reads where read.made <= oldest {
      answers.append((read.message, .failure(Self.noLeader)))
    }
    reads.removeAll { $0.made <= oldest }
  }

  private static var noLeader: RPCError {
    RPCError(.temporarilyUnavailable, "no leader is heard that a majority follows")
  }
}

extension RaftServer {
  /// The node's program.
  ///
  /// - Parameter watch: is shown what the node knows of the log, whenever that may have changed.
  static func program(_ node: isolated Node, watch: @escaping (Raft) -> Void = { _ in }) {
    var server: RaftServer?
    var isDue = false

    func settle() {
      server?.settle(at: node.time)
      guard let raft = server?.raft else { return }
      watch(raft)
      if !node.isOutputWaiting() {
        for (body, receiver) in raft.outbox { node.send(body, to: receiver) }
        server?.raft.outbox = []
      }
      for (message, result) in server?.answers ?? [] {
        switch result {
        case .success(let body): node.reply(body, to: message)
        case .failure(let error): node.reply(error, to: message)
        }
      }
      server?.answers = []
    }

    /// Settles after the current batch of messages.
    func settleSoon() {
      guard !isDue else { return }
      isDue = true
      node.after(.zero) {
        isDue = false
        settle()
      }
    }

    /// Serves a type of message that only nodes send.
    func onNews<News: Decodable>(
      _ type: String, _ act: @escaping (News, String) throws -> Void
    ) {
      node.onNews(type) { (news: News, sender) in
        try act(news, sender)
        settleSoon()
      }
    }

    onNews("vote") { server?.raft.receive($0 as VoteRequest, from: $1, at: node.time) }
    onNews("voted") { server?.raft.receive($0 as Vote, from: $1, at: node.time) }
    onNews("append") { try server?.receive($0 as Append, from: $1, at: node.time) }
    onNews("appended") { server?.raft.receive($0 as AppendReply, from: $1, at: node.time) }
    onNews("propose") { (news: Proposals, _) in server?.receive(news.proposals) }
    onNews("ask") { server?.receive($0 as Question, from: $1) }

    for type in Machine.requestTypes {
      node.on(type) { message in
        try server?.receive(message, at: node.time)
        settleSoon()
        return .nothing
      }
    }

    node.onInit {
      let raft = Raft(
        node.name, of: node.names, life: Int.random(in: 1..<1 << 53, using: &node.random),
        seed: node.random.next(), at: node.time)
      server = RaftServer(raft)
      settle()
      node.every(.milliseconds(25)) { settle() }
    }
  }
}
