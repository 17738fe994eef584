import Testing

@testable import MKChecking
@testable import MKExplaining

/// Small histories of a few operations: each anomaly beside the nearest history that is legal.
///
/// The expected results follow from the definitions in jepsen.tests.kafka.
struct KafkaCheckerTests {
  @Test func legalHistoriesAreValid() {
    // An empty history is valid.
    HistoryBuilder().expect([:], .valid)

    // Everything read in order is valid.
    HistoryBuilder(sending: 4).poll(1, "k", [(0, 1), (1, 2)]).poll(1, "k", [(2, 3), (3, 4)])
      .expect([:], .valid)

    // Holes in the offsets are no skip.
    HistoryBuilder().send(0, "k", 1, at: 10).send(0, "k", 2, at: 500)
      .send(0, "k", 3, at: 9_000_000_000).poll(1, "k", [(10, 1)])
      .poll(1, "k", [(500, 2), (9_000_000_000, 3)])
      .expect([:], .valid)

    // Extreme offsets keep their order.
    HistoryBuilder().send(0, "k", 1, at: .min).send(0, "k", 2, at: -1).send(0, "k", 3, at: .max)
      .poll(1, "k", [(.min, 1), (-1, 2), (.max, 3)])
      .expect([:])

    // Reading again under a new name is valid.
    HistoryBuilder(sending: 2).poll(1, "k", [(0, 1), (1, 2)]).crash(1)
      .poll(2, "k", [(0, 1), (1, 2)])
      .expect([:], .valid)
  }

  /// Jepsen's checker fails at a key that polls named and of which none returned a record.
  @Test func anEmptyListOfAKeyThatIsNeverReadEndsTheAnalysis() {
    let builder = HistoryBuilder().send(0, "k", 1, .fail).send(0, "l", 1)
      .poll(1, [("k", []), ("l", [])]).poll(1, "l", [(0, 1)])
    builder.expect(["empty-list": 1], .unknown)
    builder.send(0, "l", 2, at: 1)
    builder.expect(["empty-list": 1, "unseen": 1], .unknown)

    // A poll that was not ok is ignored.
    HistoryBuilder().send(0, "k", 1, .fail).poll(1, "k", [], .info).poll(2, []).expect([:])
  }

  @Test func aValueHasOneOffsetAndAnOffsetOneValue() {
    // One value at two offsets is a duplicate.
    HistoryBuilder(sending: 1).poll(1, "k", [(0, 1)]).poll(2, "k", [(5, 1)])
      .expect(["duplicate": 1])

    // One value in two keys is no duplicate.
    HistoryBuilder().send(0, "a", 1, at: 0).send(0, "b", 1, at: 7)
      .poll(1, [("a", [(0, 1)]), ("b", [(7, 1)])])
      .expect([:])

    // Two values at one offset are inconsistent.
    HistoryBuilder().send(0, "k", 1, at: 3).send(1, "k", 2, at: 3).poll(2, "k", [(3, 1), (3, 2)])
      .expect(["inconsistent-offsets": 1])

    // Three values at one offset are one case.
    HistoryBuilder().send(1, "k", 1, at: 3).send(2, "k", 2, at: 3).send(3, "k", 3, at: 3)
      .poll(9, "k", [(3, 1), (3, 2), (3, 3)])
      .expect(["inconsistent-offsets": 1])

    // Overwriting a record loses it, as in Maelstrom.
    HistoryBuilder(sending: 3).send(1, "k", 4, at: 2).send(1, "k", 5, at: 3)
      .poll(2, "k", [(0, 1), (1, 2), (2, 4), (3, 5)])
      .expect(["inconsistent-offsets": 1, "lost-write": 1, "unseen": 1], .invalid)
  }

  @Test func acknowledgedValuesMustBePolled() {
    // An acknowledged value that polls pass over is lost.
    HistoryBuilder(sending: 3).poll(1, "k", [(0, 1)]).poll(2, "k", [(2, 3)])
      .expect(["lost-write": 1, "unseen": 1])

    // A value after the last read is only unseen.
    HistoryBuilder(sending: 3).poll(1, "k", [(0, 1), (1, 2)]).expect(["unseen": 1], .invalid)

    // Nothing is lost in a key that nobody read.
    HistoryBuilder(sending: 2).poll(1, []).expect(["unseen": 2])

    // A send that was not acknowledged need not be seen.
    HistoryBuilder(sending: 1).send(1, "k", 2, .fail).poll(2, "k", [(0, 1)]).expect([:])
    HistoryBuilder(sending: 1).send(1, "k", 2, .info).poll(2, "k", [(0, 1)]).expect([:])

    // What only a failed poll returned is unseen.
    HistoryBuilder(sending: 1).poll(1, "k", [(0, 1)], .fail).poll(2, []).expect(["unseen": 1])

    // A duplicate need not be read below its highest offset.
    // Value 1 was read, which proves no more than that a poll came to offset 0.
    HistoryBuilder().send(0, "k", 1, at: 0, time: 1...4).send(1, "k", 2, at: 1, time: 1...4)
      .poll(2, "k", [(5, 1)], time: 5...6)
      .expect(["duplicate": 1, "unseen": 1])
  }

