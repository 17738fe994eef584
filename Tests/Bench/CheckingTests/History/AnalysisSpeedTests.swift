@testable import Explaining
import Testing

@testable import Checking

/// How long the analysis of a long run takes, and how much memory it needs, of the workloads about ids,
/// sets and counters: on simulated nodes without faults and on very sick ones.
///
/// Small among the tests, to show that such nodes get their verdicts at any size. In full, with figures:
///
///     BENCH=full swift test -c release -Xswiftc -enable-testing --filter AnalysisSpeedTests
@Suite(.serialized) struct AnalysisSpeedTests {
  private let speed = CheckerSpeed(smallCount: 2000)

  private func ended(
    _ number: Int, clientCount: Int, nodeCount: Int, _ outcome: Outcome = .ok
  ) -> EndedOperation {
    let client = number * 7 % clientCount
    let lines = Exchange(request: 0, reply: 0)
    return EndedOperation(
      client: UInt32(client), node: UInt16(client % nodeCount), outcome: outcome,
      invoked: Int64(number) * 1000, completed: Int64(number) * 1000 + 900, lines: lines)
  }

  // MARK: Echo

  @Test(arguments: [false, true]) func echo(isSick: Bool) {
    let judgement = speed.measure("echo, sick \(isSick)") {
      var history = EchoHistory()
      for number in 0..<speed.count {
        history.appendEcho(
          ended(number, clientCount: 100, nodeCount: 3), number: UInt32(number % 128),
          received: isSick ? .other(Array(#""Please echo 200""#.utf8)) : .same)
      }
      return history
    }
    #expect(judgement.verdict == (isSick ? .invalid : .valid))
  }

  // MARK: Ids

  @Test(arguments: [false, true]) func uniqueIDs(isSick: Bool) {
    let judgement = speed.measure("unique-ids, sick \(isSick)") {
      var history = UniqueIDsHistory()
      for number in 0..<speed.count {
        // A sick node gives each id ten times.
        let id = Array("\"n\(number % 3)-\(isSick ? number / 30 : number)\"".utf8)
        let kept = history.keep(id.bytes)
        history.append(ended(number, clientCount: 100, nodeCount: 3), id: kept)
      }
      return history
    }
    #expect(judgement.verdict == (isSick ? .invalid : .valid))
  }

  // MARK: Sets

  /// One operation in so many reads, or one in so many adds: a run of a million of each would list some
  /// hundred billion values.
  private var rarity: Int { speed.isFull ? 200 : 10 }

  /// - Parameter isSick: whether one node of 25 never hears of one value in fifty, and all forget one in
  ///   fifty again.
  private func broadcast(isRead: (Int) -> Bool, isSick: Bool) -> SetHistory {
    var history = SetHistory(.broadcast)
    let nodeCount = 25
    // What there is; of the latest some are still under way to each node.
    var list: [Int64] = []
    for number in 0..<speed.count {
      let ended = ended(number, clientCount: 100, nodeCount: nodeCount)
      guard isRead(number) else {
        let element = history.makeElement()
        history.appendAdd(ended, element: element)
        list.append(Int64(element))
        continue
      }
      let node = Int(ended.node)
      let heard = list.dropLast(node)
      history.take(
        isSick
          ? heard.filter { ($0 % 50 != 7 || node != 3) && ($0 % 50 != 9 || $0 + 100 > heard.count) }
          : Array(heard))
      history.appendRead(ended)
    }
    // In the end every node is read.
    for node in 0..<nodeCount {
      let number = speed.count * 7 + node * 43
      var last = ended(number, clientCount: 100, nodeCount: nodeCount)
      last.client = 1000 + UInt32(node)
      last.node = UInt16(node)
      history.take(isSick ? list.filter { $0 % 50 != 9 && ($0 % 50 != 7 || node != 3) } : list)
      history.appendRead(last)
    }
    return history
  }

  @Test(arguments: [false, true], [false, true])
  func broadcast(readsAreRare: Bool, isSick: Bool) {
    let name = "broadcast, \(readsAreRare ? "few reads" : "few values"), sick \(isSick)"
    let judgement = speed.measure(name) {
      broadcast(isRead: { ($0 % rarity == 0) == readsAreRare }, isSick: isSick)
    }
    #expect(judgement.verdict == (isSick ? .invalid : .valid))
    #expect(judgement.beyond.contains { $0.kind.rawValue == "not-converged" } == isSick)
  }

  // MARK: Counters

  /// - Parameter isSick: whether the outcome of one add in ten is unknown, and every read is wrong.
  @Test(arguments: [false, true]) func counter(isSick: Bool) {
    let judgement = speed.measure("pn-counter, sick \(isSick)") {
      var history = CounterHistory()
      var sum: Int64 = 0
      for number in 0..<speed.count {
        let isOpen = isSick && number % 20 == 0
        let ended = ended(number, clientCount: 100, nodeCount: 3, isOpen ? .info : .ok)
        if number % 2 == 0 {
          let delta = Int64(number / 2 % 10) - 5
          sum += delta
          history.appendAdd(ended, delta: delta)
        } else {
          history.appendRead(ended, value: isSick ? 100_000_000 : sum, isFinal: false)
        }
      }
      let last = ended(speed.count, clientCount: 100, nodeCount: 3)
      history.appendRead(last, value: isSick ? 100_000_000 : sum, isFinal: true)
      return history
    }
    #expect(judgement.verdict == (isSick ? .invalid : .valid))
  }
}
