import LogStore
import MKPlatform
import TestSupport

@testable import MKNode
@testable import Maelstrom

extension ClusterSimulation {
  func startFaults() {
    if let late = plan.lateNode { network.kill(network.names[late]) }
    for node in states.indices {
      states[node].didBecomeMember = { [unowned self] in nodeBecameMember(node, was: $0) }
    }
    if let interval = plan.partitionInterval {
      inject(after: .zero) { [unowned self] in
        partition()
        return interval * Double.random(in: 0...2, using: &random)
      }
    }
    if let duration = plan.pause {
      inject(after: .milliseconds(500)) { [unowned self] in
        pause(for: duration)
        return (.seconds(1) + duration * 4) * Double.random(in: 0...1, using: &random)
      }
    }
    if !plan.outages.isEmpty {
      inject(after: .milliseconds(Int.random(in: 0...1_000, using: &random))) { [unowned self] in
        injectOutage()
        return .milliseconds(Int.random(in: 0...2_000, using: &random))
      }
    }
  }

  func heal() {
    isHealed = true
    network.heal()
    network.lossRate = 0
    network.duplicationRate = 0
    for state in states { state.crash = nil }
  }

  /// Whether a node can answer a client.
  func serves(_ node: Int) -> Bool {
    !paused.contains(node) && network.isRunning(network.names[node])
  }

  /// Injects a fault repeatedly; the closure returns the delay until the next injection.
  private func inject(after delay: Duration, _ fault: @escaping () -> Duration) {
    network.after(delay) { [unowned self] in
      if !isHealed { inject(after: fault(), fault) }
    }
  }

  /// Returns a node that serves clients; nil if the one that was drawn does not.
  private func drawNode() -> Int? {
    let node = Int.random(in: 0..<plan.nodeCount, using: &random)
    return serves(node) ? node : nil
  }

  // MARK: The network

  private func partition() {
    let names = network.names.shuffled(using: &random)
    network.heal()
    switch Int.random(in: 0..<8, using: &random) {
    case 0: network.partition(Array(names[..<1]), Array(names[1...]))
    case 1:
      network.partition(Array(names[..<(names.count / 2)]), Array(names[(names.count / 2)...]))
    case 2: network.blockLink(from: names[0], to: names[1])
    case 3:
      // Each node receives only from its predecessor.
      for (index, sender) in names.enumerated() {
        for distance in 2..<max(names.count, 2) {
          network.blockLink(from: sender, to: names[(index + distance) % names.count])
        }
      }
    case 4:
      for (index, name) in names.enumerated() {
        for other in names[..<index] { network.blockLink(between: name, and: other) }
      }
    default: break
    }
  }

  private func pause(for duration: Duration) {
    guard let node = drawNode() else { return }
    paused.insert(node)
    network.pause(network.names[node])
    network.after(duration) { [unowned self] in
      paused.remove(node)
      network.resume(network.names[node])
    }
  }

  // MARK: Outages

  private func injectOutage() {
    guard let node = drawNode() else { return }
    let outage = random.pick(plan.outages)
    if outage.isPlanned || random.oneIn(2) { return cause(outage, at: node) }
    states[node].crash = { [unowned self] in
      defer { states[node].crash = nil }
      cause(outage, at: node)
      return !network.isRunning(network.names[node])
    }
  }

  private func nodeBecameMember(_ node: Int, was previous: Membership) {
    checker.recordMember(node, was: previous, holding: states[node].holdings, at: now)
    guard plan.isRolling, previous == .recovering else { return }
    network.after(.zero) { [unowned self] in
      let next = (node + Int.random(in: 1..<plan.nodeCount, using: &random)) % plan.nodeCount
      if !isHealed, serves(next) { cause(.wipe, at: next) }
    }
  }

  private func isPossible(_ outage: ClusterPlan.Outage, at node: Int) -> Bool {
    let isInTurn = states.indices.allSatisfy {
      $0 == node || states[$0].membership == .member && !checker.isImpaired($0)
    }
    return switch outage {
    case .kill, .shutdown: true
    case .replacement:
      checker.losses.hazard == nil && isInTurn && states[node].membership == .member
    case .wipe, .restore: checker.losses.hazard == nil && isInTurn
    case .powerFailure, .powerFailureOfAllNodes, .wipeOutOfTurn: checker.losses.hazard == nil
    }
  }

