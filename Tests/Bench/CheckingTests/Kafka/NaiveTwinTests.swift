import TestSupport
import Testing

@testable import MKChecking
@testable import MKExplaining

/// The checker against its naive twin, on random small histories.
struct NaiveTwinTests {
  @Test func checkerAndNaiveTwinAgree() throws {
    var random = RandomHistories(generator: SeededGenerator())
    var occurred: [KafkaAnomaly: Int] = [:]
    for _ in 0..<Effort.fullRounds(2_000) {
      let builder = random.next()
      let counts = builder.judge().counts
      var found: [KafkaAnomaly: Int] = [:]
      for kind in KafkaAnomaly.allCases { found[kind] = counts[kind.rawValue] }
      for kind in found.keys { occurred[kind, default: 0] += 1 }
      // This anomaly replaces all others.
      if found[.earlierRecords] != nil { continue }
      let twin = NaiveChecker(builder.history)

      // Cycles are counted in different ways, so only whether there are any is compared. Edges
      // between sends need a version order in which each value appears once and was sent.
      let hasReadCycle = found.removeValue(forKey: .realtimeCycle) != nil
      #expect(hasReadCycle == twin.hasCycle(wr: true, ww: false))
      let hasWriteCycle = found.removeValue(forKey: .realtimeWriteCycle) != nil
      if found[.duplicate] == nil, found[.noWriter] == nil {
        #expect(hasWriteCycle == twin.hasCycle(wr: false, ww: true))
      }
      try #require(found == twin.anomalies().filter { $0.value > 0 })
    }
    // A generator that never reaches a rule would test nothing. These histories have no commits;
    // `CommitCheckerTests` compares those rules with their own twin.
    for kind in KafkaAnomaly.allCases where kind != .forgottenCommit && kind != .lowerCommit {
      #expect(occurred[kind, default: 0] > 5, "\(kind)")
    }
  }
}

/// Histories of a dozen operations on two keys, from nearly correct to mostly wrong.
private struct RandomHistories {
  var generator: SeededGenerator

  mutating func next() -> HistoryBuilder {
    let builder = HistoryBuilder()
    let errorRate = [0, 5, 30].randomElement(using: &generator) ?? 0
    var logs: [[ValueNumber?]] = [[], []]
    var sentCounts: [ValueNumber] = [0, 0]
    var read: [UInt32: [Int]] = [:]
    var free: [UInt32: Int64] = [:]
    for _ in 0..<Int.random(in: 1...14, using: &generator) {
      let client = UInt32.random(in: 0...2, using: &generator)
      // Completions are recorded in their order, and a client does one thing at a time.
      builder.now += Int64.random(in: 0...2, using: &generator)
      let earliest = min(free[client, default: 0], builder.now)
      let time = Int64.random(in: earliest...builder.now, using: &generator)...builder.now
      free[client] = builder.now
      switch Int.random(in: 0..<10, using: &generator) {
      case 0:
        let names = ["0", "1"].filter { _ in Bool.random(using: &generator) }
        let outcome = outcome()
        builder.assign(client, names, outcome)
        if outcome != .fail {
          for key in 0...1 where !names.contains(String(key)) { read[client]?[key] = 0 }
        }
      case 1...4:
        let key = Int.random(in: 0...1, using: &generator)
        sentCounts[key] += 1
        let outcome = outcome()
        var offset = Int64(logs[key].count)
        if chance(errorRate) {
          offset = .random(in: -2...7, using: &generator)
        } else if outcome == .ok {
          logs[key].append(sentCounts[key])
        }
        builder.send(client, String(key), sentCounts[key], at: offset, outcome, time: time)
        if chance(20) { logs[key].append(nil) }
      default:
        let listings = [0, 1].filter { _ in chance(70) }.map { key in
          let start = read[client, default: [0, 0]][key]
          read[client, default: [0, 0]][key] = logs[key].count
          var records = logs[key].indices.filter { $0 >= start }.compactMap { offset in
            logs[key][offset].map { (Int64(offset), $0) }
          }
          disturb(&records, errorRate, sentCounts[key])
          return (String(key), records)
        }
        builder.poll(client, listings, outcome(), time: time)
      }
    }
    return builder
  }

  private mutating func disturb(
    _ records: inout [(Int64, ValueNumber)], _ errorRate: Int, _ sentCount: ValueNumber
  ) {
    if chance(errorRate) { records.reverse() }
    if chance(errorRate), !records.isEmpty {
      records.remove(at: .random(in: records.indices, using: &generator))
    }
    if chance(errorRate) {
      records.insert(
        (
          .random(in: -2...7, using: &generator),
          .random(in: 1...sentCount + 2, using: &generator)
        ), at: .random(in: 0...records.count, using: &generator))
    }
    if chance(errorRate / 3) { records.shuffle(using: &generator) }
  }

  private mutating func outcome() -> Outcome {
    chance(85) ? .ok : chance(50) ? .fail : .info
  }

  private mutating func chance(_ percent: Int) -> Bool {
    Int.random(in: 0..<100, using: &generator) < percent
  }
}
