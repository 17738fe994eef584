import TestSupport
import Testing

@testable import Checking

/// The checker of g-counter and pn-counter: each rule and its nearest legal neighbour, explanations,
/// and a naive twin.
struct CounterCheckerTests {
  @Test func theSumOfAllAddsIsValid() {
    CounterRun().add(0, 4).add(1, -5).read(0, -1).read(0, -1, isFinal: true)
      .read(1, -1, isFinal: true)
      .expect([:], .valid)
  }

  @Test func anAddWithoutAnAnswerMayCountOrNot() {
    for (value, expected) in [(Int64(4), 0), (7, 0), (5, 1), (3, 1), (8, 1)] {
      let run = CounterRun().add(0, 4).add(1, 3, .info).read(0, value, isFinal: true)
      #expect(run.judge().counts["wrong-final-read", default: 0] == expected, "\(value)")
    }
  }

  @Test func anAddThatWasRefusedDoesNotCount() {
    CounterRun().add(0, 4, .fail).add(0, 1).read(0, 5, isFinal: true)
      .expect(["wrong-final-read": 1, "impossible-read": 1], .invalid)
  }

  @Test func aReadWhileTheLoadRunsIsNotHeldAgainstMaelstromsSums() {
    CounterRun().add(0, 4).read(0, 3).read(0, 4, isFinal: true).expect([:], .valid)
    CounterRun().add(0, 4).read(0, 4).read(0, 3).read(0, 4, isFinal: true)
      .expect(["read-went-back": 1], .valid)
  }

  @Test func withNegativeDeltasACounterMayFall() {
    CounterRun().add(0, 4).read(0, 4).add(0, -1).read(0, 3).read(0, 3, isFinal: true).expect([:])
  }

  @Test func whatNoAddsMakeIsFoundBeyond() {
    for value in [Int64.min, -3, -2, 4, 5, .max] {
      CounterRun().add(0, 4).add(1, -2).read(0, value).read(0, 2, isFinal: true)
        .expect((-2...4).contains(value) ? [:] : ["impossible-read": 1], .valid)
    }
  }

  @Test func nodesThatDifferAreFoundBeyondWhereBothAreAcceptable() {
    CounterRun().add(0, 4).add(1, 3, .info).read(0, 4, isFinal: true).read(1, 7, isFinal: true)
      .expect(["not-converged": 1], .valid)
  }

  @Test func aRunThatWasCutShortIsNotHeldAgainstItsSums() {
    let run = CounterRun().add(0, 4).read(0, 0, isFinal: true)
    #expect(run.judge().verdict == .invalid)
    #expect(run.judge(isCutShort: true).verdict == .unknown)
    #expect(run.judge(isCutShort: true).counts.isEmpty)
  }

  @Test func anExplanationNamesTheNodeWhoseAddsAreMissing() throws {
    let run = CounterRun().add(0, 4).add(1, 3).add(2, 1).read(0, 5, isFinal: true)
      .read(1, 3, isFinal: true)
    let judgement = run.judge()
    #expect(judgement.figure("acceptable") == "([8 8])")
    #expect(judgement.figure("final-reads") == "(5 3)")
    let anomaly = try #require(judgement.anomalies.first)
    #expect(
      anomaly.explanations.map(\.summary) == [
        "The final read by c0 on n0 was 5; the acknowledged adds sum to 8, and acceptable is 8. "
          + "What is missing is what n1 acknowledged.",
        "The final read by c1 on n1 was 3; the acknowledged adds sum to 8, and acceptable is 8. "
          + "It is the sum of what n1 itself acknowledged.",
      ])
    #expect(anomaly.explanations.first?.lines.map(\.marked) == ["1", "", "5"])
  }

  @Test func ofSeveralNodesWithTheMissingSumTheFirstIsNamed() {
    let run = CounterRun()
    for client in 0..<UInt32(3) { run.add(client, 4) }
    run.read(2, 8, isFinal: true)
    let summary = run.judge().explanation("wrong-final-read")?.summary ?? ""
    #expect(summary.hasSuffix("What is missing is what n0 acknowledged."))
  }

  @Test func checkerAndNaiveTwinAgree() throws {
    var random = SeededGenerator()
    var occurred: [String: Int] = [:]
    for _ in 0..<Effort.rounds(800) {
      let run = CounterRun()
      run.fill(&random)
      let counts = run.judge().counts
      for (kind, count) in counts { occurred[kind, default: 0] += count }
      try #require(counts == run.naiveCounts().filter { $0.value > 0 })
    }
    for kind in CounterAnomaly.allCases {
      #expect(occurred[kind.rawValue, default: 0] > 50, "\(kind)")
    }
  }
}

