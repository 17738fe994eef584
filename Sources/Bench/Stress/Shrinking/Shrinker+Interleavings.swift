import MKCluster
import MKDriving
import MKPlatform

// A trial meets a race by luck, and its replay has to be as lucky. But most races need only one or
// two messages to be late (Burckhardt et al., "A Randomized Scheduler with Probabilistic Guarantees
// of Finding Bugs", 2010), and such a run can be built so that it does not depend on timing:
//
//     0  send 1   ├── read ── cas ── write is held ───────────── arrives ─┤
//     1  send 2                      ├─ read ── cas ── write ─┤
//     2  poll                                                 ├─ read ─┤
//
// Operations run one at a time, except that the next ones begin while a message is held. Each round
// takes a few of the trial's operations, plays them once to learn which messages they cause, and
// then holds random ones of those messages.

extension Shrinker {
  private static let roundCountMax: Int = 9
  /// The numbers of writes, and of the reads after them, in most rounds.
  private static let sketchCounts: (writes: Int, reads: Int) = (4, 2)

  /// Searches for a short run with held messages that fails steadily; returns whether there is one.
  mutating func searchInterleavings() -> Bool {
    guard hasMessages, let source: Trial = smallest else { return false }
    let held: [HeldMessage] = run.holds.map(\.message)
    let longest: Int = held.compactMap(\.delayMilliseconds).max() ?? 0
    let end: Instant = MonotonicClock.now.advanced(bySeconds: original.options.shrinkSeconds / 2)
    for round in 0..<Self.roundCountMax where !isOver && MonotonicClock.now < end {
      let sketch: Replay = sketch(round: round)
      guard !sketch.operations.isEmpty, let calm: Trial = play([options(sketch)])[0] else {
        continue
      }
      // Waiting for idleness works at any speed, but a delay may have made a node's timeout fire.
      let delay: Int? = round % 2 == 1 && longest > 0 ? max(longest, Self.delayMilliseconds) : nil
      let choices: [[HeldMessage]] = Self.messages(of: sketch, calm, or: source)
      let candidates: [Options] =
        (fails(calm) ? [calm.options] : [])
        + (0..<sampleCount).map { _ in
          options(interleaved(sketch, choices, preferring: Set(held.map(\.type)), delay))
        }
      guard acceptFirst(of: candidates, rateMin: Self.steadyRate) != nil else { continue }
      adjustDelays()
      return true
    }
    return false
  }

  /// Returns a few operations to play one at a time.
  ///
  /// Two rounds of three have some writes to one key and then some reads. The third has consecutive
  /// operations as they were.
  private mutating func sketch(round: Int) -> Replay {
    // The polls will need no assigned keys, and the final reads show a missing value.
    let operations: [Replay.Operation] = run.operations.filter { operation in
      operation.body.type != "list_committed_offsets"
        && !(mayBeLate && original.workload.hasSingleFinalRead && operation.isRead)
    }
    func some(_ count: Int, of operations: [Replay.Operation]) -> [Replay.Operation] {
      let first: Int = .random(in: 0...max(operations.count - count, 0), using: &random)
      return Array(operations[first...].prefix(count))
    }
    let isPlain: Bool = round % 3 == 2
    let chosen: [Replay.Operation] =
      isPlain
      ? some(Self.readableCountMax, of: operations)
      : some(Self.sketchCounts.writes, of: operations.filter { !$0.isRead })
        + some(Self.sketchCounts.reads, of: operations.filter(\.isRead))
    let sketch: Replay = Replay(operations: chosen).sequential(
      nodeCount: original.options.nodeCount)
    return (isPlain ? sketch : options(sketch).replayWithOneKey ?? sketch).withPollsFromStart
  }

  /// For each operation of a sketch, the messages that may be held.
  ///
  /// If a write caused none, its node may send it later on a timer, as it did in the trial.
  private static func messages(of sketch: Replay, _ calm: Trial, or source: Trial)
    -> [[HeldMessage]]
  {
    sketch.operations.enumerated().map { index, operation in
      let caused: [HeldMessage] = calm.holding.sent.filter { $0.operation == index }.map(\.message)
      guard caused.isEmpty, !operation.isRead else { return caused }
      let node: Endpoint = .node(operation.client)
      return source.holding.sent.map(\.message).filter {
        $0.index == 0 && ($0.link.source == node || $0.link.destination == node)
      }
    }
  }

  /// Returns a sketch in which one or two operations pause at a message while the next ones run.
  ///
  /// - Parameters:
  ///   - types: the types of the messages that were held in the trial.
  ///   - delay: the pause in milliseconds; `nil` until the cluster is idle.
  private mutating func interleaved(
    _ sketch: Replay, _ choices: [[HeldMessage]], preferring types: Set<String>, _ delay: Int?
  ) -> Replay {
    func isUsualCase() -> Bool { Int.random(in: 0..<4, using: &random) > 0 }
    var run: Replay = sketch
    let nodeCount: Int = original.options.nodeCount
    // Most races need a write that is half done, and another one after it.
    var indices: [Int] = choices.indices.filter { !choices[$0].isEmpty }
    let writes: [Int] = indices.filter { !run.operations[$0].isRead }.dropLast()
    if !writes.isEmpty, isUsualCase() { indices = writes }
    let paused: [Int] = indices.shuffled(using: &random).prefix(isUsualCase() ? 1 : 2).sorted()
    for (number, index) in paused.enumerated() {
      let likely: [HeldMessage] = choices[index].filter { types.contains($0.type) }
      let messages: [HeldMessage] = !likely.isEmpty && isUsualCase() ? likely : choices[index]
      guard var message: HeldMessage = messages.randomElement(using: &random) else { continue }
      (message.delayMilliseconds, message.blocks) = (delay, true)
      let restCount: Int = run.operations.count - 1 - index
      run.operations[index].held = [message]
      run.operations[index].overlap =
        isUsualCase() ? restCount : .random(in: 0...restCount, using: &random)
      run.operations[index].client += (number + 1) * nodeCount
    }
    // The race may be within the node, or the node may let no other request pass the paused one.
    if let last: Int = paused.last {
      let node: Int =
        (sketch.operations[last].client + .random(in: 0...1, using: &random)) % nodeCount
      for index in run.operations.indices[(last + 1)...] { run.operations[index].client = node }
    }
    return run.filtered(nodeCount: nodeCount) { _, _ in true }
  }
}
