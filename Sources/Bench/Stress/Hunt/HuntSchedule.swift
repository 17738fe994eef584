import MKCluster
import MKDriving
import MKLibc
import MKPlatform

// Swarm testing (Groce et al., 2012): a trial that has a few features in strong doses finds more bugs than one
// that has a little of each. Every trial therefore has one focus, and draws the rest of its settings at random.
// The foci take turns. Each has a list of time scales, which begins with those that are cheap or that expose
// the most common timeouts and retry limits.

/// Draws the schedules of a hunt's trials, each from the hunt's seed and the trial's index.
struct HuntSchedule {
  private enum Focus {
    /// Clients send requests back to back.
    case contention
    /// A few messages are held for longer than a node's likely timeout.
    case heldMessages
    /// Many messages of one type are late, so that one step of an operation is often overtaken.
    case slowType
    /// Every message has a latency from a heavy-tailed distribution.
    case latency
    /// Some messages are overtaken.
    case reordering
    /// One fault outlasts a node's likely retries.
    case longFault
    /// Faults begin between a request and its replication, because messages are slow and faults frequent.
    case shortFaults

    /// The time scale in successive rounds, in seconds: how long a message is held, or else the load lasts.
    ///
    /// A message is held for less than a client's timeout, and a fault is shorter than Maelstrom's longest.
    var timeScales: [Double] {
      switch self {
      case .contention: [1]
      case .heldMessages: [0.25, 1.3, 0.6, 2.5, 0.05, 3.3]
      case .slowType: [3]
      case .latency: [0.4, 1.3, 0.2, 3]
      case .reordering: [0.1, 0.6, 0.05, 2]
      case .longFault: [1.6, 4, 0.5, 8]
      case .shortFaults: [0.5, 2, 0.2, 8]
      }
    }
  }

  /// The options that all trials share, with the kinds of fault that they may inject.
  let base: Options
  let seed: UInt64
  /// The maximum number of operations in a trial.
  let operationCountMax: Int

  /// Returns the options of a trial.
  ///
  /// - Parameter warmUpSeconds: how long the nodes need before they serve requests, as for an election.
  func options(ofTrial index: Int, warmUpSeconds: Double = 0) -> Options {
    let foci: [Focus] =
      base.faults.kinds.isEmpty
      ? [.contention, .slowType, .heldMessages, .latency, .slowType, .reordering]
      : [.contention, .longFault, .heldMessages, .latency, .shortFaults, .reordering, .slowType]
    let focus: Focus = foci[index % foci.count]
    let round: Int = index / foci.count
    var seeds: SplitMix64 = SplitMix64(seed: seed)
    var random: SplitMix64 = SplitMix64(seed: seeds.next() &+ UInt64(index))
    let seconds: Double =
      focus.timeScales[round % focus.timeScales.count] * .random(in: 1...1.2, using: &random)

    var options: Options = base
    options.seed = random.next() >> 32
    options.isQuiet = true
    drawClients(&options, focus, round: round, &random)
    options.staleness = index == 0 || random.choice([true, false]) ? .worst : .maelstrom
    options.faults.kinds = []
    options.timeLimitSeconds = seconds
    var isClosedLoop: Bool = false
    var delays: RandomDelays = RandomDelays(seed: random.next())
    switch focus {
    case .contention: isClosedLoop = true
    case .heldMessages:
      delays.holdMilliseconds = Int(seconds * 1000)
      delays.holdShare = random.choice([0.05, 0.15, 0.4])
      delays.holdCountMax = random.choice([2, 6, 20])
      delays.heldTypeIndex = random.choice([nil, round])
      // A load that outlasts the delay overlaps the arrival of the held messages.
      options.timeLimitSeconds = seconds * random.choice([0.5, 1.5]) + 0.1
      isClosedLoop = random.choice([true, false, false])
    case .slowType:
      delays.holdMilliseconds = Int(random.logUniform(100...400))
      delays.holdShare = random.choice([0.15, 0.3])
      delays.holdCountMax = .max
      // The types take turns.
      let turn: Int =
        round * foci.count { $0 == focus } + foci[..<(index % foci.count)].count { $0 == focus }
      delays.heldTypeIndex = turn
      isClosedLoop = true
    case .latency: delays.latencyMilliseconds = random.logUniform(3...60)
    case .reordering:
      delays.reorderShare = random.choice([0.1, 0.3, 0.5])
      isClosedLoop = random.choice([true, false])
    case .longFault: options.faults = drawFaults(interval: 1000 * seconds, &random)
    case .shortFaults:
      options.faults = drawFaults(interval: seconds / random.choice([4, 10]), &random)
      delays.latencyMilliseconds = random.choice([10, 30])
    }
    options.held = .delayed(delays)
    // A closed loop ends with its last operation, which a busy machine may be slow to reach.
    if isClosedLoop { options.timeLimitSeconds = max(options.timeLimitSeconds, 1) }
    options.timeLimitSeconds += warmUpSeconds

    // The first rounds are small, so that their failures are easy to shrink.
    let growth: Int = (focus == .slowType ? 200 : 50) << min(round, 10)
    let countMax: Int = min(operationCountMax, focus == .contention ? growth : min(growth, 300))
    let count: Double = random.logUniform(min(100, Double(countMax) / 3)...Double(countMax))
    if isClosedLoop, warmUpSeconds == 0 {
      options.operationCount = Int(count)
    } else {
      options.operationCount = operationCountMax
      options.ratePerSecond = count / options.timeLimitSeconds
      options.pacing = random.choice([.bursts, .random])
    }
    return options
  }

