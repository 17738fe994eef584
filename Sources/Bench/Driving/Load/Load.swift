import Explaining
import Checking
import Cluster
import NodeServices
import Platform

/// The state machine of the load for all workloads, independent of pipes and clocks.
///
/// It decides which client acts next, matches replies to requests, and collects the statistics. The event
/// loop passes it the time and the nodes' lines; it appends requests to `outboxes`. A client whose operation
/// has completed begins the next at once (closed loop), or waits until one is due (open loop; see
/// Load+OpenLoop.swift and Pacer.swift). After warm-up, reading a reply and appending the next request
/// allocates nothing, except in the workload's generator.
package struct Load: ~Copyable {
  enum Phase {
    /// The nodes are being initialised, and no operation has begun.
    case initial
    /// Clients begin operations.
    case main
    /// No new operations begin; outstanding ones may complete.
    case draining
    /// Every client reads everything from the start.
    case final
    /// The outstanding polls of the final phase may complete.
    case finalDraining

    /// Whether operations are excluded from the statistics, which the final reads would distort.
    var isFinal: Bool { self == .final || self == .finalDraining }
  }

  private let passByAddress = PassByAddress()
  let options: Options
  let nodes: NodeNames
  let workload: AnyWorkload
  var clients: Clients
  /// The pending output for each node.
  var outboxes: PerNode<ByteBuffer>
  var writer: RequestWriter
  var reply: ReadReply
  /// The violations that the workload has found in the current reply.
  var replyFaults: [ProtocolViolationKind] = []
  var faults = ProtocolViolations()
  /// Requests that were answered with an error or not at all.
  var failures = FailedRequests()
  var secondReading = SecondReading()
  /// Every line that clients wrote to nodes, and every line that was read from nodes, for
  /// explanations.
  let requestSpool: Spool
  let replySpool: Spool
  /// The messages in flight between nodes and services.
  var network: ClusterNetwork
  var services: Services
  /// Messages that are held back.
  package var holding: Holding
  var messageKinds = MessageKinds()
  /// A buffer for the line that is about to enter the network.
  var scratch = ByteBuffer()
  /// Whether client requests also pass through the simulated network.
  let delaysClients: Bool
  /// For each node, the spool's position when it was last killed; earlier requests that are still in
  /// the network must not reach its next process.
  private(set) var forsakenRequests: [UInt64]
  /// Requests and replies that did not pass through the network.
  var directMessageCount = 0
  /// How many replies have reached a client that was waiting for them.
  var awaitedReplyCount: Int = 0
  /// The recent message counts of each node.
  var traffic: [NodeTraffic]
  /// The requests that have timed out and have not been answered since.
  var timedOutRequests: Set<RequestID> = []

  var phase = Phase.initial
  /// The state of each node's latest `init` or setup request.
  var initializations: [Initialization]
  /// The names of the clients that send the workload's setup request.
  let setupClients: Range<Int>
  /// For each node, whether it wrote something after which Maelstrom would stop reading its output.
  private(set) var mutedNodes: [Bool]
  /// Whether any node is muted.
  private(set) var isMuted = false
  /// For each node, whether it is temporarily down, so that its clients begin no operations.
  private(set) var suspendedNodes: [Bool]
  /// The number of clients with an outstanding request.
  var outstandingCount = 0
  var figures: LoadFigures
  var timeline: Timeline
  /// How many clients take part in the final phase, once it has begun.
  var finalReaderCount = 0

  private(set) var now: Instant = 0
  private(set) var latestStamp: Int64 = -1
  /// The current time by the timeout clock, `TimeoutClock`.
  private var patience: Instant = 0
  /// When a shrinking trial last saw a node working, by the timeout clock.
  var nodesWorkedAt: Instant = 0
  private(set) var startedAt: Instant = 0
  private(set) var endsAt = Instant.distantFuture
  var begunCount = 0
  var replayProgress = ReplayProgress()
  /// The numbers of open-loop operations that have been generated, and that are still queued.
  var drawnCount = 0
  var waitingCount = 0
  /// The schedule under random pacing; `nil` under even pacing and in a closed loop.
  var pacer: Pacer?
  private let pacingSeed: UInt64
  /// Picks the client for each operation of `pacer`.
  var clientChoice: SplitMix64

  init(
    _ options: Options, _ workload: AnyWorkload, seed: UInt64, requestSpool: Spool,
    replySpool: Spool
  ) {
    self.options = options
    nodes = NodeNames(count: options.nodeCount)
    let hasSetup = workload.setup(nodes) != nil
    setupClients = hasSetup ? nodes.count..<2 * nodes.count : 0..<0
    self.workload = workload
    reply = ReadReply(workload.replyFormat)
    self.requestSpool = requestSpool
    self.replySpool = replySpool
    clients = Clients(
      count: options.clientCount, nodeCount: nodes.count, hasSetup: hasSetup)
    workload.makeClients(clients.count)
    outboxes = PerNode(capacity: nodes.count)
    for _ in 0..<nodes.count { outboxes.append(ByteBuffer()) }
    initializations = Array(repeating: Initialization(), count: nodes.count)
    mutedNodes = Array(repeating: false, count: nodes.count)
    suspendedNodes = Array(repeating: false, count: nodes.count)
    forsakenRequests = Array(repeating: 0, count: nodes.count)
    var seeds = SplitMix64(seed: seed)
    network = ClusterNetwork(options.network, seed: seeds.next())
    services = Services(staleness: options.staleness, seed: seeds.next())
    pacingSeed = seeds.next()
    clientChoice = SplitMix64(seed: seeds.next())
    traffic = Array(repeating: NodeTraffic(), count: nodes.count)
    holding = Holding(options.held)
    delaysClients = options.network.delaysClients
    writer = RequestWriter(to: nodes)
    figures = LoadFigures(of: workload.facts.kindNames, startedAt: 0)
    timeline = Timeline(kindCount: workload.facts.kindNames.count, start: 0)
  }

  // MARK: Phases

  /// Starts the clock of the load.
  ///
  /// The nodes have answered `init`.
  mutating func beginMainPhase(at now: Instant) {
    phase = .main
    self.now = now
    startedAt = now
    endsAt = now + .nanoseconds(inSeconds: options.timeLimitSeconds)
    figures = LoadFigures(of: workload.facts.kindNames, startedAt: now)
    timeline = Timeline(kindCount: workload.facts.kindNames.count, start: now)
    if let rate: Double = options.ratePerSecond, rate > 0, options.pacing != .even,
      options.replay == nil
    {
      pacer = Pacer(
        rate: rate, hasBursts: options.pacing == .bursts, during: now..<endsAt, seed: pacingSeed)
    }
  }

  /// Begins no more operations.
  mutating func stopBeginning() {
    switch phase {
    case .initial, .main:
      phase = .draining
      figures.neverBegunCount = neverBegunCount
    case .final: phase = .finalDraining
    case .draining, .finalDraining: break
    }
  }

  /// Completes the timeline after the last operation of the load has ended.
  mutating func endMainPhase() {
    timeline.finish(at: figures.endedAt)
  }

  // MARK: Time

  /// Sets the current time.
  ///
  /// All events until the next call take place at this time.
  ///
  /// - Parameter patience: the current time by the timeout clock; see `TimeoutClock`.
  mutating func advance(to now: Instant, patience: Instant) {
    self.now = now
    self.patience = patience
  }

  /// Returns a strictly increasing timestamp for the history.
  ///
  /// All lines from one read arrive at the same time, but are handled in sequence. Each event gets its own
  /// nanosecond to preserve that order: a request made after a reply was handled is later than that reply.
  mutating func stamp() -> Int64 {
    let next = latestStamp == .max ? .max : latestStamp + 1
    latestStamp = max(Int64(clamping: now.nanoseconds), next)
    return latestStamp
  }

  /// Whether another operation may begin.
  var mayBegin: Bool {
    phase == .main && now < endsAt && begunCount < options.operationCount ?? .max && !isOver
  }

  /// Whether the run ends early because a node was muted.
  var isOver: Bool { isMuted && !options.keepsGoing }

  /// Records that Maelstrom would stop reading a node's output.
  mutating func mute(_ node: Int) {
    mutedNodes[node] = true
    isMuted = true
  }

  // MARK: Beginning operations

  /// Begins the operations that are due and have a free client.
  ///
  /// In a closed loop, that is one operation per client at the start.
  mutating func beginDue() {
    if let run = options.replay { return beginReplayed(run) }
    if pacer != nil {
      beginPaced()
    } else if let rate = options.ratePerSecond {
      drawDue(rate: rate)
    } else if begunCount == 0 {
      for slot in 0..<clients.count where mayBegin { becomeIdle(slot) }
    }
  }

  /// Starts an idle client's next operation, if there is one.
  mutating func becomeIdle(_ slot: Int) {
    guard !suspendedNodes[clients[slot].node] else { return }
    switch phase {
    case .final: continueFinal(slot)
    case .main where pacer != nil: beginPaced(freedSlot: slot)
    case .main where options.ratePerSecond != nil: beginWaiting(slot)
    case .main where mayBegin: beginOperation(slot)
    case .initial, .main, .draining, .finalDraining: break
    }
  }

  /// Generates a client's next operation and begins it.
  mutating func beginOperation(_ slot: Int) {
    replaceIfGone(slot)
    var time = stamp()
    var request = workload.beginNext(slot, time)
    while request == nil {
      crash(slot)
      time = stamp()
      request = workload.beginNext(slot, time)
    }
    begunCount += 1
    if let request { begin(request, slot, dueAt: now, at: time) }
  }

  /// Begins an operation with its first request, at a time of the history's clock.
  mutating func begin(_ request: ClientRequest, _ slot: Int, dueAt: Instant, at time: Int64) {
    clients[slot].dueAt = dueAt
    clients[slot].invokedAt = time
    clients[slot].laterLines = nil
    makeRequest(request, slot)
  }

  /// Crashes a client and replaces it.
  ///
  /// Only the history records the crash; no message is sent.
  mutating func crash(_ slot: Int) {
    let time = stamp()
    workload.noteCrash(clients[slot].moment(.info, at: time))
    replace(slot)
  }

  /// Replaces a client whose last operation was indeterminate, before its next operation.
  ///
  /// Until then the old client can still receive a reply, as in Jepsen (`jepsen.generator.interpreter`), and
  /// such a reply does not mute the node.
  mutating func replaceIfGone(_ slot: Int) {
    if clients[slot].isGone { replace(slot) }
  }

  /// Replaces a client with one that has a new name.
  private mutating func replace(_ slot: Int) {
    clients.replace(slot)
    workload.replaceClient(slot)
  }

  /// Appends a request of an operation whose times are already set.
  mutating func makeRequest(_ request: ClientRequest, _ slot: Int) {
    let position = Int64(requestSpool.byteCount)
    if request.isLater {
      clients[slot].laterLines = Exchange(request: position)
    } else {
      clients[slot].lines = Exchange(request: position)
    }
    clients[slot].request = request
    clients[slot].requestedAt = patience
    outstandingCount += 1
    let sender = clients[slot].nextSender()
    let byteCount =
      delaysClients
      ? sendDelayed(request, slot, sender, at: position)
      : sendAtOnce(request.type, sender) { [workload] in workload.write(slot, &$0) }
    if !phase.isFinal {
      figures.requestCount += 1
      figures.requestByteCount += byteCount
    }
  }

  /// Appends a request to its node's outbox, with the members from `write`; returns the length of the line.
  @discardableResult
  mutating func sendAtOnce(
    _ type: StaticString, _ sender: RequestSender, _ write: (inout ByteBuffer) -> Void
  ) -> Int {
    let pendingCount = outboxes[sender.node].pendingCount
    writer.beginLine(sender, to: &outboxes[sender.node])
    write(&outboxes[sender.node])
    writer.endLine(type: type, sender, to: &outboxes[sender.node])
    let byteCount = outboxes[sender.node].pendingCount - pendingCount
    requestSpool.append(outboxes[sender.node].latest(byteCount))
    options.trace.passed(outboxes[sender.node].latest(byteCount))
    directMessageCount += 1
    return byteCount
  }

  /// Sends a request through the network; returns the length of its line.
  private mutating func sendDelayed(
    _ request: ClientRequest, _ slot: Int, _ sender: RequestSender, at position: Int64
  ) -> Int {
    scratch.removeAll()
    writer.beginLine(sender, to: &scratch)
    workload.write(slot, &scratch)
    writer.endLine(type: request.type, sender, to: &scratch)
    requestSpool.append(scratch.bytes)
    options.trace.sent(scratch.bytes)
    let byteCount = scratch.count
    scratch.removeNewline()
    network.send(
      &scratch, from: .client(sender.name), to: .node(sender.node), at: now,
      tag: UInt64(position))
    return byteCount
  }

  // MARK: Ending operations

  /// Completes a client's operation.
  ///
  /// An indeterminate outcome crashes the client, unless the workload reuses clients.
  mutating func endOperation(_ slot: Int, outcome: Outcome) {
    guard let request = clients[slot].request else { return }
    clients[slot].request = nil
    outstandingCount -= 1
    let ended = clients[slot].ended(outcome, at: stamp())
    workload.end(slot, ended)
    if !phase.isFinal {
      let kind = request.kind
      let latency = now.since(clients[slot].dueAt)
      figures.record(kind, outcome: outcome, nanoseconds: latency, at: now)
      timeline.record(kind, outcome: outcome, nanoseconds: latency)
    }
    if outcome == .info, !workload.facts.keepsClients { clients[slot].isGone = true }
    if outcome != .ok, phase.isFinal { pauseFinal(slot) }
  }

  /// Describes a client's current request, which has just failed.
  func failedRequest(_ slot: Int) -> FailedRequests.Request {
    let client = clients[slot]
    return FailedRequests.Request(
      client: client.name, node: client.node, lines: client.laterLines ?? client.lines,
      begun: client.invokedAt, ended: Int64(clamping: now.nanoseconds))
  }

  /// Times out the overdue requests to a node.
  ///
  /// O(clients of the node); called on each tick.
  ///
  /// - Parameter drainedAt: the time up to which all of the node's output has been handled, by the clock of
  ///   `TimeoutClock`. A reply that waits in the pipe while the bench is busy is not late.
  mutating func giveUpOverdue(of node: Int, drainedAt: Instant) {
    for slot in stride(from: node, to: clients.count, by: nodes.count) {
      guard isOverdue(slot, drainedAt: drainedAt) else { continue }
      figures.timeoutCount += 1
      failures.addUnanswered(failedRequest(slot))
      timedOutRequests.insert(
        RequestID(client: clients[slot].name, messageID: Int64(clients[slot].messageID)))
      endOperation(slot, outcome: workload.outcome(slot, false))
      becomeIdle(slot)
    }
  }

  /// Prevents the clients of a node that goes down from beginning operations until `resume`.
  ///
  /// Maelstrom's clients wait five seconds for each reply, and keep sending requests to a node that is down.
  mutating func suspend(_ node: Int) {
    suspendedNodes[node] = true
  }

  /// Ends the outstanding operations of a node's clients, which may or may not have taken effect.
  mutating func giveUp(of node: Int) {
    forsakenRequests[node] = UInt64(requestSpool.byteCount)
    for slot in stride(from: node, to: clients.count, by: nodes.count) {
      guard clients[slot].request != nil else { continue }
      endOperation(slot, outcome: workload.outcome(slot, false))
    }
  }

  /// Lets the clients of a node begin operations again.
  mutating func resume(_ node: Int) {
    suspendedNodes[node] = false
    for slot in stride(from: node, to: clients.count, by: nodes.count)
    where clients[slot].request == nil {
      becomeIdle(slot)
    }
  }

  /// Ends all outstanding operations as indeterminate, because no reply will arrive.
  mutating func giveUpAll() {
    stopBeginning()
    for slot in 0..<clients.count where clients[slot].request != nil {
      endOperation(slot, outcome: .info)
    }
  }

  /// Records a protocol violation that is not tied to a message, with the node's unterminated line.
  mutating func note(
    _ kind: ProtocolViolationKind, of node: Int, _ detail: String, behind input: inout InputBuffer
  ) -> ProtocolViolation? {
    note(kind, of: node, detail, unfinished: input.unfinishedLine.bytes)
  }

  mutating func note(
    _ kind: ProtocolViolationKind, of node: Int, _ detail: String = "", unfinished: RawSpan
  ) -> ProtocolViolation? {
    if kind.consequence == .mutesNode { mute(node) }
    return faults.add(
      kind, of: nodes.name(of: node), time: now.nanoseconds, detail: detail,
      line: unfinished.isEmpty ? nil : unfinished)
  }
}
