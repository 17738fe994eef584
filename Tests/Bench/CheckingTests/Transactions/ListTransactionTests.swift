import Testing

@testable import MKChecking
@testable import MKExplaining

/// The checker of txn-list-append: each rule and its nearest legal neighbour.
struct ListTransactionTests {
  /// Expects that exactly these anomalies make the run invalid under a model.
  private func expect(
    _ names: Set<String>, under model: ConsistencyModel,
    at location: SourceLocation = #_sourceLocation, _ fill: (inout TransactionRun) -> Void
  ) {
    var run = TransactionRun(.lists)
    fill(&run)
    let invalid = run.judge(model).anomalies.filter { $0.consequence == .invalid }
    #expect(Set(invalid.map { $0.kind.rawValue }) == names, sourceLocation: location)
  }

  @Test func listsThatGrowAreValid() {
    expect([], under: .strictSerializable) { run in
      run.txn(0, [.write(1, 1), .readList(1, [1]), .write(1, 2)])
      run.txn(1, [.readList(1, [1, 2]), .write(1, 3), .readList(1, [1, 2, 3])])
      run.txn(0, [.readList(1, [1, 2, 3]), .readList(2, [])])
    }
  }

  @Test func theShorterOfTwoReadsIsAPrefixOfTheLonger() {
    for (list, expected) in [([UInt32(1)], [] as Set<String>), ([2], ["incompatible-order"])] {
      expect(expected, under: .readCommitted) { run in
        run.txn(0, [.write(1, 1)], time: 1...9)
        run.txn(1, [.write(1, 2)], time: 1...9)
        run.txn(0, [.readList(1, list)], time: 1...9)
        run.txn(1, [.readList(1, [1, 2])], time: 1...9)
      }
    }
  }

  @Test func anElementAppearsInAListOnce() {
    expect(["duplicate-elements"], under: .readUncommitted) { run in
      run.txn(0, [.write(1, 1)])
      run.txn(1, [.readList(1, [1, 1])])
    }
  }

  @Test func aRefusedAppendIsNeitherReadNorBuiltOn() {
    expect(["G1a", "dirty-update"], under: .readCommitted) { run in
      run.txn(0, [.write(1, 1)], .fail)
      run.txn(1, [.write(1, 2)])
      run.txn(1, [.readList(1, [1, 2])])
    }
    expect(["G1a"], under: .readCommitted) { run in
      run.txn(1, [.write(1, 2)])
      run.txn(0, [.write(1, 1)], .fail)
      run.txn(1, [.readList(1, [2, 1])])
    }
  }

  @Test func onlyTheLastAppendOfATransactionEndsAList() {
    let ends: [([UInt32], Set<String>)] = [([1], ["G1b"]), ([1, 2], [])]
    for (list, expected) in ends {
      expect(expected, under: .readCommitted) { run in
        run.txn(0, [.write(1, 1), .write(1, 2)])
        run.txn(1, [.readList(1, list)])
      }
    }
  }

  @Test func aTransactionDoesNotReadItsLaterAppends() {
    expect(["future-read"], under: .readCommitted) { run in
      run.txn(0, [.readList(1, [1]), .write(1, 1)])
    }
  }

  @Test func aTransactionReadsWhatItAppended() {
    let lists: [([UInt32], Set<String>)] = [
      ([1, 2], []), ([1], ["internal"]), ([2], ["internal", "incompatible-order"]),
    ]
    for (list, expected) in lists {
      expect(expected, under: .readAtomic) { run in
        run.txn(0, [.write(1, 1)])
        run.txn(1, [.readList(1, [1]), .write(1, 2), .readList(1, list)])
      }
    }
  }

  /// Elle compares a later read with an empty list, but not with null.
  @Test func aReadAfterNullIsNotAnInternalAnomaly() {
    let reads: [([UInt32]?, [UInt32]?, Set<String>)] = [
      (nil, [1], ["unrepeatable-read"]), ([], [1], ["internal"]), (nil, [], []), (nil, nil, []),
      ([], nil, ["internal"]), ([1], [1], []),
    ]
    for (first, second, expected) in reads {
      var run = TransactionRun(.lists)
      run.txn(0, [.write(1, 1)], time: 1...9)
      run.txn(1, [.readList(1, first), .readList(1, second)], time: 1...9)
      let judgement = run.judge(.readAtomic)
      #expect(Set(judgement.anomalies.map { $0.kind.rawValue }) == expected)
      #expect((judgement.verdict == .valid) == !expected.contains("internal"))
    }
    expect(["internal"], under: .readAtomic) { run in
      run.txn(0, [.readList(1, nil), .write(1, 1), .readList(1, [2, 1])])
      run.txn(1, [.write(1, 2)])
    }
  }

  /// A node that does half of a transaction and never answers: Elle assumes that the transaction
  /// committed, and orders its unread appends after the longest read.
  @Test func anAppendWithAnUnknownOutcomeFollowsTheLongestRead() {
    let outcomes: [(Outcome, Set<String>)] = [(.info, ["G0"]), (.fail, [])]
    for (outcome, expected) in outcomes {
      expect(expected, under: .readUncommitted) { run in
        run.txn(0, [.write(1, 1), .write(2, 1)], outcome, time: 1...9)
        run.txn(1, [.write(1, 2), .write(2, 2)], time: 1...9)
        run.txn(
          0, [.readList(1, outcome == .info ? [1, 2] : [2]), .readList(2, [2])], time: 10...11)
      }
    }
  }

