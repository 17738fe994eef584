import MKCluster
import MKExplaining
import MKPlatform

// Initialisation of a node: a dedicated client sends `init`, with the node's name and the names of all nodes,
// and must get `init_ok` within 10 s. Once all nodes are initialised, some workloads send a setup request
// from another client (`Workload.setup`).

/// The state of a node's latest `init` or setup request.
struct Initialization: Equatable {
  enum Standing: Equatable {
    /// No request has been sent.
    case none
    case underWay
    case done
    /// The client received something other than the expected reply.
    case failed(answer: String)
  }

  /// The number in the name of the client that sent it.
  var client = 0
  /// Whether it was the workload's setup request rather than `init`.
  var isSetup = false
  var standing = Standing.none
  /// The latest time at which the node had certainly not written its answer.
  var unansweredAt: Instant = 0
  /// Whether the node has sent a message to a peer, or has been sent one.
  var hasPeerTraffic: Bool = false
}

extension Load {
  /// How long Maelstrom waits for `init_ok`.
  static let initTimeoutNanoseconds: UInt64 = 10_000_000_000
  /// Half of the wait after `init` that is safe in Maelstrom, because a node may begin to wait before it answers.
  ///
  /// Maelstrom takes longer to start more nodes, so that wait is 0.4 s for up to five, and otherwise a second.
  private var earlyNanoseconds: UInt64 { nodes.count <= 5 ? 200_000_000 : 500_000_000 }

  /// Appends the `init` request for a node.
  ///
  /// At the first start the client has the node's number; after a restart it has a new name.
  mutating func requestInitialization(of node: Int) {
    let client = phase == .initial ? node : clients.allocateName()
    initializations[node] = Initialization(client: client, standing: .underWay, unansweredAt: now)
    let names = nodes.all.map { "\"\($0)\"" }
    let members = "\"node_id\":\(names[node]),\"node_ids\":[\(names.joined(separator: ","))]"
    // Nodes recognise a restart by such an `id`. Maelstrom always reaches it, because it also numbers `init_ok`.
    if phase != .initial { router.skipIDs(below: 2 * nodes.count) }
    send(to: node, "init", members, from: client)
  }

  /// Sends the workload's setup request to every node; returns false if it has none.
  mutating func requestSetup() -> Bool {
    guard let request = workload.setup(nodes) else { return false }
    for node in 0..<nodes.count {
      let client = nodes.count + node
      initializations[node] = Initialization(client: client, isSetup: true, standing: .underWay)
      send(to: node, request.type, request.members, from: client)
    }
    return true
  }

  /// Sends the single request of an `init` or setup client.
  private mutating func send(
    to node: Int, _ type: StaticString, _ members: String, from client: Int
  ) {
    let sender = RequestSender(name: client, node: node, messageID: 1)
    router.sendDirectly(type, sender) { $0.append(Array(members.utf8).bytes) }
  }

  /// The first node whose `init` or setup request got an unexpected reply.
  var nodeOfFailedInitialization: Int? {
    initializations.firstIndex {
      if case .failed = $0.standing { true } else { false }
    }
  }

  /// Handles a line as the reply to `init` or the setup request; returns false if the client awaits neither.
  mutating func receiveInitialization(_ line: InputBuffer.Line, to client: Int) -> Bool {
    guard
      let node = initializations.firstIndex(where: {
        $0.client == client && $0.standing == .underWay
      })
    else { return false }
    let awaited =
      initializations[node].isSetup ? workload.setup(nodes)?.reply ?? .initOK : .initOK
    let reason = refusal(of: line, from: node, awaited)
    initializations[node].standing =
      reason.map { .failed(answer: "\($0)\n\(text(of: line))") } ?? .done
    return true
  }

  /// Whether the start of the run waits for a node's answer.
  func awaitsInitialization(of node: Int) -> Bool {
    phase == .initial && initializations[node].standing == .underWay
  }

  /// Records that a read which began at `time` or later has found no output of a node.
  mutating func recordEmptyPipe(of node: Int, at time: Instant) {
    if awaitsInitialization(of: node) { initializations[node].unansweredAt = time }
  }

  /// Records a message between nodes before the load; returns whether Maelstrom might not have started the
  /// receiver yet.
  ///
  /// Only a node's first message counts, and only if the node has received nothing but `init`. The bench may
  /// read both `init_ok` and the message late. But the node wrote the first after `unansweredAt` and the second
  /// before `now`, so a delay of the bench can only make the message seem later than it was.
  mutating func registerPeerMessage(from sender: Int, to receiver: Int) -> Bool {
    guard sender != receiver else { return false }
    let state: Initialization = initializations[sender]
    initializations[sender].hasPeerTraffic = true
    initializations[receiver].hasPeerTraffic = true
    guard !state.isSetup, !state.hasPeerTraffic else { return false }
    return state.standing == .underWay || now.since(state.unansweredAt) < earlyNanoseconds
  }

  /// Fails the initialisation if a node sends its reply to a node instead of the waiting client.
  mutating func rejectMisdirectedReply(_ line: InputBuffer.Line, of node: Int) {
    guard [.initOK, .topologyOK].contains(reply.kind), initializations[node].standing == .underWay
    else { return }
    let reason =
      unswappedDetail(of: node)
      ?? "dest must be the src of the request, c\(initializations[node].client)"
    initializations[node].standing = .failed(answer: "\(reason)\n\(text(of: line))")
  }

  /// Explains why a line is not the expected reply from a node; `nil` if it is.
  private func refusal(
    of line: InputBuffer.Line, from node: Int, _ awaited: ReplyKind
  ) -> String? {
    let refusal = RefusedReply(line.bytes)
    guard reply.source == .node(node) else { return "src must be \(nodes.name(of: node))" }
    if let reason = refusal.reason(answering: 1) { return reason }
    if reply.kind == .error { return refusal.error }
    return reply.hasForm(of: awaited) ? nil : refusal.reason(reply, expecting: awaited)
  }

  private func text(of line: InputBuffer.Line) -> String {
    String(decoding: line.bytes.extracting(first: 2000).copy, as: UTF8.self)
  }
}

/// An error that prevents the bench from running, and implies no verdict on the node.
package struct BenchFailure: Error, Equatable, CustomStringConvertible {
  package let description: String

  package init(_ description: String) { self.description = description }
}