  @Test func aPollContinuesWhereTheLastOneEnded() {
    // Jumping over a known offset is a skip.
    HistoryBuilder(sending: 3).poll(1, "k", [(0, 1)]).poll(1, "k", [(2, 3)])
      .poll(2, "k", [(0, 1), (1, 2), (2, 3)])
      .expect(["poll-skip": 1])

    // An offset that appears behind a reader is a skip.
    HistoryBuilder().send(0, "k", 1, at: 0, time: 1...2).send(1, "k", 3, at: 2, time: 3...4)
      .poll(2, "k", [(0, 1)], time: 5...6).poll(2, "k", [(2, 3)], time: 7...8)
      .send(3, "k", 2, at: 1, time: 3...10).poll(4, "k", [(0, 1), (1, 2), (2, 3)], time: 11...12)
      .expect(["poll-skip": 1])

    // Going back is nonmonotonic.
    HistoryBuilder(sending: 2).poll(1, "k", [(0, 1), (1, 2)]).poll(1, "k", [(0, 1), (1, 2)])
      .expect(["nonmonotonic-poll": 1])

    // Reading the last record again is nonmonotonic.
    HistoryBuilder(sending: 2).poll(1, "k", [(0, 1), (1, 2)]).poll(1, "k", [(1, 2)])
      .expect(["nonmonotonic-poll": 1])

    // An assign without the key forgets the position.
    HistoryBuilder(sending: 3).poll(1, "k", [(0, 1), (1, 2), (2, 3)]).assign(1, ["other"])
      .assign(1, ["k"]).poll(1, "k", [(0, 1)])
      .expect([:])

    // An assign with the key keeps the position.
    HistoryBuilder(sending: 3).poll(1, "k", [(0, 1), (1, 2), (2, 3)]).assign(1, ["other", "k"])
      .poll(1, "k", [(0, 1)])
      .expect(["nonmonotonic-poll": 1])

    // An assign of all keys keeps the position.
    HistoryBuilder(sending: 1).poll(1, "k", [(0, 1)]).assign(1).poll(1, "k", [(0, 1)])
      .expect(["nonmonotonic-poll": 1])

    // An assign that failed changes nothing.
    HistoryBuilder(sending: 1).poll(1, "k", [(0, 1)]).assign(1, ["other"], .fail)
      .assign(2, ["other"]).poll(1, "k", [(0, 1)])
      .expect(["nonmonotonic-poll": 1])

    // A poll whose commit failed makes the next one skip.
    HistoryBuilder(sending: 3).poll(1, "k", [(0, 1)]).poll(1, "k", [(1, 2)], .fail)
      .poll(1, "k", [(2, 3)]).poll(2, "k", [(0, 1), (1, 2), (2, 3)])
      .expect(["poll-skip": 1])

    // An empty list hides the position of the client.
    HistoryBuilder(sending: 3).poll(1, "k", [(0, 1)]).poll(1, "k", []).poll(1, "k", [(2, 3)])
      .poll(2, "k", [(0, 1), (1, 2), (2, 3)])
      .expect([:])

    // Other clients do not move a position.
    HistoryBuilder(sending: 3).poll(1, "k", [(0, 1)]).poll(2, "k", [(0, 1), (1, 2), (2, 3)])
      .poll(1, "k", [(1, 2), (2, 3)])
      .expect([:])
  }

