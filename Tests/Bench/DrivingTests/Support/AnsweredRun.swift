import FastJSON
import MKPlatform

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining

/// A run of any workload with synthetic replies instead of nodes; it must always get a verdict with reasons.
///
/// Clients get their replies in turn. Tests generate these at random; the fuzz target derives them from its
/// input.
struct AnsweredRun {
  enum Answer {
    /// The members of a reply's body after `in_reply_to`.
    case members([UInt8])
    /// No reply arrives, and the client times out.
    case silence
    /// The client's node is killed and restarted.
    case crash
    /// The load is over, and the final phase begins.
    case end
  }

  let options: Options
  /// The spools of requests and replies, which runs may share one after another.
  let spools: (requests: Spool, replies: Spool)
  /// The verdict that the run must get; `nil` if any will do.
  var verdict: Verdict?
  /// The response to a request; `nil` when the run is over.
  let answer: (_ request: [UInt8]) -> Answer?

  /// - Parameter workload: it runs with its default options.
  init(
    _ workload: WorkloadName, recordedIn spools: (Spool, Spool),
    _ answer: @escaping (_ request: [UInt8]) -> Answer?
  ) {
    var options = Options()
    options.workload = workload
    options.nodeCount = 2
    options.clientCount = 4
    options.keepsGoing = true
    options.keys.count = 3
    options.timeLimitSeconds = 80_000
    self.options = options
    self.spools = spools
    self.answer = answer
  }

  /// Plays the run, and describes the first bug that it finds in the bench, if any.
  func complaint(seed: UInt64 = 1) -> String? {
    var load = Load(
      options, options.makeWorkload(seed: seed), seed: 1, requestSpool: spools.requests,
      replySpool: spools.replies)
    load.beginMainPhase(at: 0)
    load.beginDue()
    var now: Instant = 0
    var slot = 0
    while (0..<load.clients.count).contains(where: { load.clients[$0].request != nil }) {
      slot = (slot + 1) % load.clients.count
      guard let request = load.clients[slot].request else { continue }
      let lines = load.clients[slot].laterLines ?? load.clients[slot].lines
      guard let answer = answer(spools.requests.line(at: lines.request) ?? []) else { break }
      now = now + 1000
      load.advance(to: now, timeoutTime: now)
      switch answer {
      case .members(let members):
        if let complaint = Self.deliver(members, slot, of: &load) {
          return "\(complaint), in reply to \(request)"
        }
      case .silence:
        now = now + load.workload.description.replyTimeoutNanoseconds + 1
        load.advance(to: now, timeoutTime: now)
        load.timeOutOverdueRequests(of: load.clients[slot].node, drainedAt: now)
      case .crash:
        let node = load.clients[slot].node
        load.suspend(node)
        load.abandonOperations(of: node)
        load.resume(node)
      case .end where load.phase == .main:
        load.stopBeginning()
        load.endMainPhase()
        load.beginFinalPhase()
      case .end: break
      }
      if load.phase == .final { load.resumeFinal() }
    }
    load.abandonAllOperations()
    return load.crossCheck.disagreement ?? problemOfJudgement(load)
  }

  /// Delivers a reply to a client, and describes any bug in its handling.
  private static func deliver(_ members: [UInt8], _ slot: Int, of load: inout Load) -> String? {
    let client = load.clients[slot]
    let parties = #""src":"n\#(client.node)","dest":"c\#(client.name)""#
    let head = #"{\#(parties),"body":{"in_reply_to":\#(client.messageID)"#
    let line =
      Array((head + (members.isEmpty ? "" : ",")).utf8) + members + Array("}}".utf8)
    // The fast and the slow path must agree.
    var replies = [ReadReply(load.workload.replyFormat), ReadReply(load.workload.replyFormat)]
    replies[1].fastPathMissCount = 1000
    var defects: [ReplyReader.Defect?] = []
    for index in replies.indices {
      defects.append(
        ReplyReader.read(
          line.bytes, from: load.nodes, into: &replies[index], load.workload.readMember))
      guard defects[index] == nil else { continue }
      var second = CrossCheck()
      second.compare(
        line.bytes, from: load.nodes, with: replies[index], load.workload.bodyDiffers)
      if let disagreement = second.disagreement { return disagreement }
    }
    guard defects[0] == defects[1] else { return "defects: \(defects)" }
    for kind in load.workload.replyFormat.kinds
    where defects[0] == nil
      && replies[0].hasForm(of: kind) != replies[1].hasForm(of: kind)
    {
      return "the fast and the slow path differ as \(kind)"
    }
    let position = Int64(load.replySpool.appendLine(line.bytes))
    _ = load.receive(InputBuffer.Line(bytes: line.bytes, position: position), of: client.node)
    return nil
  }

  /// Judges the run, writes its log and explanations, and describes any bug in them.
  private func problemOfJudgement(_ load: borrowing Load) -> String? {
    for number in 0..<load.workload.operationCount() {
      var emitter = JSONEmitter()
      emitter.beginObject()
      load.workload.appendOperation(number, replies: load.replySpool, to: &emitter)
      emitter.endObject()
      var scanner = JSONScanner(emitter.bytes)
      guard (try? scanner.skipValue()) != nil, (try? scanner.end()) != nil else {
        return "no JSON in the log: \(String(decoding: emitter.bytes.copy, as: UTF8.self))"
      }
    }
    for isCutShort in [false, true] {
      let judgement = load.workload.judge(
        requests: load.router.requestSpool, replies: load.replySpool, isCutShort: isCutShort)
      for anomaly in judgement.anomalies where anomaly.text().isEmpty {
        return "\(anomaly.kind) has no text"
      }
      guard judgement.reasons.isEmpty == (judgement.verdict == .valid) else {
        return "\(judgement.verdict), because \(judgement.reasons)"
      }
      if let verdict, verdict != judgement.verdict, !isCutShort {
        return "\(judgement.verdict) instead of \(verdict)"
      }
      guard (0...1).contains(judgement.okFraction) else {
        return "\(judgement.okFraction) of the operations were ok"
      }
    }
    return nil
  }
}
