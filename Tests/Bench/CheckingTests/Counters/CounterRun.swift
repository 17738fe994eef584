import TestSupport

@testable import MKChecking
@testable import MKExplaining

/// A small counter history, and a naive checker that follows the definitions literally.
final class CounterRun: SyntheticRun {
  private(set) var history = CounterHistory()
  private(set) var lines = ExchangedLines()
  private var events: [(ended: EndedOperation, value: Int64, isAdd: Bool, isFinal: Bool)] = []

  @discardableResult func add(
    _ client: UInt32, _ delta: Int64, _ outcome: Outcome = .ok, time: ClosedRange<Int64>? = nil
  ) -> Self {
    let reply = outcome == .ok ? #""type":"add_ok""# : nil
    let request = #""type":"add","delta":\#(delta)"#
    append(lines.ended(client, outcome, request, reply, time: time), delta, isAdd: true)
    return self
  }

  @discardableResult func read(
    _ client: UInt32, _ value: Int64, isFinal: Bool = false, time: ClosedRange<Int64>? = nil
  ) -> Self {
    let reply = #""type":"read_ok","value":\#(value)"#
    append(
      lines.ended(client, .ok, #""type":"read""#, reply, time: time), value, isAdd: false,
      isFinal: isFinal)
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
    let errorRate = random.pick([0, 3])
    var sum: Int64 = 0
    for index in 0..<10 {
      let outcome: Outcome = random.oneIn(5) ? random.pick([.info, .fail]) : .ok
      let ended = spans.next(&random, clientCount: 4, nodeCount: 2, outcome: outcome)
      if index < 7, random.oneIn(2) {
        let delta = Int64.random(in: deltas, using: &random)
        if outcome != .fail { sum += delta }
        append(ended, delta, isAdd: true)
      } else {
        let error = Int64(
          errorRate == 0 ? 0 : Int.random(in: -errorRate...errorRate, using: &random))
        append(ended, sum + error, isAdd: false, isFinal: index >= 7)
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
    for (index, read) in reads.enumerated() {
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
      let before = reads[..<index].last { $0.ended.client == read.ended.client }
      if let before, isGrowing, read.value < before.value {
        counts["read-went-back", default: 0] += 1
      }
    }
    let values = lastOnNode.sorted { $0.key < $1.key }.map(\.value)
    counts["not-converged"] = values.filter { $0 != values.first }.count
    return counts
  }
}
