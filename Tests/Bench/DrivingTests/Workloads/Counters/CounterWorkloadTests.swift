@testable import Explaining
import Testing

@testable import Checking
@testable import Driving

/// The workloads about a counter without a load: what they draw and ask, and what the log says.
@Suite struct CounterWorkloadTests {
  /// How often each delta was drawn, of 30,000 operations, and reads under nil.
  private func draws(canFall: Bool) -> [Int64?: Int] {
    var workload = CounterWorkload(canFall: canFall, seed: 1)
    var counts: [Int64?: Int] = [:]
    for _ in 0..<30_000 {
      switch workload.next() {
      case .add(let delta): counts[delta, default: 0] += 1
      case .read: counts[nil, default: 0] += 1
      }
    }
    return counts
  }

  @Test func aCounterIsAddedFromMinusFiveToFour() {
    let counts = draws(canFall: true)
    #expect(Set(counts.keys) == Set([nil] + (-5...4).map { Int64?($0) }))
    #expect((14_500...15_500).contains(counts[nil] ?? 0))
    #expect((-5...4).allSatisfy { (1300...1700).contains(counts[Int64($0)] ?? 0) })
  }

  @Test func aCounterThatOnlyGrowsIsReadTwiceAsOften() {
    let counts = draws(canFall: false)
    #expect(Set(counts.keys) == Set([nil] + (0...4).map { Int64?($0) }))
    #expect((19_500...20_500).contains(counts[nil] ?? 0))
  }

  @Test func requestsAndRepliesAreMaelstroms() {
    var workload = CounterWorkload(canFall: true, seed: 1)
    let add = workload.perform(.add(-3), reply: #""type":"add_ok""#)
    #expect(add.request == #"add "delta":-3"# && add.isAnswered && add.logged == #"{"delta":-3}"#)
    var client = CounterClient()
    client.hasReadFinally = true
    let read = workload.perform(.read, reply: #""type":"read_ok","value":-1"#, by: client)
    #expect(read.request == "read " && read.logged == #"{"value":-1,"final":true}"#)
    #expect(workload.outcome(of: .add, isDefinite: true) == .info)
  }

  @Test(arguments: ["7", "-7", "7.0", "null", "\"7\""])
  func aValueIsAnInteger(value: String) {
    var workload = CounterWorkload(canFall: true, seed: 1)
    let read = workload.perform(.read, reply: #""type":"read_ok","value":\#(value)"#)
    #expect(read.logged == (Int(value) == nil ? "{}" : #"{"value":\#(value)}"#))
  }
}
