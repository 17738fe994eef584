import TestSupport
import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform
@testable import MKStress

/// The mirror of `HalfFinishedNodeTests`: a correct node gets no remark, whatever keeps it from serving.
struct CorrectNodeTests {
  /// How the nodes of a cluster serve a request; n0 is the leader.
  enum Design: CaseIterable {
    case forwarding, refusing, chain, service
    /// The nodes forward, and one of them serves nothing at first.
    case slowFollower, slowLeader

    /// The nodes through which a request passes.
    func path(from node: Int) -> [Int] {
      switch self {
      case .forwarding, .slowFollower, .slowLeader: node == 0 ? [0] : [node, 0]
      case .chain: (0...node).reversed()
      case .refusing, .service: [node]
      }
    }
  }

  /// Echo is left out, because a correct echo node depends on no other.
  private static let workloads = WorkloadName.allCases.filter { $0 != .echo }

  @Test(arguments: Design.allCases, [nil] + FaultKind.allCases)
  func aCorrectNodeGetsNoRemark(design: Design, fault: FaultKind?) throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(12) {
      let run = draw(design, fault, &random)
      let (lenient, strict) = try run.trials()
      var text: String { TerminalSummary(judgement: strict.judgement).text }
      #expect(lenient.judgement.remark == nil, "\(text)")
      // Maelstrom itself rejects a run in which some kind of operation never succeeded.
      #expect(strict.judgement.verdict == lenient.judgement.check.verdict, "\(text)")
      #expect(!strict.judgement.reasons.contains { $0.hasPrefix("Every ") }, "\(text)")
      // Without a fault, only a slow start makes a request fail.
      if fault == nil, design != .slowFollower, design != .slowLeader {
        #expect(
          !strict.judgement.warnings.contains { $0.contains("including the last") }, "\(text)")
      }
    }
  }

  @Test func aFaultExcusesATimeoutThatBeganLongBeforeIt() throws {
    var run = SimulatedRun(.uniqueIDs) { $1 == 1 ? .noReply : nil }
    (run.options.clientCount, run.options.operationCount) = (2, 4)
    #expect(try !run.trials().strict.judgement.isSuccess)
    // The second request to n1 waits from about 5 s to about 10 s.
    run.faults = [InjectedFault(.pause([0]), start: 9_000_000_000)]
    #expect(try run.trials().strict.judgement.isSuccess)
  }

  @Test(arguments: [SimulatedRun.Mistake.noReply, .error(13)])
  func anOverloadedMachineExcusesOnlyTimeouts(mistake: SimulatedRun.Mistake) throws {
    var run = SimulatedRun(.uniqueIDs) { $1 == 1 ? mistake : nil }
    run.runQueueShare = 0.5
    #expect(try run.trials().strict.judgement.isSuccess == (mistake == .noReply))
  }

  /// Draws a short or a long run of a design under a kind of fault.
  private func draw(_ design: Design, _ fault: FaultKind?, _ random: inout SeededGenerator)
    -> SimulatedRun
  {
    var run = SimulatedRun(random.oneIn(2) ? .linKV : random.pick(Self.workloads)) { _, _ in nil }
    run.seed = random.next()
    run.options.nodeCount = random.pick([2, 3, 5])
    run.options.clientCount = run.options.nodeCount * random.pick([1, 2, 4])
    run.options.timeLimitSeconds = random.pick([0.5, 2, 10, 30])
    run.options.operationCount = 100
    run.options.ratePerSecond = random.oneIn(4) ? nil : 60 / run.options.timeLimitSeconds
    run.options.pacing = random.pick([.even, .random, .bursts])
    run.options.recoverySeconds = Options.fullRecoverySeconds
    if let fault {
      run.options.faults = FaultOptions(kinds: [fault], interval: random.pick([1, 3, 10]))
      run.faults = faults(of: run.options, seed: run.seed)
    }
    let faults = run.faults
    let slowNode = [Design.slowLeader: 0, .slowFollower: run.options.nodeCount - 1][design]
    let readyAt = Instant(nanoseconds: random.pick([1_500_000_000, 4_500_000_000]))
    // A node that gets no answer waits for ever, or gives up with an indefinite error.
    let failure: SimulatedRun.Mistake = random.pick([.noReply, .lateError(0), .lateError(13)])
    run.mistake = { _, node, time in
      let path = design.path(from: node)
      let active = faults.filter { $0.period.contains(Int64(time.nanoseconds)) }
      if active.contains(where: { $0.event.blocks(path, usesService: design == .service) }) {
        return failure
      }
      if let slowNode, path.contains(slowNode), time < readyAt { return failure }
      return design == .refusing && node != 0 ? .error(11) : nil
    }
    return run
  }

  /// The faults of the bench's own schedule, which end with the time limit.
  private func faults(of options: Options, seed: UInt64) -> [InjectedFault] {
    let end = UInt64.nanoseconds(inSeconds: options.timeLimitSeconds)
    var schedule = FaultSchedule(options.faults, nodeCount: options.nodeCount, start: 0, seed: seed)
    var faults: [InjectedFault] = []
    while let time = schedule.nextTime, time.nanoseconds < end,
      let event = schedule.next(until: time)
    {
      if event.ending == nil {
        faults[faults.count - 1].end = time.nanoseconds
      } else {
        faults.append(InjectedFault(event, start: time.nanoseconds, end: end))
      }
    }
    return faults
  }
}

extension FaultEvent {
  /// Whether this fault stops a request on its way through some nodes, or its reply.
  fileprivate func blocks(_ path: [Int], usesService: Bool) -> Bool {
    func isCut(_ links: Links) -> Bool {
      zip(path, path.dropFirst()).contains {
        links.contains(from: $0, to: $1) || links.contains(from: $1, to: $0)
      }
    }
    return switch self {
    case .partition(let grudge): isCut(grudge.links)
    case .oneWay(let partition): isCut(partition.links)
    case .kill(let nodes), .pause(let nodes): path.contains(where: nodes.contains)
    case .partitionServices(let nodes): usesService && path.contains(where: nodes.contains)
    case .heal, .restart, .resume, .healOneWay, .healServices: false
    }
  }
}