  /// Draws the number of clients, their keys, and their mix of operations.
  private func drawClients(
    _ options: inout Options, _ focus: Focus, round: Int, _ random: inout SplitMix64
  ) {
    let perNode: Int =
      random.choice(focus == .slowType ? [2, 2, 3] : round == 0 ? [2, 4] : [1, 2, 4, 8])
    options.concurrency = .clientsPerNode(min(perNode, max(32 / options.nodeCount, 2)))
    // A replay file may have only the options of its own workload.
    let groups: [WorkloadDescription.OptionGroup] = Array(options.workload.description.optionGroups)
    if groups.contains(.keys) {
      options.keys.count = random.choice(focus == .slowType ? [1, 2] : [1, 2, 2, 4, 10])
      options.keys.writesPerKeyMax = focus == .slowType ? 256 : random.choice([16, 64, 256])
    }
    if groups.contains(.sets) { options.sets.readRatio = random.choice([0.1, 0.5]) }
    if groups.contains(.kafka) {
      options.kafka.pollRatio = random.choice([0.3, 0.5, 0.7])
      // A client polls nothing until it has been assigned a key.
      options.kafka.assignRatio = random.choice([0.1, 0.25])
      options.kafka.crashSeconds = 0
    }
  }

  /// Draws one of the permitted kinds of fault, or all of them.
  private func drawFaults(interval: Double, _ random: inout SplitMix64) -> FaultOptions {
    let permitted: [FaultKind] = FaultKind.allCases.filter(base.faults.kinds.contains)
    let kinds: Set<FaultKind> = random.choice(permitted.map { [$0] } + [base.faults.kinds])
    // A killed node needs time to start again.
    return FaultOptions(
      kinds: kinds, interval: kinds.contains(.kill) ? max(interval, 0.2) : interval,
      onlyEffective: true)
  }
}

extension SplitMix64 {
  fileprivate mutating func choice<Element>(_ elements: [Element]) -> Element {
    elements[Int.random(in: elements.indices, using: &self)]
  }

  /// Returns a number whose logarithm is uniformly distributed.
  fileprivate mutating func logUniform(_ range: ClosedRange<Double>) -> Double {
    range.lowerBound * pow(range.upperBound / range.lowerBound, .random(in: 0...1, using: &self))
  }
}
