import Testing

@testable import MKChecking
@testable import MKExplaining

/// The time and memory that the analysis of a long run needs for echo, ids, sets and counters, on simulated
/// nodes that are correct and on very faulty ones.
///
/// By default the runs are short, and only the verdicts are checked. For full runs with figures:
///
///     BENCH=full swift test --build-system native -c release -Xswiftc -enable-testing \
///       --filter AnalysisSpeedTests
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

  @Test(arguments: [false, true]) func echo(isFaulty: Bool) {
    let judgement = speed.measure("echo, faulty \(isFaulty)") {
      var history = EchoHistory()
      for number in 0..<speed.count {
        history.appendEcho(
          ended(number, clientCount: 100, nodeCount: 3), number: UInt32(number % 128),
          received: isFaulty ? .other(Array(#""Please echo 200""#.utf8)) : .same)
      }
      return history
    }
    #expect(judgement.verdict == (isFaulty ? .invalid : .valid))
  }

  // MARK: Ids

  @Test(arguments: [false, true]) func uniqueIDs(isFaulty: Bool) {
    let judgement = speed.measure("unique-ids, faulty \(isFaulty)") {
      var history = UniqueIDsHistory()
      for number in 0..<speed.count {
        // A faulty node gives each id ten times.
        let id = Array("\"n\(number % 3)-\(isFaulty ? number / 30 : number)\"".utf8)
        let stored = history.storeID(id.bytes)
        history.append(ended(number, clientCount: 100, nodeCount: 3), id: stored)
      }
      return history
    }
    #expect(judgement.verdict == (isFaulty ? .invalid : .valid))
  }

  // MARK: Sets

  /// Either reads or adds are only one operation in this many: a run with a million of each would list
  /// hundreds of billions of values.
  private var rarity: Int { speed.isFull ? 200 : 10 }

  /// - Parameter isFaulty: whether one node of 25 never receives one value in fifty, and all nodes later
  ///   lose another one in fifty.
  private func broadcast(isRead: (Int) -> Bool, isFaulty: Bool) -> SetHistory {
    var history = SetHistory(.broadcast)
    let nodeCount = 25
    // All values so far; each node still lacks some of the latest.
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
      let received = list.dropLast(node)
      history.recordList(
        isFaulty
          ? received.filter {
            ($0 % 50 != 7 || node != 3) && ($0 % 50 != 9 || $0 + 100 > received.count)
          }
          : Array(received))
      history.appendRead(ended)
    }
    // In the end every node is read.
    for node in 0..<nodeCount {
      let number = speed.count * 7 + node * 43
      var last = ended(number, clientCount: 100, nodeCount: nodeCount)
      last.client = 1000 + UInt32(node)
      last.node = UInt16(node)
      history.recordList(
        isFaulty ? list.filter { $0 % 50 != 9 && ($0 % 50 != 7 || node != 3) } : list)
      history.appendRead(last)
    }
    return history
  }

  @Test(arguments: [false, true], [false, true])
  func broadcast(readsAreRare: Bool, isFaulty: Bool) {
    let name = "broadcast, \(readsAreRare ? "few reads" : "few values"), faulty \(isFaulty)"
    let judgement = speed.measure(name) {
      broadcast(isRead: { ($0 % rarity == 0) == readsAreRare }, isFaulty: isFaulty)
    }
    #expect(judgement.verdict == (isFaulty ? .invalid : .valid))
    #expect(judgement.tolerated.contains { $0.kind.rawValue == "not-converged" } == isFaulty)
  }

  // MARK: Counters

  /// - Parameter isFaulty: whether the outcome of one add in ten is unknown, and every read is wrong.
  @Test(arguments: [false, true]) func counter(isFaulty: Bool) {
    let judgement = speed.measure("pn-counter, faulty \(isFaulty)") {
      var history = CounterHistory()
      var sum: Int64 = 0
      for number in 0..<speed.count {
        let isOpen = isFaulty && number % 20 == 0
        let ended = ended(number, clientCount: 100, nodeCount: 3, isOpen ? .info : .ok)
        if number % 2 == 0 {
          let delta = Int64(number / 2 % 10) - 5
          sum += delta
          history.appendAdd(ended, delta: delta)
        } else {
          history.appendRead(ended, value: isFaulty ? 100_000_000 : sum, isFinal: false)
        }
      }
      let last = ended(speed.count, clientCount: 100, nodeCount: 3)
      history.appendRead(last, value: isFaulty ? 100_000_000 : sum, isFinal: true)
      return history
    }
    #expect(judgement.verdict == (isFaulty ? .invalid : .valid))
  }
}
