import Testing

@testable import MKChecking
@testable import MKExplaining

/// The causes of the transaction workloads, and the anomalies that only follow from others.
struct TransactionCauseTests {
  private typealias Steps = [TransactionRun.Step]

  /// Where and when the last transaction runs, compared with the one before it.
  private enum Relation { case after, overlapping, remote, remoteOverlapping }

  private func run(
    _ style: TransactionStyle, _ relation: Relation = .after, _ transactions: Steps...,
    first: Outcome = .ok, model: ConsistencyModel = .strictSerializable
  ) -> Judgement {
    var run = TransactionRun(style)
    for (index, steps) in transactions.enumerated() {
      let isLast = index == transactions.count - 1
      let isRemote = isLast && (relation == .remote || relation == .remoteOverlapping)
      let overlaps = isLast && (relation == .overlapping || relation == .remoteOverlapping)
      let end = Int64(index) * 10 + 15
      run.txn(
        UInt32(index * 2 + (isRemote ? 1 : 0)), steps, index == 0 ? first : .ok,
        time: end - (overlaps ? 12 : 5)...end)
    }
    return run.judge(model)
  }

  private var registerCases: [CauseCase] {
    func pair(_ first: Steps, _ second: Steps, _ relation: Relation) -> Judgement {
      run(.registers, relation, first, second)
    }
    let (twice, one): (Steps, Steps) = ([.write(1, 1), .write(1, 2)], [.read(1, 1)])
    let (both, half): (Steps, Steps) = (
      [.write(1, 1), .write(2, 1)], [.read(1, 1), .read(2, nil)]
    )
    let (left, right): (Steps, Steps) = ([.write(1, 1), .read(2, 1)], [.write(2, 1), .read(1, 1)])
    let update: [Steps] = [[.read(1, nil), .write(1, 1)], [.read(1, nil), .write(1, 2)]]
    let (write, missed): (Steps, Steps) = ([.write(1, 1)], [.write(1, 2), .read(1, 1)])
    let (stale, lock, old) = ("G-single-realtime", "without a lock", "returns an old value")
    var altered = TransactionRun(.registers)
    altered.txn(0, write, isAltered: true)
    return [
      CauseCase("G1a", run(.registers, .after, write, one, first: .fail), [], "rolled back"),
      CauseCase("G1b", pair(twice, one, .overlapping), [], lock, "is dropped"),
      CauseCase("G1b", pair(twice, one, .after), [], "is dropped"),
      CauseCase("G1b", pair(twice, one, .remote), [], "serves reads in between", "is dropped"),
      CauseCase("fractured-read", pair(both, half, .overlapping), [], lock, "applied late"),
      CauseCase("fractured-read", pair(both, half, .after), [], "applied late"),
      CauseCase("G1c", pair(left, right, .overlapping), [], lock, "out of order"),
      CauseCase("G1c", pair(left, right, .remoteOverlapping), [], lock, "serves reads in between"),
      CauseCase("lost-update", pair(update[0], update[1], .overlapping), [], "still current", old),
      CauseCase("lost-update", pair(update[0], update[1], .after), [], old),
      CauseCase(stale, pair(write, [.read(1, nil)], .remote), [], "lags behind"),
      CauseCase(stale, pair(write, [.read(1, nil)], .remote), [.silence], "sent no messages"),
      CauseCase(stale, pair(write, [.read(1, nil)], .after), [.silence, .restarts], old, "killed"),
      CauseCase("internal", pair(write, missed, .after), [], "ignore the writes"),
      CauseCase(
        "internal", pair(write, missed, .overlapping), [], "ignore the writes", "in between"),
      CauseCase("internal", pair(write, missed, .remote), [], "ignore the writes", "in the middle"),
      CauseCase("internal", pair(write, [.read(1, 1), .read(1, nil)], .after), [], "old value"),
      CauseCase(
        "internal", run(.registers, .after, [.write(1, 1), .read(1, 2), .write(1, 2)]), [],
        "before its reads"),
      CauseCase("invented", run(.registers, .after, [.read(1, 0)]), [], "must read as null, not 0"),
      CauseCase("invented", pair(write, [.read(1, 0)], .after), [], "default value"),
      CauseCase("invented", run(.registers, .after, [.read(1, 7)]), [], "another key"),
      CauseCase("invented", invented(#"{"v":1}"#), [], "wraps"),
      CauseCase("invented", invented(#""1""#), [], "different form"),
      CauseCase("read-before-write", pair(one, write, .after), [], "earlier run"),
      CauseCase("altered-transaction", altered.judge(.readCommitted), [], "not built from"),
      CauseCase("empty-transaction-graph", run(.registers, .after, write), [], "too short"),
      CauseCase(
        "empty-transaction-graph", run(.registers, .after, write, first: .fail), [], "succeeded"),
      CauseCase("never-replicated", isolatedNodes(seconds: 1), [.silence], "sent no messages"),
      CauseCase("never-replicated", isolatedNodes(seconds: 1), [], "do not apply"),
    ]
  }

  private func invented(_ json: String) -> Judgement {
    var run = TransactionRun(.registers)
    let value = run.inventedValue(json)
    run.txn(0, [.read(1, value)])
    return run.judge(.readCommitted)
  }

  private var listCases: [CauseCase] {
    let (one, two): (Steps, Steps) = ([.write(1, 1)], [.write(1, 2)])
    let (ordered, reversed): (Steps, Steps) = ([.readList(1, [1, 2])], [.readList(1, [2, 1])])
    let (first, second): (Steps, Steps) = (
      [.write(1, 1), .write(2, 1)], [.write(1, 2), .write(2, 2)]
    )
    let twice = run(.lists, .after, one, [.readList(1, [1, 1])])
    // Reads first, so that the relation is between the two writers.
    func writers(_ relation: Relation, _ reads: Steps, _ first: Steps, _ second: Steps) -> Judgement
    {
      var run = TransactionRun(.lists)
      run.txn(0, first, time: 1...4)
      run.txn(relation == .remote ? 1 : 2, second, time: (relation == .overlapping ? 2 : 5)...6)
      run.txn(4, reads, time: 7...8)
      return run.judge(.strictSerializable)
    }
    let crossed = ordered + [.readList(2, [2, 1])]
    // The first transaction's append comes after that of the second, which read its other append.
    let overtaken: Steps = [.readList(2, [1]), .write(1, 2)]
    var chain = TransactionRun(.lists)
    chain.txn(0, one, time: 1...2)
    chain.txn(2, [.write(2, 1)], time: 3...4)
    chain.txn(4, overtaken, time: 1...6)
    chain.txn(6, reversed, time: 7...8)
    return [
      CauseCase("duplicate-elements", twice, [], "applied twice"),
      CauseCase(
        "duplicate-elements", twice, [.services, .nodeMessages], "applied twice", "retried",
        "each time"),
      CauseCase(
        "incompatible-order", run(.lists, .after, one, two, ordered, reversed), [], "reordered"),
      CauseCase(
        "incompatible-order", run(.lists, .remote, one, two, ordered, reversed), [], "own order"),
      CauseCase(
        "internal", run(.lists, .after, one, two, ordered + reversed), [], "changes a list"),
      CauseCase(
        "internal", run(.lists, .overlapping, two, one + [.write(1, 3), .readList(1, [1, 2, 3])]),
        [], "in between", "changes a list"),
      CauseCase(
        "future-read", run(.lists, .after, [.readList(1, [1])] + one), [], "before its reads"),
      CauseCase(
        "G0", writers(.overlapping, crossed, first, second), [], "without a lock", "only some"),
      CauseCase("G0", writers(.remote, crossed, first, second), [], "different orders"),
      CauseCase("G0", writers(.after, crossed, first, second), [], "only some"),
      CauseCase("G1c", writers(.after, reversed, first, overtaken), [], "out of order"),
      CauseCase("G0-realtime", writers(.after, reversed, one, two), [], "is dropped"),
      CauseCase(
        "G0-realtime", writers(.remote, reversed, one, two), [], "is dropped", "without agreeing"),
      CauseCase("G1c-realtime", chain.judge(.strictSerializable), [], "different order"),
    ]
  }

  @Test func everyCauseIsPrintedOnlyWhereItFits() {
    CauseCase.check(registerCases + listCases, cover: TransactionAnomaly.self)
  }

  @Test func oneWrongReadIsExplainedOnce() {
    let zero = run(.registers, .after, [.write(1, 1), .read(1, 0)], [.read(1, 0), .write(1, 2)])
    #expect(zero.explained == ["invented"])
    #expect(zero.followOns == ["internal": "invented", "own-write-missed": "invented"])
    let refused = run(
      .lists, .after, [.write(1, 1)], [.write(1, 2)], [.readList(1, [1, 2])], first: .fail)
    #expect(refused.followOns == ["dirty-update": "G1a"])
    let lost = run(
      .registers, .overlapping, [.read(1, nil), .write(1, 1)], [.read(1, nil), .write(1, 2)])
    #expect(lost.followOns == ["G2-item": "lost-update"])
  }

  /// The reply that omits the write of value 7 may come after the read of that value.
  @Test(arguments: [TransactionStyle.registers, .lists], [false, true])
  func anInventedValueFollowsFromAnyAlteredTransaction(style: TransactionStyle, isAltered: Bool) {
    var run = TransactionRun(style)
    run.txn(0, [.write(2, 1)], time: 1...2)
    run.txn(0, [style == .lists ? .readList(1, [7]) : .read(1, 7)], time: 4...5)
    run.txn(2, [.write(2, 2)], time: 3...6, isAltered: isAltered)
    let judgement = run.judge(.strictSerializable)
    #expect(judgement.explained == [isAltered ? "altered-transaction" : "invented"])
    #expect(judgement.followOns == (isAltered ? ["invented": "altered-transaction"] : [:]))
    #expect(judgement.verdict == (style == .lists ? .unknown : .valid))
  }

  @Test func nothingIsAttributedToAnAllowedAnomaly() {
    let judgement = run(
      .registers, .after, [.write(1, 1)], [.write(1, 2), .read(1, 1)], model: .readCommitted)
    #expect(judgement.explained.contains("own-write-missed") && judgement.followOns.isEmpty)
  }

  /// Elle orders a value that was read before the write that follows it, even if nobody wrote it.
  @Test func readsThatAlwaysReturnZeroAreValidForMaelstrom() {
    var run = TransactionRun(.registers)
    for value in 1...20 as ClosedRange<UInt32> { run.txn(0, [.read(1, 0), .write(1, value)]) }
    let judgement = run.judge(.readUncommitted)
    #expect(judgement.verdict == .valid && judgement.explained == ["invented"])
    #expect(judgement.anomalies[0].cause.hasPrefix("Every read returns 0."))
  }
}

/// Two nodes that write one key at time 0, and then read only their own values for some seconds.
func isolatedNodes(seconds: Int64) -> Judgement {
  var run = TransactionRun(.registers)
  for client in 0...1 as ClosedRange<UInt32> {
    run.txn(client, [.write(1, client + 1)], time: 0...1)
  }
  for step in 1...100 as ClosedRange<Int64> {
    let (client, time) = (UInt32(step % 2), step * seconds * 10_000_000)
    run.txn(client, [.read(1, client + 1)], time: time...time + 1)
  }
  return run.judge(.readCommitted)
}
