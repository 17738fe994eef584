import Cluster
import Driving
import Platform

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

  /// Accepts each candidate in turn that still fails.
  ///
  /// The candidates are regenerated after each success, and those already rejected are skipped.
  ///
  /// - Parameter least: the required failure rate.
  private mutating func takeAll(
    least: Double? = nil, _ candidates: (Shrinker) -> some Collection<Options>
  ) {
    var passedCount = 0
    while !isOver {
      let next = Array(candidates(self).dropFirst(passedCount).prefix(width))
      if next.isEmpty { return }
      passedCount += take(next, least: least) ?? next.count
    }
  }

  /// Tries fewer and shorter faults and shorter pauses, unless the run then fails less often.
  mutating func weakenFaults() {
    takeAll(least: hasFaltered ? 0.9 * share : nil) { shrinker in
      shrinker.run.milder.map { shrinker.options($0) }
    }
  }

  /// Removes all operations that share a type, client, node or key.
  mutating func leaveOutKinds() {
    takeAll { shrinker in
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
      leaveOut(size)
      size = min(size, run.operations.count) / 2
    }
  }

  /// Removes consecutive operations, or consecutive operations of one type.
  mutating func leaveOutAnyGroup() {
    let operations = run.operations
    guard (3...Self.shortRunCountMax).contains(operations.count), share > 0.9 else { return }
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
      if take(candidates) != nil { return }
      groups = groups.dropFirst(width)
    }
  }

  /// Removes random halves, quarters and so on, until one candidate still fails.
  mutating func leaveOutByChance() {
    let count = run.operations.count
    guard count > Self.shortRunCountMax, share > 0.9 else { return }
    var size = count / 2
    while size > 1, !isOver {
      for _ in 0..<(Self.choiceCount + width - 1) / width {
        let candidates = (0..<width).map { _ in
          let left = Set((0..<count).shuffled(using: &random).prefix(size))
          return options { number, _ in !left.contains(number) }
        }
        if take(candidates) != nil { return }
      }
      size /= 2
    }
  }

  /// Removes groups of `size` operations, starting from the end.
  mutating func leaveOut(_ size: Int) {
    var end = run.operations.count
    var neededCount = 0
    while end > 0, neededCount < Self.neededCountMax, !isOver {
      let ends = Array(stride(from: end, to: 0, by: -size).prefix(width))
      let candidates = ends.map { end in
        options { number, _ in !(end - size..<end).contains(number) }
      }
      let place = take(candidates)
      neededCount = place == nil ? neededCount + ends.count : 0
      end = ends[place ?? ends.count - 1] - size
    }
  }

  /// Removes single steps from transactions.
  mutating func shortenTransactions() {
    var place = run.operations.count - 1
    while place >= 0, run.operations.count <= Self.shortRunCountMax, !isOver {
      let lighter = options(run).simplerForms(of: run.operations[place].body).map { body in
        var run = run
        run.operations[place].body = body
        return options(run)
      }
      if lighter.isEmpty || take(lighter) == nil { place -= 1 }
    }
  }

  /// Releases messages that need not be held, or holds more if the run then fails more often.
  mutating func adjustHeldMessages() {
    guard hasMessages, case .these(let messages)? = smallest?.options.held else { return }
    func options(holding messages: [HeldMessage]) -> Options {
      var options = self.options(run)
      options.network = options.network.calm
      options.held = .these(messages)
      return options
    }
    if failures.count == failures.of {
      for message in messages where !isOver {
        guard case .these(let rest)? = smallest?.options.held else { return }
        _ = take([options(holding: rest.filter { $0 != message })])
      }
      return
    }
    lengthenPauses()
    for message in (smallest?.holding.all ?? []).prefix(Self.triedMessageCountMax) where !isOver {
      guard case .these(let messages)? = smallest?.options.held, !messages.contains(message)
      else { continue }
      if takeIfSurer(options(holding: messages + [message])), share == 1 { return }
    }
  }

  /// Lengthens pauses if the run then fails more often.
  private mutating func lengthenPauses() {
    for factor in [2, 4] where share < 1 && !isOver {
      var run = run
      for place in run.operations.indices { run.operations[place].pause *= factor }
      if run != self.run { _ = takeIfSurer(options(run)) }
    }
  }

  /// Accepts a run if it fails clearly more often than the smallest so far.
  private mutating func takeIfSurer(_ candidate: Options) -> Bool {
    let trials = failingTrials(of: candidate, count: sampleCount)
    guard Double(trials.count) / Double(sampleCount) > share + Self.gainMin else { return false }
    failures = (trials.count, sampleCount)
    accept(trials[0])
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
    if let run = options(run).replayWithOneKey { _ = take([options(run)]) }
  }

  private mutating func useFewerClients() {
    let nodeCount = smallest?.options.nodeCount ?? 1
    var variants: [Options] = []
    func add(nodeCount: Int, _ change: (inout Replay.Operation) -> Void) {
      var run = run
      for place in run.operations.indices { change(&run.operations[place]) }
      run.faults = run.faults.compactMap { $0.between(NodeNames(count: nodeCount)) }
      var options = options(run)
      options.nodeCount = nodeCount
      options = options.playing(run)
      if run != self.run || nodeCount != smallest?.options.nodeCount { variants.append(options) }
    }
    if nodeCount > 1 {
      add(nodeCount: 1) { ($0.client, $0.overlap) = (0, 0) }
      add(nodeCount: 2) { ($0.client, $0.overlap) = ($0.client % nodeCount % 2, 0) }
    }
    add(nodeCount: nodeCount) { ($0.client, $0.overlap) = ($0.client % nodeCount, 0) }
    add(nodeCount: nodeCount) { $0.overlap = 0 }
    if !variants.isEmpty { _ = take(variants) }
  }
}
