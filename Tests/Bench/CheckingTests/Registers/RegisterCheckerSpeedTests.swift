import TestSupport
import Testing

@testable import MKChecking
@testable import MKExplaining

/// How long the analysis of a long run of lin-kv takes, and how much memory it needs: 100 clients in groups
/// of two or of ten, each group on one key for the whole run, as it is when every request is answered.
///
/// A faulty store returns one stale read in a thousand. By default the runs are short. For full runs with figures:
///
///     BENCH=full swift test --build-system native -c release -Xswiftc -enable-testing \
///       --filter RegisterCheckerSpeedTests
struct RegisterCheckerSpeedTests {
  @Test(arguments: [2, 10], [false, true])
  func aLongRunIsJudgedInLinearTime(groupSize: Int, isFaulty: Bool) {
    let speed = CheckerSpeed(smallCount: 5000)
    var store = SimulatedRegisters(groupSize: groupSize, staleReadIn: isFaulty ? 1000 : .max)
    let judgement = speed.measure("lin-kv, \(groupSize) a key\(isFaulty ? ", faulty" : "")") {
      store.run(speed.count)
      return store.history
    }
    #expect(isFaulty || judgement.verdict == .valid && judgement.anomalies.isEmpty)
  }

  /// Writes without a reply stay open forever, and multiply the orders that are possible.
  @Test func aRunWithTimeoutsEnds() {
    let speed = CheckerSpeed(smallCount: 500)
    var store = SimulatedRegisters(groupSize: 10, staleReadIn: .max)
    store.timeoutIn = 20
    let judgement = speed.measure("lin-kv, timeouts") {
      store.run(speed.count)
      return store.history
    }
    #expect(judgement.verdict != .invalid)
  }
}

/// Registers that each operation changes at some time between its beginning and its end.
private struct SimulatedRegisters {
  private static let clientCount = 100

  private(set) var history = RegisterHistory()
  /// One write or cas in so many gets no reply.
  var timeoutIn: Int?
  private let groupSize: Int
  private let staleReadIn: Int
  private var random = SeededGenerator(seed: 1)
  private var values: [UInt32?]
  private var replaced: [UInt32?]
  /// When each client began its current operation.
  private var invoked = [Int64](repeating: 0, count: clientCount)
  private var now: Int64 = 0

  init(groupSize: Int, staleReadIn: Int) {
    self.groupSize = groupSize
    self.staleReadIn = staleReadIn
    values = Array(repeating: nil, count: Self.clientCount / groupSize)
    replaced = values
  }

  mutating func run(_ count: Int) {
    for _ in 0..<count {
      now += 1000
      // Anyone may be next, so that operations overlap for different times.
      let client = Int.random(in: 0..<Self.clientCount, using: &random)
      end(client, key: client / groupSize)
      invoked[client] = now + 1
    }
  }

  private mutating func end(_ client: Int, key: Int) {
    var ended = EndedOperation(
      client: UInt32(client), outcome: .ok, invoked: invoked[client], completed: now,
      lines: Exchange(request: 0, reply: 0))
    let number = UInt32(key)
    let value = UInt32.random(in: 0...4, using: &random)
    if client % groupSize < groupSize / 2 {
      var read = values[key]
      if staleReadIn < .max, random.oneIn(staleReadIn) { read = replaced[key] }
      if read == nil { ended.outcome = .fail }
      return history.appendRead(ended, key: number, value: read ?? RegisterHistory.unset)
    }
    if let timeoutIn, random.oneIn(timeoutIn) { ended.outcome = .info }
    if random.oneIn(3) {
      (replaced[key], values[key]) = (values[key], value)
      return history.appendWrite(ended, key: number, value: value)
    }
    let from = UInt32.random(in: 0...4, using: &random)
    if values[key] == from {
      (replaced[key], values[key]) = (from, value)
    } else if ended.outcome == .ok {
      ended.outcome = .fail
    }
    history.appendCompareAndSet(ended, key: number, from: from, to: value)
  }
}
