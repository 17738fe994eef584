import TestSupport
import Testing

@testable import MKChecking
@testable import MKExplaining

/// How long the analysis of a long run takes, and how much memory it needs, on a simulated store: 100
/// clients, transactions of one to four steps on ten live keys, 16 writes a key.
///
/// A faulty store returns one stale read in a hundred. By default the runs are short, and only the verdicts
/// are checked. For full runs with figures:
///
///     BENCH=full swift test --build-system native -c release -Xswiftc -enable-testing \
///       --filter TransactionCheckerSpeedTests
struct TransactionCheckerSpeedTests {
  @Test(arguments: [TransactionStyle.registers, .lists], [false, true])
  func aLongRunIsJudgedInLinearTime(style: TransactionStyle, isFaulty: Bool) {
    let speed = CheckerSpeed(smallCount: 2000)
    var store = SimulatedStore(style, staleReadIn: isFaulty ? 100 : .max)
    let judgement = speed.measure("\(style)\(isFaulty ? ", faulty" : "")") {
      store.run(speed.count)
      return store.history
    }
    #expect(judgement.verdict == (isFaulty ? .invalid : .valid))
    #expect(isFaulty || judgement.anomalies.isEmpty)
  }

  /// Every reader precedes every writer of the one key.
  @Test(arguments: [TransactionStyle.registers, .lists])
  func aKeyWhoseWritesAreAllLostIsJudgedInLinearTime(style: TransactionStyle) {
    let speed = CheckerSpeed(smallCount: 300)
    let judgement = speed.measure("\(style), one key, all lost") {
      var history = TransactionHistory(style)
      let key = history.key(named: 0)
      for number in 1...Int64(speed.count) {
        history.beginSteps()
        history.appendRead(key: key, value: TransactionHistory.unset)
        history.appendWrite(key: key, value: UInt32(number))
        history.appendTransaction(
          EndedOperation(client: 0, invoked: number * 2, completed: number * 2 + 1, lines: nil))
      }
      return history
    }
    #expect(judgement.verdict == .invalid)
  }
}

/// A store that does one transaction after another, and the history that it leaves behind.
private struct SimulatedStore {
  private static let clientCount = 100

  private(set) var history: TransactionHistory
  private let staleReadIn: Int
  private var random = SeededGenerator(seed: 1)
  private var keys = Array(0..<10)
  private var counts: [UInt32] = Array(repeating: 0, count: 10)
  private var keyCount = 10
  private var now: Int64 = 0

  init(_ style: TransactionStyle, staleReadIn: Int) {
    history = TransactionHistory(style)
    self.staleReadIn = staleReadIn
  }

  mutating func run(_ count: Int) {
    for number in 0..<count {
      now += 1000
      history.beginSteps()
      for _ in 0...Int.random(in: 0...3, using: &random) { appendStep() }
      // As many are in flight at a time as there are clients.
      history.appendTransaction(
        EndedOperation(
          client: UInt32(number % Self.clientCount), outcome: .ok,
          invoked: now - Int64(Self.clientCount) * 1000, completed: now,
          lines: Exchange(request: 0, reply: 0)))
    }
  }

  private mutating func appendStep() {
    let index = min((random.next() | 1 << 9).trailingZeroBitCount, 9)
    let isWrite = random.oneIn(2)
    if isWrite, counts[index] == 16 {
      keys[index] = keyCount
      keyCount += 1
      counts[index] = 0
    }
    let key = history.key(named: Int64(keys[index]))
    if isWrite {
      counts[index] += 1
      return history.appendWrite(key: key, value: counts[index])
    }
    var value = counts[index]
    if staleReadIn < .max, random.oneIn(staleReadIn), value > 1 { value -= 1 }
    if history.style == .lists {
      history.appendRead(key: key, list: value == 0 ? [] : Array(1...value))
    } else {
      history.appendRead(key: key, value: value == 0 ? TransactionHistory.unset : value)
    }
  }
}
