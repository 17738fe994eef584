import MKChecking
import MKCluster
import MKDriving
import MKExplaining

/// The verdict on a whole run, whether the bench drove it or Maelstrom stored it.
///
/// It starts from the checker's verdict and applies these rules in order:
///
/// 1. *Unknown* if a protocol violation makes Maelstrom's checker fail.
/// 2. *Invalid* if the availability is too low, if Maelstrom would stop reading a node, or if a node exited or
///    failed to restart.
/// 3. *Unknown* instead of valid if the record of the run is incomplete or in doubt.
/// 4. In a replay, the `Ruling` that a hunt would give, if it judges the run.
/// 5. *Invalid* in a strict run if it has a violation that Maelstrom tolerates, such as an unserved request.
///
/// The loss of a node is the first reason, and replaces the reasons that follow from it.
struct RunVerdict: Sendable {
  /// What is known about a run besides the checker's judgement.
  struct Observations {
    var violations: ProtocolViolations = ProtocolViolations()
    /// The required availability, if there is one and it is known.
    var availability: Availability?
    /// Whether Maelstrom found the availability too low; this counts if the requirement is not known.
    var hasFailedAvailability: Bool = false
    /// Why the record of the run is incomplete, one sentence each.
    var gaps: [String] = []
    /// Why the run cannot be called valid even if no rule is broken.
    var doubt: String?
    /// The outcomes of the requests, without the periods of the failures that the run's conditions explain.
    var requests: RequestOutcomes?
    var disturbances: Disturbances = Disturbances()
    /// Whether there were final reads, and none succeeded.
    var haveAllFinalReadsFailed: Bool = false
    /// Whether the violations that Maelstrom tolerates make the run invalid.
    var isStrict: Bool = false
    /// The outcome of a replay; `nil` for any other run.
    var ruling: Ruling?
  }

  /// A kind of violation that Maelstrom tolerates, although no correct node commits it.
  struct Tolerated: Sendable {
    let name: String
    let count: Int
    /// One sentence that begins with the name, and explains it.
    let meaning: String
  }

  static let uncheckedFinalState: String =
    "No final read succeeded, so the final state was not checked."

  let verdict: Verdict
  /// The verdict without the last two rules.
  let verdictOfMaelstrom: Verdict
  /// Why the verdict is not `valid`, one sentence each.
  let reasons: [String]
  let tolerated: [Tolerated]
  /// A description of those violations; `nil` if there are none, or if they are among the reasons.
  let remark: String?
  let unserved: [UnservedRequests]
  /// The warnings about requests that failed, including the unserved requests that do not count.
  let warnings: [String]

  init(_ check: Judgement, _ observations: Observations) {
    let violations: ProtocolViolations = observations.violations
    var check: Judgement = check
    for kind in violations.kinds where kind.consequence == .leavesVerdictOpen {
      check.endAnalysis(because: kind.rule)
    }
    let losses: [String] = [violations.failedNodes, violations.mutedNodes].compactMap(\.self)
    let shortfall: String? = losses.isEmpty ? observations.lowAvailability(check.okFraction) : nil
    var verdict: Verdict = losses.isEmpty && shortfall == nil ? check.verdict : .invalid
    var reasons: [String] =
      losses + check.reasons.filter { losses.isEmpty || $0 != Judgement.cutShortReason }
    reasons += [shortfall].compactMap(\.self) + observations.gaps
    if verdict == .valid, !observations.gaps.isEmpty { verdict = .unknown }
    if verdict == .valid, let doubt: String = observations.doubt {
      verdict = .unknown
      reasons.append(doubt)
    }
    var tolerated: [Tolerated] =
      check.tolerated.map(Tolerated.init)
      + violations.kinds.filter(\.isToleratedViolation).map {
        Tolerated($0, count: violations.count(of: $0))
      }
    // The requests to a node that is lost fail whatever its handlers do.
    let requests: RequestOutcomes? = losses.isEmpty ? observations.requests : nil
    let found: [UnservedRequests] = requests.map(UnservedRequests.find) ?? []
    func counts(_ one: UnservedRequests) -> Bool { one.isCertain && observations.ruling == nil }
    let counted: [UnservedRequests] = found.filter(counts)
    // The user cannot lengthen a replay, and its schedule is the point of it.
    let decidingRun: String? =
      observations.ruling == nil ? observations.disturbances.decidingRun : nil
    let partlyServed: [String]? = requests?.warnings(
      besides: found, areTimeoutsExpected: observations.disturbances.areTimeoutsExpected,
      decidingRun: decidingRun)
    unserved = found
    warnings =
      (partlyServed ?? [])
      + found.filter { !counts($0) }.map { $0.warning(decidingRun: decidingRun) }
      + (observations.haveAllFinalReadsFailed && losses.isEmpty ? [Self.uncheckedFinalState] : [])
    if verdict == .valid, !counted.isEmpty {
      tolerated.append(Tolerated(counted))
    } else if !counted.isEmpty {
      // One broken request can keep the others from succeeding, which then need no mention.
      let broken: [String] = counted.flatMap(\.types).map(\.operationName)
      if check.failedKinds.contains(where: { broken.contains($0.name) }) {
        let others: [String] = check.failedKinds.filter { !broken.contains($0.name) }.map(\.reason)
        reasons.removeAll(where: others.contains)
      }
      reasons += counted.map(\.sentence)
    }
    self.tolerated = tolerated
    let description: String? = tolerated.isEmpty ? nil : observations.describe(tolerated)
    verdictOfMaelstrom = verdict
    if let ruling: Ruling = observations.ruling, losses.isEmpty, shortfall == nil {
      ruling.revise(&verdict, &reasons, isStrict: observations.isStrict)
    }
    if observations.isStrict, let description {
      verdict = .invalid
      reasons.append(description)
    }
    self.verdict = verdict
    self.reasons = reasons
    remark = observations.isStrict ? nil : description
  }
}

