import Foundation

@testable import FaultyNode
@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform
@testable import MKStress

/// A run in virtual time, without processes, in which all nodes share the state of one correct `FaultyNode`.
struct SimulatedRun {
  /// What a node does with a request instead of answering it correctly.
  enum Mistake: Equatable, Sendable {
    case noReply
    case error(Int)
    /// The request takes effect, and a successful reply has a wrong type.
    case misspeltReply
  }

  var options = Options()
  /// Faults that the result lists; they have no effect on the run.
  var faults: [InjectedFault] = []
  var hasLosses = false
  /// Decides the mistake, if any, for a type of request on a node.
  let mistake: (_ type: String, _ node: Int) -> Mistake?

  init(_ workload: WorkloadName, _ mistake: @escaping (String, Int) -> Mistake?) {
    options.workload = workload
    options.nodeCount = 2
    options.clientCount = 4
    options.operationCount = workload == .linKV ? 120 : 40
    options.timeLimitSeconds = 80_000
    options.keys.count = 2
    options.kafka.assignRatio = 0.25
    options.kafka.crashSeconds = 0
    self.mistake = mistake
  }

  /// Plays the run, and judges it without and with `--strict`.
  func trials() throws -> (lenient: Trial, strict: Trial) {
    var load = try Load(
      options, options.makeWorkload(seed: 1), seed: 1, requestSpool: Spool(), replySpool: Spool())
    var node = FaultyNode(fault: .correct, workload: options.workload.rawValue)
    load.beginMainPhase(at: 0)
    load.beginDue()
    var unanswered: Set<Int64> = []
    serve(&load, by: &node, &unanswered)
    load.stopBeginning()
    load.endMainPhase()
    let count = load.workload.operationCount()
    load.beginFinalPhase()
    for _ in 0..<3 {
      serve(&load, by: &node, &unanswered)
      advance(&load, by: 1_000_000_000)
      load.resumeFinal()
    }
    load.stopBeginning()
    serve(&load, by: &node, &unanswered)
    var final = FinalPhaseFigures()
    final.operations = count..<load.workload.operationCount()
    return (trial(load, final, isStrict: false), trial(load, final, isStrict: true))
  }

  /// Answers requests, or lets them time out, until none is outstanding.
  private func serve(_ load: inout Load, by node: inout FaultyNode, _ unanswered: inout Set<Int64>)
  {
    while load.clients.outstandingCount > 0 {
      var isIdle = true
      for slot in 0..<load.clients.count {
        let client = load.clients[slot]
        let position = (client.laterLines ?? client.lines).request
        guard let request = client.request, !unanswered.contains(position) else { continue }
        isIdle = false
        advance(&load, by: 1000)
        let line = String(
          decoding: load.router.requestSpool.line(at: position) ?? [], as: UTF8.self)
        guard let reply = reply(to: line, "\(request.type)", of: client, by: &node) else {
          unanswered.insert(position)
          continue
        }
        let bytes = Array(reply.utf8)
        let start = Int64(load.replySpool.appendLine(bytes.bytes))
        _ = load.receive(InputBuffer.Line(bytes: bytes.bytes, position: start), of: client.node)
      }
      guard isIdle else { continue }
      advance(&load, by: load.workload.description.replyTimeoutNanoseconds + 1)
      for index in 0..<options.nodeCount {
        load.timeOutOverdueRequests(of: index, drainedAt: load.now)
      }
    }
  }

  private func reply(to line: String, _ type: String, of client: Client, by node: inout FaultyNode)
    -> String?
  {
    let mistake = mistake(type, client.node)
    if mistake == .noReply { return nil }
    var body: [String: Any] = [:]
    if case .error(let code) = mistake {
      body = ["type": "error", "code": code, "in_reply_to": client.messageID]
    } else {
      node.intercept = { body = $0["body"] as? [String: Any] ?? [:] }
      node.handle(line)
    }
    if mistake == .misspeltReply, body["code"] == nil { body["type"] = type + "_okay" }
    return JSON.text(of: ["src": "n\(client.node)", "dest": "c\(client.name)", "body": body])
  }

  private func advance(_ load: inout Load, by nanoseconds: UInt64) {
    let now = load.now + nanoseconds
    load.advance(to: now, timeoutTime: now)
  }

  private func trial(_ load: borrowing Load, _ final: FinalPhaseFigures, isStrict: Bool) -> Trial {
    var options = options
    options.isStrict = isStrict
    var network = ClusterNetwork(NetworkOptions(nodeCount: options.nodeCount, loss: 1), seed: 1)
    let line = Array("{}".utf8)
    var kinds = MessageKinds()
    let kind = kinds.kind(ofType: line.bytes)
    if hasLosses { network.send(line.bytes, from: .node(0), to: .node(1), at: 0, kind: kind) }
    let result = RunResult(
      options: options, workload: load.workload.description, program: "node", seed: 1,
      figures: load.figures, timeline: load.timeline.intervals, violations: load.violations,
      failures: load.failures, requests: load.requests,
      loadRequests: load.loadRequests ?? load.requests, crossCheck: load.crossCheck, final: final,
      network: network.counts, injectedFaults: faults, nodes: [], isInterrupted: false)
    let record = RunRecord(
      workload: load.workload, requests: load.router.requestSpool, replies: load.replySpool,
      messages: load.router.network.log)
    return Trial(result, record, load.router.holding, hasReadAgain: false)
  }
}
