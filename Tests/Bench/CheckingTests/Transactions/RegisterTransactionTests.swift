import Testing

@testable import MKChecking
@testable import MKExplaining

/// The checker of txn-rw-register: each rule and its nearest legal neighbour, and explanations.
struct RegisterTransactionTests {
  /// Expects the anomalies that make the run invalid, and those beyond Maelstrom's checks if given.
  private func expect(
    _ names: Set<String>, tolerated: Set<String>? = nil,
    under model: ConsistencyModel = .readCommitted, verdict: Verdict? = nil,
    at location: SourceLocation = #_sourceLocation, _ fill: (inout TransactionRun) -> Void
  ) {
    var run = TransactionRun(.registers)
    // Something that another transaction depends on, so that there is a graph.
    run.txn(0, [.write(90, 1)])
    run.txn(1, [.read(90, 1)])
    fill(&run)
    let judgement = run.judge(model)
    let invalid = judgement.anomalies.filter { $0.consequence == .invalid }
    #expect(Set(invalid.map { $0.kind.rawValue }) == names, sourceLocation: location)
    let verdict = verdict ?? (names.isEmpty ? .valid : .invalid)
    #expect(judgement.verdict == verdict, sourceLocation: location)
    guard let tolerated else { return }
    #expect(
      Set(judgement.tolerated.map { $0.kind.rawValue }) == tolerated, sourceLocation: location)
  }

  @Test func atomicWritesAndReadsAreValid() {
    expect([], tolerated: [], under: .readAtomic) { run in
      run.txn(0, [.write(1, 1), .write(2, 1)])
      run.txn(1, [.read(1, 1), .read(2, 1), .write(1, 2), .read(1, 2)])
      run.txn(0, [.read(1, 2), .read(3, nil)])
    }
  }

  @Test func aRefusedWriteThatIsReadIsAnAbortedRead() {
    for model in [ConsistencyModel.readUncommitted, .readCommitted] {
      expect(model == .readCommitted ? ["G1a"] : [], under: model) { run in
        run.txn(0, [.write(1, 1)], .fail)
        run.txn(1, [.read(1, 1)])
      }
    }
    expect([]) { run in
      run.txn(0, [.write(1, 1)], .info)
      run.txn(1, [.read(1, 1)])
    }
  }

  @Test func aValueThatItsTransactionReplacedIsAnIntermediateRead() {
    expect(["G1b"]) { run in
      run.txn(0, [.write(1, 1), .write(1, 2)])
      run.txn(1, [.read(1, 1)])
    }
    expect([]) { run in
      run.txn(0, [.write(1, 1), .write(1, 2)])
      run.txn(1, [.read(1, 2)])
    }
    expect([]) { run in
      run.txn(0, [.write(1, 1), .read(1, 1), .write(1, 2)])
    }
  }

  @Test func transactionsThatReadFromEachOtherAreACycle() {
    expect(["G1c"]) { run in
      run.txn(0, [.write(1, 1), .read(2, 1)], time: 10...20)
      run.txn(1, [.write(2, 1), .read(1, 1)], time: 11...21)
    }
    expect([]) { run in
      run.txn(0, [.write(1, 1), .read(2, nil)], time: 10...20)
      run.txn(1, [.write(2, 1), .read(1, 1)], time: 11...21)
    }
    expect([], under: .readUncommitted) { run in
      run.txn(0, [.write(1, 1), .read(2, 1)], time: 10...20)
      run.txn(1, [.write(2, 1), .read(1, 1)], time: 11...21)
    }
  }

  @Test func transactionsThatReplaceEachOthersWritesAreADirtyWrite() {
    expect(["G0"], under: .readUncommitted) { run in
      run.txn(0, [.read(2, 1), .write(2, 2), .write(1, 1)], time: 10...20)
      run.txn(1, [.read(1, 1), .write(1, 2), .write(2, 1)], time: 11...21)
    }
    // Only the reads could show in which order they wrote.
    expect([], under: .readUncommitted) { run in
      run.txn(0, [.write(2, 2), .write(1, 1)], time: 10...20)
      run.txn(1, [.write(1, 2), .write(2, 1)], time: 11...21)
    }
  }

  @Test func valuesThatReplaceEachOtherAreCyclic() {
    expect(["cyclic-versions"], under: .readUncommitted) { run in
      run.txn(0, [.read(1, 1), .write(1, 2)], time: 10...20)
      run.txn(1, [.read(1, 2), .write(1, 1)], time: 11...21)
    }
  }

  @Test func aReadAgreesWithEarlierStepsOfItsTransaction() {
    expect(["internal"], tolerated: ["own-write-missed"], under: .readAtomic) { run in
      run.txn(0, [.write(1, 1)])
      run.txn(1, [.write(1, 2), .read(1, 1)])
    }
    expect([], tolerated: [], under: .readCommitted) { run in
      run.txn(0, [.write(1, 1)])
      run.txn(0, [.write(1, 2)])
      run.txn(1, [.read(1, 1), .read(1, 2)])
    }
    expect([], under: .readAtomic) { run in
      run.txn(0, [.write(1, 1)])
      run.txn(1, [.read(1, nil), .read(1, 1)])
    }
  }

  @Test func theAnomalyThatExplainsTheOthersComesFirst() {
    var run = TransactionRun(.registers)
    run.txn(0, [.write(1, 1)])
    run.txn(1, [.write(1, 2), .read(1, 7)])
    let kinds = run.judge(.readAtomic).anomalies.map { $0.kind.rawValue }
    #expect(kinds.first == "invented" && kinds.contains("internal"))
  }

  @Test func anomaliesThatMaelstromAcceptsAreReported() {
    expect([], tolerated: ["invented"]) { run in
      run.txn(1, [.read(90, 7)])
    }
    expect([], tolerated: ["read-before-write"]) { run in
      run.txn(1, [.read(1, 1)])
      run.txn(0, [.write(1, 1)])
    }
    expect([], tolerated: ["altered-transaction"]) { run in
      run.txn(0, [.write(1, 1)], isAltered: true)
    }
  }

  @Test func aFracturedReadIsReportedFromReadAtomicOn() {
    for (model, isTolerated) in [(ConsistencyModel.readCommitted, false), (.readAtomic, true)] {
      expect([], tolerated: isTolerated ? ["fractured-read"] : [], under: model) { run in
        run.txn(0, [.write(1, 1), .write(2, 1)])
        run.txn(1, [.read(1, 1), .read(2, nil)])
      }
      expect([], tolerated: isTolerated ? ["fractured-read"] : [], under: model) { run in
        run.txn(0, [.write(2, 1)])
        run.txn(0, [.write(1, 1), .read(2, 1), .write(2, 2)])
        run.txn(1, [.read(1, 1), .read(2, 1)])
      }
    }
    expect([], tolerated: [], under: .readAtomic) { run in
      run.txn(0, [.write(1, 1), .write(2, 1)])
      run.txn(0, [.write(2, 2)])
      run.txn(1, [.read(1, 1), .read(2, 2)])
    }
  }

  @Test func nodesThatNeverReplicateAreReported() {
    func run(_ isReplicating: Bool) -> Judgement {
      var run = TransactionRun(.registers)
      for value in 1...30 as ClosedRange<UInt32> {
        for client in 0...1 as ClosedRange<UInt32> {
          run.txn(client, [.write(Int64(client), value)])
          run.txn(client + 2, [.read(Int64(client), value)])
        }
      }
      if isReplicating { run.txn(0, [.read(1, 30)]) }
      return run.judge(.readCommitted)
    }
    #expect(run(false).tolerated.map { $0.kind.rawValue } == ["never-replicated"])
    #expect(run(false).verdict == .valid && run(true).tolerated.isEmpty)
  }

  @Test func anEmptyGraphIsInvalid() {
    var run = TransactionRun(.registers)
    run.txn(0, [.write(1, 1)])
    run.txn(1, [.write(1, 2)])
    #expect(run.judge(.readCommitted).verdict == .invalid)
    #expect(run.judge(.readCommitted).counts == ["empty-transaction-graph": 1])
    // The first had ended before the second began.
    #expect(run.judge(.strictSerializable).verdict == .valid)
    // A read of null comes before a write by another transaction.
    run.txn(1, [.read(1, nil)])
    #expect(run.judge(.readCommitted).verdict == .valid)
  }

  @Test func twoWritesOfOneValueMakeTheVerdictUnknown() {
    expect([], verdict: .unknown) { run in
      run.txn(0, [.write(1, 1)])
      run.txn(1, [.write(1, 1)])
    }
  }

  @Test func readCommittedAllowsLostUpdates() {
    var run = TransactionRun(.registers)
    run.txn(0, [.write(1, 1)])
    for client in 0...2 as ClosedRange<UInt32> {
      run.txn(client, [.read(1, 1), .write(1, 2 + client)])
    }
    let judgement = run.judge(.readCommitted)
    #expect(judgement.counts == ["lost-update": 1] && judgement.verdict == .valid)
  }

  // MARK: Explanations

  @Test func aCycleIsExplainedWithItsFourLines() throws {
    var run = TransactionRun(.registers)
    run.txn(3, [.write(3, 7), .read(5, 2)], time: 10...20)
    run.txn(4, [.write(5, 2), .read(3, 7)], time: 11...21)
    let explanation = try #require(run.judge(.readCommitted).explanation("G1c"))
    let orders = [
      "T1 wrote key 3 = 7, which T2 read; T2 wrote key 5 = 2, which T1 read. (T1 by c3, T2 by c4.)",
      "T1 wrote key 5 = 2, which T2 read; T2 wrote key 3 = 7, which T1 read. (T1 by c4, T2 by c3.)",
    ]
    #expect(orders.contains(explanation.summary))
    #expect(explanation.lines.map(\.direction) == [.request, .request, .reply, .reply])
    #expect(explanation.lines.map(\.marked) == ["7", "2", "2", "7"])
  }

  @Test func anAbortedReadIsExplainedWithTheRefusal() throws {
    var run = TransactionRun(.registers)
    run.txn(0, [.read(1, nil), .write(3, 7)], .fail)
    run.txn(1, [.read(3, 7)])
    let explanation = try #require(run.judge(.readCommitted).explanation("G1a"))
    #expect(
      explanation.summary
        == "c1 read 7 from key 3, which c0 wrote in a transaction that was refused.")
    #expect(explanation.lines.map(\.marked) == ["7", "30", "7"])
  }

  @Test func unrecordedTransactionsAreReconstructed() throws {
    var run = TransactionRun(.registers)
    run.txn(0, [.read(1, nil), .write(3, 7)], .fail)
    run.txn(1, [.read(3, 7)])
    var history = run.history
    history.model = .readCommitted
    let judgement = history.judge()
    let explanation = try #require(judgement.explanation("G1a"))
    #expect(
      explanation.lines.map(\.text)
        == [
          #"txn [["r",1,null],["w",3,7]]"#, "error", #"txn_ok [["r",3,7]]"#,
        ].map { "(not recorded) " + $0 })
  }
}
