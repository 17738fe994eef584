import Testing

@testable import MKChecking
@testable import MKExplaining

/// The checker of broadcast and g-set: each rule and its nearest legal neighbour, and explanations.
struct SetCheckerTests {
  @Test func elementsPresentInTheLastReadAreValid() {
    SetRun().add(0).read(0, [0]).add(1).read(0, [1, 0]).read(1, [0, 1]).expect([:], .valid)
  }

  @Test func anAcknowledgedElementMissingFromTheLastReadIsLost() {
    SetRun().add(0).read(0, [0]).read(3, []).expect(["lost": 1], .invalid)
  }

  @Test func anElementThatAppearsLateIsNotLost() {
    SetRun().add(0).read(3, []).read(0, [0]).expect([:], .valid)
  }

  @Test func aReadThatBeganBeforeTheAcknowledgementLosesNothing() {
    // The add ends at 2 ms.
    for invoked in Int64(1_999_999)...2_000_001 {
      let run = SetRun().add(0)
      run.history.appendRead(
        EndedOperation(client: 1, invoked: invoked, completed: 3_000_000, lines: nil))
      run.expect([invoked > 2_000_000 ? "lost" : "no-stable-element": 1])
    }
  }

  @Test func anUnacknowledgedElementCanBeLostOnlyAfterItWasRead() {
    SetRun().add(0).add(1, .info).read(0, [0]).read(0, [0]).expect([:], .valid)
    SetRun().add(1, .info).read(0, [0]).read(3, []).expect(["lost": 1], .invalid)
  }

  @Test func theListOfAnUnsuccessfulReadIsIgnored() {
    SetRun().add(0).read(0, [0]).read(3, [], .info).read(3, [7, 7], .fail).expect([:])
  }

  @Test func withoutAStableElementTheVerdictIsUnknown() {
    let run = SetRun().add(0).add(0, .info)
    run.history.appendRead(EndedOperation(client: 9, invoked: 0, completed: 9, lines: nil))
    run.expect(["no-stable-element": 1], .unknown)
  }

  @Test func aNodeThatNeverConvergesIsReportedEvenIfMaelstromMissesIt() {
    SetRun().add(0).read(1, []).read(0, [0]).expect(["not-converged": 1], .valid)
    SetRun().add(0).read(0, [0]).read(1, []).expect(["lost": 1, "not-converged": 1], .invalid)
    SetRun().add(0).read(1, []).read(0, [0]).read(1, [0]).expect([:])
  }

  @Test func duplicatedAndInventedElementsAreReportedButValid() {
    SetRun().add(0).read(0, [0, 0]).expect(["duplicated": 1], .valid)
    for value in [Int64(1), -1, .max, nil] {
      SetRun().add(0).read(0, [0, value]).expect(["invented": 1], .valid)
    }
  }

  @Test func aDuplicateCountsOnlyInAStrictJudgement() {
    let run = SetRun().add(0).read(0, [0, 0])
    #expect(run.judge().tolerated.count == 1)
  }

  @Test func anElementThatVanishesForAClientIsReported() {
    SetRun().add(0).add(0).read(0, [0, 1]).read(3, [1]).read(0, [1, 0]).expect([:])
    SetRun().add(0).add(0).read(0, [0, 1]).read(0, [1]).read(0, [0, 1])
      .expect(["read-went-back": 1], .valid)
  }

  @Test func aRunThatWasCutShortHasLostNothing() {
    let run = SetRun().add(0).read(0, [0]).read(1, [])
    #expect(run.judge(isCutShort: true).counts.isEmpty)
    #expect(run.judge(isCutShort: true).verdict == .unknown)
  }

  // MARK: Figures

  @Test func latenciesAreFromBeingKnownToTheLastReadThatMissed() {
    let run = SetRun().add(0)
    for _ in 0..<3 { run.read(1, []) }
    run.add(0)
    run.read(1, [0, 1])
    // Acknowledged at 2 ms; the last read that missed it began at 7 ms, and a nanosecond is added.
    #expect(run.judge().figure("stable-latencies") == "{0 0, 0.5 5, 0.95 5, 0.99 5, 1 5}")
    #expect(run.judge().figure("stale-count") == "1")
    #expect(run.judge().figure("attempt-count") == "2")
    #expect(run.judge().figure("stable-count") == "2")
    #expect(run.judge().figure("never-read-count") == "0")
    #expect(run.judge().figure("lost-latencies") == nil)
  }

  @Test func elementNumbersThatAReplaySkipsAreNotCounted() {
    let run = SetRun()
    for _ in 0..<5 { _ = run.history.makeElement() }
    let judgement = run.add(0).read(0, [5]).judge()
    #expect(judgement.figure("attempt-count") == "1" && judgement.figure("never-read-count") == "0")
  }

  // MARK: Explanations

  @Test func aLossIsExplainedFromTheAddToTheReadThatMissedIt() throws {
    let run = SetRun().add(0).add(0).read(1, [1, 0]).read(2, [0])
    let explanation = try #require(run.judge().explanation("lost"))
    #expect(
      explanation.summary
        == "The value 1 was acknowledged by n0 and returned to c1 by n1, but a later read by c2 on "
        + "n2 lacks it.")
    #expect(explanation.lines.map(\.marked) == ["1", "", "1", ""])
    #expect(
      explanation.lines.map(\.note) == [
        "1 is added", "1 is acknowledged by n0", "n1 has 1", "n2 lacks 1",
      ])
  }

  @Test func theWrongEntryOfAListIsMarked() {
    let run = SetRun().add(0).read(0, [0, 99, 0])
    #expect(run.marks("invented") == ["99"])
    #expect(run.marks("duplicated") == ["0"])
    let notConverged = SetRun().add(0).read(0, [0]).read(1, []).read(2, [0]).judge().explanation(
      "not-converged")
    #expect(
      notConverged?.summary
        == "The last read of n1 lacks the value 0, which n0, n2 have.")
  }

  @Test func anUnrecordedReadIsReconstructed() throws {
    let run = SetRun()
    for _ in 0..<5 { run.add(0) }
    run.read(0, [0, 1, 2, 4])
    run.read(0, [0])
    let judgement = run.history.judge(isCutShort: true)
    let explanation = try #require(judgement.explanation("read-went-back"))
    #expect(
      explanation.lines.map(\.text) == [
        "(not recorded) read_ok with [0…2, 4]", "(not recorded) read_ok with [0]",
      ])
  }

  @Test func gSetLinesAreMarkedByTheirOwnFieldNames() {
    var history = SetHistory(.growOnlySet)
    var lines = ExchangedLines()
    let element = history.makeElement()
    history.appendAdd(
      lines.ended(0, .ok, #""type":"add","element":0"#, #""type":"add_ok""#),
      element: element)
    history.appendRead(
      lines.ended(0, .ok, #""type":"read""#, #""type":"read_ok","value":[]"#))
    let judgement = history.judge(requests: lines, replies: lines)
    #expect(judgement.explanation("lost")?.lines.map(\.marked) == ["0", "", ""])
  }
}