extension RunVerdict.Tolerated {
  init(_ anomaly: Anomaly) {
    let name: String = anomaly.kind.rawValue
    self.init(
      name: name, count: anomaly.count,
      meaning: "\(name) breaks this rule: \(Self.firstSentence(of: anomaly.kind.rule))")
  }

  init(_ kind: ProtocolViolationKind, count: Int) {
    self.init(
      name: kind.name, count: count, meaning: "\(kind.name): \(Self.firstSentence(of: kind.rule))")
  }

  fileprivate init(_ unserved: [UnservedRequests]) {
    self.init(
      name: UnservedRequests.name, count: unserved.reduce(0) { $0 + $1.tally.failureCount },
      meaning: "\(UnservedRequests.name): \(unserved.map(\.sentence).joined(separator: " "))")
  }

  private static func firstSentence(of text: String) -> String {
    text.firstRange(of: ". ").map { text[..<$0.lowerBound] + "." } ?? text
  }
}

extension RunVerdict.Observations {
  /// Returns a reason if the share of successful operations is below the requirement.
  fileprivate func lowAvailability(_ share: Double) -> String? {
    guard availability.map({ !$0.holds(share) }) ?? hasFailedAvailability else { return nil }
    let required: String =
      switch availability {
      case .total: Quantity.share(1)
      case .share(let minimum): Quantity.share(minimum)
      case nil: "more"
      }
    return
      "\(Quantity.share(share)) of the operations succeeded, but --availability requires \(required)."
  }

  fileprivate func describe(_ tolerated: [RunVerdict.Tolerated]) -> String {
    let list: String = tolerated.map { "\($0.name) (\($0.count))" }.joined(separator: ", ")
    var text: String = "Maelstrom tolerates this, but no correct node does it: \(list)."
    if violations.count(of: .earlyMessage) > 0 {
      text += " An early message does break a Maelstrom run in which the peer starts late."
    }
    return text
  }
}

extension ProtocolViolations {
  fileprivate var mutedNodes: String? {
    guard contains(.mutesNode) else { return nil }
    let names: [String] = kinds.filter { $0.consequence == .mutesNode }.map(\.name)
    // Maelstrom misses a second init_ok that arrives before it has closed the client.
    let verb: String = count(of: .secondInitOK) > 0 ? "may" : "would"
    let muted: String = nodes { $0.consequence == .mutesNode }
    return "Maelstrom \(verb) lose contact with \(muted): \(names.joined(separator: ", "))."
  }

  fileprivate var failedNodes: String? {
    let exited: String = nodes { $0 == .exited }
    let uninitialized: String = nodes { $0 == .notInitialized }
    var clauses: [String] = []
    if !exited.isEmpty { clauses.append("\(exited) exited before the test ended") }
    if !uninitialized.isEmpty { clauses.append("\(uninitialized) failed to restart") }
    return clauses.isEmpty ? nil : clauses.joined(separator: ", and ") + "."
  }

  /// The names of the nodes that have a retained violation of a selected kind.
  private func nodes(where isSelected: (ProtocolViolationKind) -> Bool) -> String {
    examples.filter { isSelected($0.kind) }.map(\.node).distinct.joined(separator: ", ")
  }
}

extension Verdict {
  var exitStatus: Int32 {
    switch self {
    case .valid: StressCommand.Status.valid
    case .invalid: StressCommand.Status.invalid
    case .unknown: StressCommand.Status.unknown
    }
  }
}
