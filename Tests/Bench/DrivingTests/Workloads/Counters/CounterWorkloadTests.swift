import Testing

@testable import MKChecking
@testable import MKDriving

/// The requests, replies and log entries of the counter workloads, without a load.
@Suite struct CounterWorkloadTests {
  /// How often each delta was drawn, of 30,000 operations, and reads under nil.
  private func draws(_ name: WorkloadName) -> [Int64?: Int] {
    let session = WorkloadSession<CounterWorkload>(name)
    var counts: [Int64?: Int] = [:]
    for _ in 0..<30_000 {
      let operation = session.workload.generate()
      counts[operation.kind == .add ? operation.value : nil, default: 0] += 1
    }
    return counts
  }

  @Test func deltasRangeFromMinusFiveToFour() {
    let counts = draws(.pnCounter)
    #expect(Set(counts.keys) == Set([nil] + (-5...4).map { Int64?($0) }))
    #expect((14_500...15_500).contains(counts[nil] ?? 0))
    #expect((-5...4).allSatisfy { (1300...1700).contains(counts[Int64($0)] ?? 0) })
  }

  @Test func aGrowOnlyCounterHasTwoReadsPerAdd() {
    let counts = draws(.gCounter)
    #expect(Set(counts.keys) == Set([nil] + (0...4).map { Int64?($0) }))
    #expect((19_500...20_500).contains(counts[nil] ?? 0))
  }

  @Test func requestsAndRepliesMatchMaelstrom() {
    let session = WorkloadSession<CounterWorkload>(.pnCounter)
    let add = session.perform(.init(kind: .add, value: -3), reply: #""type":"add_ok""#)
    #expect(add.request == #"add "delta":-3"# && add.isAnswered && add.logged == #"{"delta":-3}"#)
    let read = session.perform(
      .init(kind: .read, isFinal: true), reply: #""type":"read_ok","value":-1"#)
    #expect(read.request == "read " && read.logged == #"{"value":-1,"final":true}"#)
    #expect(session.workload.outcome(of: .add, isDefinite: true) == .info)
  }

  @Test(arguments: ["7", "-7", "7.0", "null", "\"7\""])
  func aValueIsAnInteger(value: String) {
    let session = WorkloadSession<CounterWorkload>(.pnCounter)
    let read = session.perform(.init(kind: .read), reply: #""type":"read_ok","value":\#(value)"#)
    #expect(read.logged == (Int(value) == nil ? "{}" : #"{"value":\#(value)}"#))
  }
}
