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
    /// An error after half a second, as when the node's own timeout fires.
    case lateError(Int)
    /// The request takes effect, and a successful reply has a wrong type.
    case misspeltReply
  }

  /// A request that has no reply yet.
  private struct Pending {
    let mistake: Mistake?
    let repliesAt: Instant
  }

  private static let tickNanoseconds: UInt64 = 100_000_000

  var options = Options()
  var seed: UInt64 = 1
  /// Faults that the result lists; only `mistake` gives them an effect.
  var faults: [InjectedFault] = []
  /// The share of the load's time for which a node waited for a processor.
  var runQueueShare = 0.0
  /// Decides the mistake, if any, for a type of request that reaches a node at some time.
  var mistake: (_ type: String, _ node: Int, _ time: Instant) -> Mistake?

  init(_ workload: WorkloadName, _ mistake: @escaping (String, Int) -> Mistake?) {
    options.workload = workload
    options.nodeCount = 2
    options.clientCount = 4
    options.ratePerSecond = 5
    options.operationCount = workload == .linKV ? 120 : 40
    options.timeLimitSeconds = 80_000
    options.keys.count = 2
    options.kafka.assignRatio = 0.25
    options.kafka.crashSeconds = 0
    self.mistake = { type, node, _ in mistake(type, node) }
  }

  /// Plays the run, and judges it without and with `--strict`.
  func trials() throws -> (lenient: Trial, strict: Trial) {
    var load = try Load(
      options, options.makeWorkload(seed: seed), seed: seed, requestSpool: Spool(),
      replySpool: Spool())
    var node = FaultyNode(fault: .correct, workload: options.workload.rawValue)
    load.beginMainPhase(at: 0)
    serve(&load, by: &node)
    load.stopBeginning()
    load.endMainPhase()
    load.figures.measuredSeconds = load.figures.seconds
    load.figures.runQueueSeconds = runQueueShare * load.figures.seconds
    let count = load.workload.operationCount()
    advance(&load, by: .nanoseconds(inSeconds: options.recoverySeconds ?? 0))
    load.beginFinalPhase()
    for _ in 0..<3 {
      serve(&load, by: &node)
      advance(&load, by: 1_000_000_000)
      load.resumeFinal()
    }
    load.stopBeginning()
    serve(&load, by: &node)
    let final = load.finalFigures(since: count)
    return (trial(load, final, isStrict: false), trial(load, final, isStrict: true))
  }

  /// Answers requests, or lets them time out, until none is outstanding and none may begin.
  private func serve(_ load: inout Load, by node: inout FaultyNode) {
    var pending: [Int64: Pending] = [:]
    while load.mayBegin || load.clients.outstandingCount > 0 {
      load.beginDue()
      if answerDue(&load, by: &node, &pending) { continue }
      advance(&load, by: Self.tickNanoseconds)
      for index in 0..<options.nodeCount {
        load.timeOutOverdueRequests(of: index, drainedAt: load.now)
      }
    }
  }

  /// Sends the replies that are due, and returns whether there were any.
  private func answerDue(
    _ load: inout Load, by node: inout FaultyNode, _ pending: inout [Int64: Pending]
  ) -> Bool {
    var hasAnswered = false
    for slot in 0..<load.clients.count {
      let client = load.clients[slot]
      guard let request = client.request else { continue }
      let position = (client.laterLines ?? client.lines).request
      let plan = pending[position] ?? plan(for: "\(request.type)", on: client.node, at: load.now)
      pending[position] = plan
      guard plan.repliesAt <= load.now else { continue }
      hasAnswered = true
      advance(&load, by: 1000)
      let line = String(decoding: load.router.requestSpool.line(at: position) ?? [], as: UTF8.self)
      let bytes = Array(reply(to: line, of: client, plan.mistake, by: &node).utf8)
      let start = Int64(load.replySpool.appendLine(bytes.bytes))
      _ = load.receive(InputBuffer.Line(bytes: bytes.bytes, position: start), of: client.node)
    }
    return hasAnswered
  }

  private func plan(for type: String, on node: Int, at now: Instant) -> Pending {
    let mistake = mistake(type, node, now)
    return switch mistake {
    case .noReply: Pending(mistake: mistake, repliesAt: .distantFuture)
    case .lateError(let code): Pending(mistake: .error(code), repliesAt: now + 500_000_000)
    default: Pending(mistake: mistake, repliesAt: now)
    }
  }

  private func reply(
    to line: String, of client: Client, _ mistake: Mistake?, by node: inout FaultyNode
  ) -> String {
    var body: [String: Any] = [:]
    if case .error(let code) = mistake {
      body = ["type": "error", "code": code, "in_reply_to": client.messageID]
    } else {
      node.intercept = { body = $0["body"] as? [String: Any] ?? [:] }
      node.handle(line)
    }
    if mistake == .misspeltReply, body["code"] == nil { body["type"] = "\(body["type"] ?? "")ay" }
    return JSON.text(of: ["src": "n\(client.node)", "dest": "c\(client.name)", "body": body])
  }

  private func advance(_ load: inout Load, by nanoseconds: UInt64) {
    let now = load.now + nanoseconds
    load.advance(to: now, timeoutTime: now)
  }

  private func trial(_ load: borrowing Load, _ final: FinalPhaseFigures, isStrict: Bool) -> Trial {
    var options = options
    options.isStrict = isStrict
    let result = RunResult(
      options: options, workload: load.workload.description, program: "node", seed: seed,
      figures: load.figures, timeline: load.timeline.intervals, violations: load.violations,
      failures: load.failures, requests: load.requests,
      loadRequests: load.loadRequests ?? load.requests, crossCheck: load.crossCheck, final: final,
      network: NetworkCounts(nodeCount: options.nodeCount), injectedFaults: faults, nodes: [],
      isInterrupted: false)
    let record = RunRecord(
      workload: load.workload, requests: load.router.requestSpool, replies: load.replySpool,
      messages: load.router.network.log)
    return Trial(result, record, load.router.holding, hasReadAgain: false)
  }
}