/// A small run, and the definitions word for word.
private final class CounterRun: MadeUpRun {
  private(set) var history = CounterHistory()
  private(set) var lines = ExchangedLines()
  private var events: [(ended: EndedOperation, value: Int64, isAdd: Bool, isFinal: Bool)] = []

  @discardableResult func add(_ client: UInt32, _ delta: Int64, _ outcome: Outcome = .ok) -> Self {
    let reply = outcome == .ok ? #""type":"add_ok""# : nil
    let request = #""type":"add","delta":\#(delta)"#
    append(lines.ended(client, outcome, request, reply), delta, isAdd: true)
    return self
  }

  @discardableResult func read(_ client: UInt32, _ value: Int64, isFinal: Bool = false) -> Self {
    let reply = #""type":"read_ok","value":\#(value)"#
    append(
      lines.ended(client, .ok, #""type":"read""#, reply), value, isAdd: false, isFinal: isFinal)
    return self
  }

  private func append(_ ended: EndedOperation, _ value: Int64, isAdd: Bool, isFinal: Bool = false) {
    events.append((ended, value, isAdd, isFinal))
    if isAdd {
      history.appendAdd(ended, delta: value)
    } else {
      history.appendRead(ended, value: value, isFinal: isFinal)
    }
  }

  func fill(_ random: inout SeededGenerator) {
    var spans = RandomSpans()
    let deltas: ClosedRange<Int64> = random.oneIn(2) ? -5...4 : 0...4
    let wildness = random.pick([0, 3])
    var sum: Int64 = 0
    for place in 0..<10 {
      let outcome: Outcome = random.oneIn(5) ? random.pick([.info, .fail]) : .ok
      let ended = spans.next(&random, clientCount: 4, nodeCount: 2, outcome: outcome)
      if place < 7, random.oneIn(2) {
        let delta = Int64.random(in: deltas, using: &random)
        if outcome != .fail { sum += delta }
        append(ended, delta, isAdd: true)
      } else {
        let error = Int64(wildness == 0 ? 0 : Int.random(in: -wildness...wildness, using: &random))
        append(ended, sum + error, isAdd: false, isFinal: place >= 7)
      }
    }
  }

  func naiveCounts() -> [String: Int] {
    let adds = events.filter(\.isAdd)
    let reads = events.filter { !$0.isAdd && $0.ended.outcome == .ok }
    let definite = adds.filter { $0.ended.outcome == .ok }.reduce(0) { $0 + $1.value }
    var acceptable: Set = [definite]
    for add in adds where add.ended.outcome == .info {
      acceptable.formUnion(acceptable.map { $0 + add.value })
    }
    let isGrowing = adds.allSatisfy { $0.value >= 0 }
    var counts: [String: Int] = [:]
    var lastOnNode: [UInt16: Int64] = [:]
    for (place, read) in reads.enumerated() {
      if read.isFinal {
        counts["wrong-final-read", default: 0] += acceptable.contains(read.value) ? 0 : 1
        lastOnNode[read.ended.node] = read.value
      }
      let begun = adds.filter {
        $0.ended.outcome != .fail && $0.ended.invoked <= read.ended.completed
      }.map(\.value)
      let least = begun.filter { $0 < 0 }.reduce(0, +)
      let greatest = begun.filter { $0 > 0 }.reduce(0, +)
      let isPossible = least <= read.value && read.value <= greatest
      counts["impossible-read", default: 0] += isPossible ? 0 : 1
      let before = reads[..<place].last { $0.ended.client == read.ended.client }
      if let before, isGrowing, read.value < before.value {
        counts["read-went-back", default: 0] += 1
      }
    }
    let values = lastOnNode.sorted { $0.key < $1.key }.map(\.value)
    counts["not-converged"] = values.filter { $0 != values.first }.count
    return counts
  }
}