  @Test func aReplyListsConsecutiveRecords() {
    // Leaving a record out of a reply is an internal skip.
    HistoryBuilder(sending: 3).poll(1, "k", [(0, 1), (2, 3)])
      .poll(2, "k", [(0, 1), (1, 2), (2, 3)])
      .expect(["int-poll-skip": 1])

    // A reply in reverse is internally nonmonotonic and then skips.
    HistoryBuilder(sending: 4).poll(1, "k", [(2, 3), (1, 2), (0, 1)]).poll(1, "k", [(3, 4)])
      .expect(["int-nonmonotonic-poll": 2, "poll-skip": 1])

    // A record listed twice is internally nonmonotonic.
    HistoryBuilder(sending: 1).poll(1, "k", [(0, 1), (0, 1)]).expect(["int-nonmonotonic-poll": 1])

    // Values that rise while offsets fall are nonmonotonic.
    HistoryBuilder().send(0, "k", 1, at: 1).send(1, "k", 2, at: 0, time: 1...4)
      .poll(2, "k", [(1, 1), (0, 2)])
      .expect(["int-nonmonotonic-poll": 1])

    // Values out of order are fine if offsets rise.
    HistoryBuilder().send(0, "k", 2, at: 0).send(1, "k", 1, at: 1).poll(2, "k", [(0, 2), (1, 1)])
      .expect([:])
  }

  @Test func aClientsSendsGetIncreasingOffsets() {
    // One client's sends with falling offsets are nonmonotonic.
    HistoryBuilder().send(1, "k", 1, at: 5).send(1, "k", 2, at: 4).poll(2, "k", [(4, 2), (5, 1)])
      .expect(["nonmonotonic-send": 1, "G0-realtime": 1])

    // Two clients' sends with falling offsets are only a hint.
    HistoryBuilder().send(1, "k", 1, at: 5).send(2, "k", 2, at: 4).poll(3, "k", [(4, 2), (5, 1)])
      .expect(["G0-realtime": 1], .valid)

    // Concurrent sends may get offsets in any order.
    HistoryBuilder().send(1, "k", 1, at: 5, time: 1...10).send(2, "k", 2, at: 4, time: 10...12)
      .poll(3, "k", [(4, 2), (5, 1)], time: 13...14)
      .expect([:])
  }

  @Test func refusedAndFutureSendsAreNotRead() {
    // A refused send that is read is an aborted read.
    HistoryBuilder(sending: 1).send(1, "k", 2, .fail).poll(2, "k", [(0, 1), (1, 2)])
      .poll(3, "k", [(0, 1), (1, 2)])
      .expect(["G1a": 2], .invalid)

    // An indefinite send may be read.
    HistoryBuilder(sending: 1).send(1, "k", 2, .info).poll(2, "k", [(0, 1), (1, 2)]).expect([:])

    // Reading a value before it was sent is a cycle.
    HistoryBuilder().poll(1, "k", [(0, 1)], time: 1...2).send(0, "k", 1, at: 0, time: 3...4)
      .expect(["G1c-realtime": 1], .invalid)

    // Reading a value while it is being sent is no cycle.
    HistoryBuilder().poll(1, "k", [(0, 1)], time: 1...3).send(0, "k", 1, at: 0, time: 3...4)
      .expect([:])
  }

  @Test func onlySentValuesAreRead() {
    // A value of another key is a value that nobody sent.
    HistoryBuilder(sending: 2).send(0, "other", 1, at: 0)
      .poll(1, [("k", [(0, 1), (1, 2)]), ("other", [(0, 1), (1, 2)])])
      .expect(["no-writer-of": 1])

    // A key that nobody sent to holds only values that nobody sent.
    HistoryBuilder(sending: 1).poll(1, [("k", [(0, 1)]), ("stranger", [(0, 1)])])
      .expect(["no-writer-of": 1])

    // A value that nobody sent hides other anomalies from the verdict.
    HistoryBuilder(sending: 2).poll(1, "k", [(0, 1), (0, 99)])
      .expect(["no-writer-of": 1, "inconsistent-offsets": 1, "unseen": 1], .unknown)
  }

  @Test func aValueThatNobodySentMakesTheVerdictUnknown() {
    let builder = HistoryBuilder(sending: 1)
    let payload = builder.history.inventedValue(Array(#"{"a":1}"#.utf8))
    builder.poll(1, "k", [(0, 1), (1, payload)])
    builder.expect(["no-writer-of": 1], .unknown)
  }

  @Test func sentValuesThatAreNotNumberedFromOneTrap() async {
    await #expect(processExitsWith: .failure) {
      _ = HistoryBuilder().send(0, "k", 0, at: 0).judge()
    }
    await #expect(processExitsWith: .failure) {
      _ = HistoryBuilder().send(0, "k", InventedValues.firstNumber, at: 0).judge()
    }
  }
}
