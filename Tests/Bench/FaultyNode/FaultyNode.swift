import MKLibc

/// A node for all workloads, with one fault; kafka's logs are arrays with dense offsets.
struct FaultyNode {
  private struct Record {
    let offset: Int
    let payload: Any
  }

  let fault: Fault
  /// The workload, which a read request does not identify.
  let workload: String
  /// Receives the replies instead of standard output, if the node runs inside a test.
  var intercept: (([String: Any]) -> Void)?
  private var nodeID = ""
  private var peers: [String] = []
  /// Whether it is n1, the only node that some faults affect.
  private var isFaultyReplica = false
  private var ids: UniqueIDs
  private var values: GrowingSet
  private var counter: Counter
  private var logs: [String: [Record]] = [:]
  private var nextOffsets: [String: Int] = [:]
  private var committed: [String: Int] = [:]
  private var lineCount = 0
  private var sendCount = 0
  private var pollCount = 0
  private var echoCount = 0
  private var latestEcho: Any = JSON.null
  /// A reply that is held back until a new client sends a request.
  ///
  /// The client that waited for it has then been replaced, however busy the machine is.
  private var lateReply: String?
  private var clients: Set<String> = []

  private var transactions: TransactionStore
  private var registers: RegisterStore

  init(fault: Fault, workload: String) {
    self.fault = fault
    self.workload = workload
    ids = UniqueIDs(fault: fault)
    values = GrowingSet(fault: fault)
    counter = Counter(fault: fault)
    transactions = TransactionStore(fault: fault)
    registers = RegisterStore(fault: fault)
  }

  /// Answers one request.
  mutating func handle(_ line: String) {
    guard let message = JSON.parse(line) as? [String: Any],
      let body = message["body"] as? [String: Any], let type = body["type"] as? String,
      let source = message["src"] as? String
    else { return }
    lineCount += 1
    if clients.insert(source).inserted, let late = lateReply {
      print(late)
      lateReply = nil
    }
    var reply: [String: Any]
    switch type {
    case "init":
      nodeID = body["node_id"] as? String ?? ""
      let nodes = body["node_ids"] as? [String] ?? []
      peers = nodes.filter { $0 != nodeID }
      isFaultyReplica = nodeID == nodes.dropFirst().first
      transactions.nodeID = nodeID
      transactions.peers = peers
      reply = ["type": "init_ok"]
    case "txn", "replicate":
      for message in transactions.handle(body, from: source) {
        write(["src": nodeID, "dest": message.destination, "body": message.body])
      }
      return
    case "read" where body["key"] != nil, "write", "cas": reply = registers.answer(type, body)
    case "generate": reply = ids.generate(by: nodeID)
    case "topology", "broadcast", "add", "read": reply = serveSetOrCounter(type, body)
    case "value":
      let value = body["value"] as? Int ?? 0
      if fault == .earlyRelay { sendToPeers(["type": "relay", "value": value]) }
      return values.receive(value, isFaultyReplica: isFaultyReplica)
    case "relay": return values.ignore(body["value"] as? Int ?? 0)
    case "part": return counter.receive(body["part"] as? Int ?? 0, of: source)
    case "echo": reply = echo(body["echo"] ?? JSON.null)
    case "send": reply = send(body)
    case "poll": reply = poll(body["offsets"] as? [String: Int] ?? [:])
    case "commit_offsets":
      for (key, offset) in body["offsets"] as? [String: Int] ?? [:] {
        committed[key] = max(committed[key] ?? 0, offset)
      }
      reply = ["type": "commit_offsets_ok"]
    case "list_committed_offsets":
      let keys = body["keys"] as? [String] ?? []
      let known = committed.filter { keys.contains($0.key) && fault != .forgetCommits }
        .mapValues { fault == .lowerCommits ? $0 - 1 : $0 }
      reply = ["type": "list_committed_offsets_ok", "offsets": known]
    default: reply = ["type": "error", "code": 10, "text": "no such request: \(type)"]
    }
    reply["in_reply_to"] = body["msg_id"]
    write(["src": nodeID, "dest": source, "body": reply])
  }

  // MARK: Requests

  /// Serves the set and counter workloads; the peers get an update before the client gets its reply.
  private mutating func serveSetOrCounter(_ type: String, _ body: [String: Any]) -> [String: Any] {
    if let value = (body["message"] ?? body["element"]) as? Int {
      if values.add(value, isFaultyReplica: isFaultyReplica) {
        sendToPeers(["type": "value", "value": value])
      }
    } else if let delta = body["delta"] as? Int {
      counter.add(delta)
      sendToPeers(["type": "part", "part": counter.own])
    } else if type == "read" {
      switch workload {
      case "broadcast": return ["type": "read_ok", "messages": values.list()]
      case "g-set": return ["type": "read_ok", "value": values.list()]
      default: return ["type": "read_ok", "value": counter.value(isFaultyReplica: isFaultyReplica)]
      }
    }
    return ["type": type + "_ok"]
  }

