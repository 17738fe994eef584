import MKCluster
import MKDriving
import MKPlatform

// The shrinking steps for a replay. Each step accepts a candidate only if it still fails.

extension Shrinker {
  /// After this many consecutive groups prove necessary, the rest of that size are skipped.
  ///
  /// Such a failure usually depends on the number of requests.
  private static let neededCountMax = 30
  /// How many random subsets of each size are tried.
  private static let choiceCount = 8
  /// Runs up to this length are examined operation by operation.
  private static let shortRunCountMax = 20
  /// The maximum number of messages that are held back, one at a time, to test their effect.
  private static let triedMessageCountMax = 40
  /// How much the failure rate must rise to justify a longer pause or another held message.
  private static let gainMin = 0.2
  /// Delayed messages are removed in this many groups.
  private static let delayGroupCount: Int = 4
  /// The preferred delay, during which a few operations complete even on a busy machine.
  static let delayMilliseconds: Int = 300

  /// Accepts each candidate in turn that still fails.
  ///
  /// The candidates are regenerated after each success, and those already rejected are skipped.
  ///
  /// - Parameter rateMin: the required failure rate.
  mutating func acceptEach(
    rateMin: Double? = nil, _ candidates: (Shrinker) -> some Collection<Options>
  ) {
    var passedCount = 0
    while !isOver {
      let next = Array(candidates(self).dropFirst(passedCount).prefix(width))
      if next.isEmpty { return }
      passedCount += acceptFirst(of: next, rateMin: rateMin) ?? next.count
    }
  }

  /// Tries fewer and shorter faults and shorter pauses, unless the run then fails less often.
  mutating func weakenFaults() {
    acceptEach(rateMin: hasFailedVerification ? 0.9 * failureRate : nil) { shrinker in
      shrinker.run.withWeakerFaults.map { shrinker.options($0) }
    }
  }

  /// The messages that the smallest run delays for a fixed time.
  private var delayedMessages: [Replay.Hold] {
    run.holds.filter { $0.message.delayMilliseconds != nil }
  }

  /// The options of the smallest run so far, with other held messages.
  func options(holding holds: [Replay.Hold]) -> Options {
    var run: Replay = run
    run.holds = holds
    return options(run)
  }

  /// The options of the smallest run so far, with other delayed messages.
  private func options(delaying holds: [Replay.Hold]) -> Options {
    options(holding: run.holds.filter { $0.message.delayMilliseconds == nil } + holds)
  }

  /// Tries no delays, only some of them, and all but some.
  mutating func removeDelays() {
    var messages: [Replay.Hold] = delayedMessages
    while !messages.isEmpty {
      let size: Int = (messages.count + Self.delayGroupCount - 1) / Self.delayGroupCount
      let groups: [Range<Int>] = stride(from: 0, to: messages.count, by: size).map {
        $0..<min($0 + size, messages.count)
      }
      var subsets: [[Replay.Hold]] = [[]]
      if groups.count > 1 { subsets += groups.map { Array(messages[$0]) } }
      if groups.count > 2 {
        subsets += groups.map { Array(messages[..<$0.lowerBound] + messages[$0.upperBound...]) }
      }
      guard acceptFirst(of: subsets.map { options(delaying: $0) }) != nil,
        delayedMessages.count < messages.count
      else { return }
      messages = delayedMessages
    }
  }

  /// Makes the delays depend less on the machine's speed, unless the run then fails less often.
  ///
  /// It tries to hold a few messages until the cluster is idle instead, and then to scale the delays
  /// so that the longest is near the preferred one.
  mutating func adjustDelays() {
    let holds: [Replay.Hold] = delayedMessages
    guard let longest: Int = holds.compactMap(\.message.delayMilliseconds).max() else { return }
    func options(_ change: (Int) -> Int?) -> Options {
      self.options(
        delaying: holds.map { hold in
          var hold: Replay.Hold = hold
          hold.message.delayMilliseconds = hold.message.delayMilliseconds.flatMap(change)
          return hold
        })
    }
    let targets: [Int] = [1, 2, 4].map { $0 * Self.delayMilliseconds }.filter { target in
      target < longest * 2 / 3 || target == Self.delayMilliseconds && longest < target
    }
    let candidates: [Options] =
      (holds.count <= Self.delayGroupCount ? [options { _ in nil }] : [])
      + targets.map { target in options { max($0 * target / longest, 1) } }
    _ = acceptFirst(of: candidates, rateMin: 0.9 * failureRate)
  }

  /// Removes all operations that share a type, client, node or key.
  mutating func removeKinds() {
    acceptEach { shrinker in
      let nodeCount = shrinker.smallest?.options.nodeCount ?? 1
      let traits = shrinker.run.operations.map { $0.traits(nodeCount: nodeCount) }
      let choices = Set(traits.joined()).filter { trait in !traits.allSatisfy { $0.contains(trait) }
      }
      // Build the candidates lazily, because only a few are played before all are regenerated.
      return choices.sorted().lazy.map { trait in
        shrinker.options { number, _ in !traits[number].contains(trait) }
      }
    }
  }

  /// Removes groups of operations of decreasing size, starting with halves.
  mutating func shorten() {
    var size = run.operations.count / 2
    while size > 0, !isOver {
      removeGroups(ofSize: size)
      size = min(size, run.operations.count) / 2
    }
  }

