import Testing

@testable import Checking
@testable import Cluster
@testable import FastJSON
@testable import Platform
@testable import Driving

/// The workloads about a counter without a load: what they draw and ask, and what the log says.
@Suite struct CounterWorkloadTests {
  /// How often each delta was drawn, of 30,000 operations, and reads under nil.
  private func draws<Form>(_ workload: consuming CounterWorkload<Form>) -> [Int64?: Int] {
    var counts: [Int64?: Int] = [:]
    for _ in 0..<30_000 {
      switch workload.next() {
      case .operation(.add(let delta)): counts[delta, default: 0] += 1
      case .operation(.read): counts[nil, default: 0] += 1
      case .crash: counts[99, default: 0] += 1
      }
    }
    return counts
  }

  @Test func aCounterIsAddedFromMinusFiveToFour() {
    let counts = draws(UpAndDownCounterWorkload(seed: 1))
    #expect(Set(counts.keys) == Set([nil] + (-5...4).map { Int64?($0) }))
    #expect((14_500...15_500).contains(counts[nil] ?? 0))
    #expect((-5...4).allSatisfy { (1300...1700).contains(counts[Int64($0)] ?? 0) })
  }

  @Test func aCounterThatOnlyGrowsIsReadTwiceAsOften() {
    let counts = draws(GrowOnlyCounterWorkload(seed: 1))
    #expect(Set(counts.keys) == Set([nil] + (0...4).map { Int64?($0) }))
    #expect((19_500...20_500).contains(counts[nil] ?? 0))
  }

  @Test func requestsAreMaelstroms() {
    var workload = UpAndDownCounterWorkload(seed: 1)
    var client = CounterClient()
    var buffer = ByteBuffer()
    let add = workload.begin(.add(-3), by: &client, at: 1)
    workload.write(add, of: &client, to: &buffer)
    #expect(String(decoding: buffer.bytes.copy, as: UTF8.self) == #""delta":-3"#)
    buffer.removeAll()
    workload.write(workload.begin(.read, by: &client, at: 1), of: &client, to: &buffer)
    #expect(buffer.count == 0)
    #expect(GrowOnlyCounterWorkload.outcome(of: .add, isDefinite: true) == .info)
  }

  @Test(arguments: ["7", "-7", "7.0", "null", "\"7\""])
  func aValueIsAnInteger(value: String) throws {
    let body = #""type":"read_ok","value":\#(value)"#
    let isInteger = Int64(value) != nil
    #expect(UpAndDownCounterWorkload.takes(body, for: .readOK) == isInteger)
    guard isInteger else { return }
    var workload = UpAndDownCounterWorkload(seed: 1)
    try workload.exchange(.read, body)
    #expect(workload.history.operations[0].value == Int64(value))
  }

  @Test func theLogSaysWhatWasAddedAndRead() throws {
    var workload = UpAndDownCounterWorkload(seed: 1)
    try workload.exchange(.add(-3), #""type":"add_ok""#)
    try workload.exchange(.read, #""type":"read_ok","value":12"#)
    try workload.exchange(.read, nil, outcome: .info)
    var client = CounterClient()
    client.hasReadFinally = true
    try workload.exchange(.read, #""type":"read_ok","value":-1"#, by: client)
    let details = workload.loggedDetails()
    #expect(details == [#"{"delta":-3}"#, #"{"value":12}"#, "{}", #"{"value":-1,"final":true}"#])
  }
}