  private func sendToPeers(_ body: [String: Any]) {
    for node in peers { print(JSON.text(of: ["src": nodeID, "dest": node, "body": body])) }
  }

  private mutating func echo(_ value: Any) -> [String: Any] {
    echoCount += 1
    let isFaulty = echoCount % 50 == 0
    defer { latestEcho = value }
    switch fault {
    case .echoOther where isFaulty: return ["type": "echo_ok", "echo": latestEcho]
    case .refuse where isFaulty: return ["type": "error", "code": 11, "text": "not now"]
    case .extraKey where isFaulty: return ["type": "echo_ok", "echo": value, "took": 3]
    default: return ["type": "echo_ok", "echo": value]
    }
  }

  private mutating func send(_ body: [String: Any]) -> [String: Any] {
    let key = body["key"] as? String ?? ""
    let payload = body["msg"] ?? JSON.null
    sendCount += 1
    let isFaulty = sendCount % 50 == 0
    var offset = nextOffsets[key] ?? 0
    var log = logs[key] ?? []
    switch fault {
    case .drop where isFaulty:
      nextOffsets[key] = offset + 1
      return ["type": "send_ok", "offset": offset]
    case .refuse where isFaulty:
      return ["type": "error", "code": 11, "text": "not now"]
    case .duplicateOffset where isFaulty && offset > 0: offset -= 1
    case .overwrite where isFaulty && offset > 0:
      offset -= 1
      log.removeLast()
    case .holes: offset += sendCount % 3
    default: break
    }
    log.append(Record(offset: offset, payload: payload))
    if fault == .storeTwice, isFaulty {
      offset += 1
      log.append(Record(offset: offset, payload: payload))
    }
    logs[key] = log
    nextOffsets[key] = offset + 1
    switch fault {
    case .refuseButStore where isFaulty: return ["type": "error", "code": 11, "text": "not now"]
    case .crashCodeButStore where isFaulty: return ["type": "error", "code": 13, "text": "oh"]
    case .extraKey where isFaulty: return ["type": "send_ok", "offset": offset, "took": 3]
    case .fractionalOffset where isFaulty:
      return ["type": "send_ok", "offset": Double(offset) + 0.5]
    default: return ["type": "send_ok", "offset": offset]
    }
  }

  private mutating func poll(_ offsets: [String: Int]) -> [String: Any] {
    var messages: [String: Any] = [:]
    pollCount += 1
    let isFaulty = pollCount % 50 == 0
    for (key, offset) in offsets {
      let log = logs[key] ?? []
      let visible = fault == .hideNewest ? log.dropLast(5) : log[...]
      var records = visible.filter { $0.offset >= offset }
      // Many polls are empty, so these four faults wait for one with enough records.
      switch fault {
      case .skipInPoll where records.count >= 3 && pollCount % 5 == 0: records.remove(at: 1)
      case .reversePoll where records.count >= 2 && pollCount % 5 == 0: records.reverse()
      case .goBack where offset > 0 && !records.isEmpty && pollCount % 2 == 0:
        records = visible.filter { $0.offset >= offset - 1 }
      case .invent where !records.isEmpty && pollCount % 5 == 0:
        records.append(Record(offset: (nextOffsets[key] ?? 0) + 1, payload: 987_654))
      default: break
      }
      if !records.isEmpty { messages[key] = records.map { [$0.offset, $0.payload] as [Any] } }
    }
    if fault == .inventKey, isFaulty { messages["nobody's"] = [[0, 1]] }
    if fault == .nullMessages, isFaulty, messages.isEmpty {
      return ["type": "poll_ok", "msgs": JSON.null]
    }
    return ["type": "poll_ok", "msgs": messages]
  }

  // MARK: Replies

  private mutating func write(_ message: [String: Any]) {
    if let intercept { return intercept(message) }
    var message = message
    // The earlier replies are correct, so that the node has data to lose.
    let isTrigger = lineCount == 300
    switch fault {
    case .die where isTrigger: exit(3)
    case .abort where isTrigger: abort()
    case .closeOutput where isTrigger: close(1)
    case .closeInput where isTrigger:
      close(0)
      print(JSON.text(of: message))
      fflush(nil)
      sleep(100)
    case .closeErrors where isTrigger: close(2)
    case .stop where isTrigger: raise(SIGSTOP)
    case .noNewline where lineCount >= 300:
      print(JSON.text(of: message), terminator: "")
      return
    case .debugText where isTrigger: print("got request number \(lineCount)")
    case .blankLine where isTrigger: print("")
    case .unknownDestination where isTrigger: message["dest"] = "c999999"
    case .extraTopKey where isTrigger: message["time"] = 1
    case .silent where isTrigger: return
    case .late where isTrigger:
      lateReply = JSON.text(of: message)
      return
    default: break
    }
    let line = JSON.text(of: message)
    print(line)
    if fault == .answerTwice, lineCount > 1 { print(line) }
  }
}