  @Test func anElementThatNoTransactionAppendedEndsEllesAnalysis() {
    let reads: [([UInt32], [UInt32], Verdict)] = [
      // In the longest read, then in a shorter one.
      ([1, 9], [1], .unknown), ([1, 9], [1, 9], .unknown), ([9], [1, 2], .invalid),
    ]
    for (first, second, verdict) in reads {
      var run = TransactionRun(.lists)
      run.txn(0, [.write(1, 1)])
      run.txn(0, [.write(1, 2)])
      run.txn(1, [.readList(1, first)])
      run.txn(0, [.readList(1, second)])
      let judgement = run.judge(.readCommitted)
      #expect(judgement.verdict == verdict && judgement.counts["invented"] ?? 0 > 0)
    }
  }

  /// This is the case in Elle's own test of G1a.
  @Test func anEmptyGraphIsUnknownUnlessSomethingElseIsInvalid() {
    var run = TransactionRun(.lists)
    run.txn(0, [.write(1, 1)], .fail)
    run.txn(1, [.readList(1, [1])])
    #expect(run.judge(.readUncommitted).verdict == .unknown)
    let committed = run.judge(.readCommitted)
    #expect(committed.verdict == .invalid && committed.reasons == ["Rules were broken: G1a (1)."])
  }

  @Test func writesThatCrossAreADirtyWrite() {
    expect(["G0"], under: .readUncommitted) { run in
      run.txn(0, [.write(1, 1), .write(2, 1)], time: 1...9)
      run.txn(1, [.write(1, 2), .write(2, 2)], time: 1...9)
      run.txn(0, [.readList(1, [1, 2]), .readList(2, [2, 1])], time: 10...11)
    }
    expect([], under: .readUncommitted) { run in
      run.txn(0, [.write(1, 1), .write(2, 1)], time: 1...9)
      run.txn(1, [.write(1, 2), .write(2, 2)], time: 1...9)
      run.txn(0, [.readList(1, [1, 2]), .readList(2, [1, 2])], time: 10...11)
    }
  }

  @Test func aReadThatIsHalfOldIsAReadSkew() {
    expect(["G-single"], under: .serializable) { run in
      run.txn(0, [.write(1, 1), .write(2, 1)], time: 1...9)
      run.txn(1, [.readList(1, [1]), .readList(2, [])], time: 1...9)
      run.txn(1, [.readList(2, [1])], time: 10...11)
    }
  }

  @Test func aWriteSkewIsACycleOfAntidependencies() {
    expect(["G2-item"], under: .serializable) { run in
      run.txn(0, [.readList(1, []), .write(2, 1)], time: 1...9)
      run.txn(1, [.readList(2, []), .write(1, 1)], time: 1...9)
      run.txn(0, [.readList(1, [1]), .readList(2, [1])], time: 10...11)
    }
  }

  @Test func anOldReadIsWrongOnlyWhereTimeMatters() {
    let fill: (inout TransactionRun) -> Void = { run in
      run.txn(0, [.write(1, 1)], time: 1...2)
      run.txn(1, [.readList(1, [])], time: 3...4)
      run.txn(1, [.readList(1, [1])], time: 5...6)
    }
    expect([], under: .serializable, fill)
    expect(["G-single-realtime"], under: .strictSerializable, fill)
    expect([], under: .strictSerializable) { run in
      run.txn(0, [.write(1, 1)], time: 1...3)
      run.txn(1, [.readList(1, [])], time: 3...4)
      run.txn(1, [.readList(1, [1])], time: 5...6)
    }
  }

  @Test func anUnreadAppendFollowsTheLongestRead() {
    expect(["G-single-realtime"], under: .strictSerializable) { run in
      run.txn(0, [.write(1, 1)], time: 1...2)
      run.txn(0, [.write(1, 2)], time: 3...4)
      run.txn(1, [.readList(1, [1])], time: 5...6)
    }
  }

  @Test func aRealtimeCycleIsExplained() throws {
    var run = TransactionRun(.lists)
    run.txn(0, [.write(1, 1)], time: 1...2)
    run.txn(1, [.readList(1, [])], time: 3...4)
    run.txn(1, [.readList(1, [1])], time: 5...6)
    let explanation = try #require(
      run.judge(.strictSerializable).explanation("G-single-realtime"))
    #expect(
      explanation.summary
        == "T1 read key 1 without 1, which T2 appended; T2 had ended before T1 began. (T1 by c1, "
        + "T2 by c0.)")
    #expect(explanation.lines.map(\.marked) == ["1", "", "", "[]"])
  }

  @Test func anEmptyGraphIsUnknown() {
    var run = TransactionRun(.lists)
    run.txn(0, [.write(1, 1)])
    #expect(run.judge(.strictSerializable).verdict == .unknown)
  }

  @Test func strongerModelsForbidEverythingThatWeakerOnesDo() {
    let (models, kinds) = (ConsistencyModel.allCases, TransactionAnomaly.allCases)
    for (weaker, stronger) in zip(models, models.dropFirst()) {
      #expect(weaker < stronger && kinds.filter(weaker.forbids).allSatisfy(stronger.forbids))
    }
  }
}