  /// Removes consecutive operations, or consecutive operations of one type.
  mutating func removeAnyGroup() {
    let operations = run.operations
    guard (3...Self.shortRunCountMax).contains(operations.count), failureRate > 0.9 else { return }
    let types = Set(operations.map(\.body.type)).sorted()
    let rows =
      [Array(operations.indices)]
      + types.map { type in operations.indices.filter { operations[$0].body.type == type } }
    var tried: Set<ArraySlice<Int>> = []
    var groups: ArraySlice<ArraySlice<Int>> = []
    for size in (2...operations.count / 2 + 1).reversed() {
      for row in rows {
        let all = row.indices.dropLast(size - 1).map { row[$0...].prefix(size) }
        groups += all.filter { tried.insert($0).inserted }
      }
    }
    while !groups.isEmpty, !isOver {
      let candidates = groups.prefix(width).map { group in
        options { number, _ in !group.contains(number) }
      }
      if acceptFirst(of: candidates) != nil { return }
      groups = groups.dropFirst(width)
    }
  }

  /// Removes random halves, quarters and so on, until one candidate still fails.
  mutating func removeRandomSubset() {
    let count = run.operations.count
    guard count > Self.shortRunCountMax, failureRate > 0.9 else { return }
    var size = count / 2
    while size > 1, !isOver {
      for _ in 0..<(Self.choiceCount + width - 1) / width {
        let candidates = (0..<width).map { _ in
          let left = Set((0..<count).shuffled(using: &random).prefix(size))
          return options { number, _ in !left.contains(number) }
        }
        if acceptFirst(of: candidates) != nil { return }
      }
      size /= 2
    }
  }

  /// Removes groups of `size` operations, starting from the end.
  mutating func removeGroups(ofSize size: Int) {
    var end = run.operations.count
    var neededCount = 0
    while end > 0, neededCount < Self.neededCountMax, !isOver {
      let ends = Array(stride(from: end, to: 0, by: -size).prefix(width))
      let candidates = ends.map { end in
        options { number, _ in !(end - size..<end).contains(number) }
      }
      let index = acceptFirst(of: candidates)
      neededCount = index == nil ? neededCount + ends.count : 0
      end = ends[index ?? ends.count - 1] - size
    }
  }

  /// Removes single steps from transactions.
  mutating func shortenTransactions() {
    var index = run.operations.count - 1
    while index >= 0, run.operations.count <= Self.shortRunCountMax, !isOver {
      let lighter = options(run).simplerForms(of: run.operations[index].body).map { body in
        var run = run
        run.operations[index].body = body
        return options(run)
      }
      if lighter.isEmpty || acceptFirst(of: lighter) == nil { index -= 1 }
    }
  }

  /// Releases messages that need not be held, or holds more if the run then fails more often.
  mutating func adjustHeldMessages() {
    guard hasMessages else { return }
    func calmOptions(holding holds: [Replay.Hold]) -> Options {
      var options: Options = options(holding: holds)
      options.network = options.network.calm
      return options
    }
    if failures.count == failures.of {
      for hold in run.holds where hold.message.delayMilliseconds == nil && !isOver {
        _ = acceptFirst(of: [calmOptions(holding: run.holds.filter { $0 != hold })])
      }
      return
    }
    lengthenPauses()
    // A hunt searches for interleavings instead, which takes fewer trials.
    guard !isOfHunt else { return }
    let candidates: [Replay.Hold] = (smallest?.holding.sent ?? []).compactMap { sent in
      guard !sent.isHeld, case .node = sent.message.link.source else { return nil }
      return Replay.Hold(operation: sent.operation, message: sent.message)
    }
    for hold in candidates.prefix(Self.triedMessageCountMax) where !isOver {
      if acceptIfMoreReliable(calmOptions(holding: run.holds + [hold])), failureRate == 1 { return }
    }
  }

  /// Lengthens pauses if the run then fails more often.
  private mutating func lengthenPauses() {
    for factor in [2, 4] where failureRate < 1 && !isOver {
      var run = run
      for index in run.operations.indices { run.operations[index].pause *= factor }
      if run != self.run { _ = acceptIfMoreReliable(options(run)) }
    }
  }

  /// Accepts a run if it fails clearly more often than the smallest so far.
  private mutating func acceptIfMoreReliable(_ candidate: Options) -> Bool {
    let (failed, judgedCount) = sample(candidate, count: sampleCount)
    guard Double(failed.count) / Double(max(judgedCount, 1)) > failureRate + Self.gainMin else {
      return false
    }
    failures = (failed.count, judgedCount)
    accept(failed[0])
    markVerified(failed[0])
    return true
  }

  /// Tries runs of the same length that are easier to understand: one key, one node, one client, one request
  /// at a time.
  mutating func simplify() {
    useOneKey()
    useFewerClients()
    // With fewer clients, one key may now be enough.
    useOneKey()
  }

  private mutating func useOneKey() {
    if let run = options(run).replayWithOneKey { _ = acceptFirst(of: [options(run)]) }
  }

  private mutating func useFewerClients() {
    let nodeCount = smallest?.options.nodeCount ?? 1
    var variants: [Options] = []
    func add(nodeCount: Int, _ change: (inout Replay.Operation) -> Void) {
      var run = run
      for index in run.operations.indices { change(&run.operations[index]) }
      run.faults = run.faults.compactMap { $0.between(NodeNames(count: nodeCount)) }
      var options = options(run)
      options.nodeCount = nodeCount
      options = options.playing(run)
      if run != self.run || nodeCount != smallest?.options.nodeCount { variants.append(options) }
    }
    // A node may rely on the number of nodes in its challenge.
    if nodeCount > 1, !isOfHunt {
      add(nodeCount: 1) { ($0.client, $0.overlap) = (0, 0) }
      add(nodeCount: 2) { ($0.client, $0.overlap) = ($0.client % nodeCount % 2, 0) }
    }
    add(nodeCount: nodeCount) { ($0.client, $0.overlap) = ($0.client % nodeCount, 0) }
    add(nodeCount: nodeCount) { $0.overlap = 0 }
    if !variants.isEmpty { _ = acceptFirst(of: variants) }
  }
}