  func cause(_ outage: ClusterPlan.Outage, at node: Int) {
    guard isPossible(outage, at: node) else { return }
    let affected = outage == .powerFailureOfAllNodes ? Array(states.indices) : [node]
    for node in affected where network.isRunning(network.names[node]) {
      stop(node, isPlanned: outage.isPlanned)
    }
    let before = states.map(\.safeHoldings)
    if outage == .replacement { checkReport(ofStopped: node) }
    var lostFrom: [(node: Int, time: Instant)] = []
    switch outage {
    case .kill: break
    case .shutdown: states[node].bootCount += 1
    case .powerFailure, .powerFailureOfAllNodes:
      lostFrom = affected.compactMap { node in cutPower(of: node).map { (node, $0) } }
    case .wipe, .wipeOutOfTurn, .replacement:
      states[node].wipe()
      lostFrom = [(node, Instant(nanoseconds: 0))]
    case .restore:
      guard let restore = backups[node] else { return backups[node] = states[node].backUp() }
      restore()
      checker.recordRestore(of: node, at: now)
    }
    guard !lostFrom.isEmpty else { return }
    // On a reliable network, the node's last messages arrive, so the checker exempts nothing.
    let after = plan.isReliable ? before : states.map(\.safeHoldings)
    checker.recordLoss(lostFrom: lostFrom, before: before, after: after, by: outage, at: now)
  }

  /// Checks that a node has named each peer that lacks its data, and that its statistics agreed.
  private func checkReport(ofStopped node: Int) {
    let report = states[node].exitReport
    if (report != nil) != states[node].statisticsAtExit.contains(/unreplicated_logs=[1-9]/) {
      checker.fail(.stopsAreReported, "n\(node) shows\(states[node].statisticsAtExit)")
    }
    let others = Holdings.shared(
      byAtLeast: 1, of: states.indices.filter { $0 != node }.map { states[$0].safeHoldings })
    let lacksCommit = keys.indices.contains {
      others.commit(of: $0) ?? .min < states[node].safeHoldings.commit(of: $0) ?? .min
    }
    if report == nil, lacksCommit { checker.fail(.stopsAreReported, "only n\(node) has a commit") }
    for peer in states.indices where peer != node && report?.contains("n\(peer)") != true {
      guard let lost = checker.firstSend(of: node, missingFrom: states[peer].safeHoldings) else {
        continue
      }
      checker.fail(.stopsAreReported, "n\(node) does not report that n\(peer) lacks \(lost)")
    }
  }

  /// Restarts a node's machine, and returns the time of the first change that the node has lost.
  private func cutPower(of node: Int) -> Instant? {
    states[node].bootCount += 1
    let lostFrom = states[node].journal?.cutPower(&random)
    if case .every(let interval) = plan.syncPolicy, let end = states[node].journal?.endTime {
      checker.expectSynced(
        before: end.advanced(byNanoseconds: -Int64(interval.nanoseconds)),
        in: states[node].safeHoldings, of: node)
    }
    return lostFrom
  }

  /// Ends the process of a node, and schedules its restart.
  private func stop(_ node: Int, isPlanned: Bool) {
    states[node].crash = nil
    if isPlanned {
      network.nodes[network.names[node]]?.host.endInput()
      network.runNode(network.names[node])
      states[node].journal?.close(at: now)
    } else {
      states[node].journal?.kill(at: now, &random)
    }
    network.kill(network.names[node])
    let delay = random.oneIn(4) ? 0 : Int.random(in: 0...1_500, using: &random)
    network.after(.milliseconds(delay)) { [unowned self] in restart(node) }
  }

  /// Starts a node, and checks 0.4 s later that it has contacted its peers.
  func restart(_ node: Int) {
    do {
      try network.restart(network.names[node])
    } catch {
      checker.fail(.journalsReplay, "\(error)")
    }
    let start = states[node].startCount
    network.after(.milliseconds(401)) { [unowned self] in
      guard states[node].startCount == start, serves(node), !states[node].hasSentMessage else {
        return
      }
      checker.fail(.nodesContactTheirPeers, "n\(node) is silent 0.4 s after its start")
    }
  }
}
