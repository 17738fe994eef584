import Testing

@testable import MKChecking
@testable import MKExplaining

/// The causes of the kafka workload, and the anomalies that only follow from others.
struct KafkaCauseTests {
  private typealias Log = HistoryBuilder

  /// The records of a correct log in which value n has offset n - 1.
  private func records(_ offsets: [Int64]) -> Log.Records { offsets.map { ($0, UInt32($0) + 1) } }

  /// A correct log of which client 1 polls these offsets, and client 2 then polls everything.
  private func polls(_ replies: [Int64]..., of log: Log = Log(sending: 4)) -> Judgement {
    for reply in replies { log.poll(1, "k", records(reply)) }
    let count = log.history.operations.count { $0.kind == .send }
    return log.poll(2, "k", records(Array(0..<Int64(count)))).judge()
  }

  private func stray(_ payload: String) -> Judgement {
    let log = Log(sending: 1)
    let value = UInt32(payload) ?? log.history.inventedValue(Array(payload.utf8))
    return log.poll(1, "k", [(0, 1), (1, value)]).judge()
  }

  /// Two sends that are both acknowledged at offset 0.
  private func conflict(by client: UInt32, overlapping: Bool) -> Judgement {
    Log().send(0, "k", 1, time: 1...4).send(client, "k", 2, time: (overlapping ? 2 : 5)...6)
      .poll(1, "k", [(0, 1)], time: 7...8).judge()
  }

  private var logCases: [CauseCase] {
    let twice = Log(sending: 2).poll(1, "k", [(0, 1), (1, 2), (2, 1)]).judge()
    let raced = Log().send(0, "k", 1, at: 1, time: 1...4).send(1, "k", 2, at: 1, time: 2...5)
      .poll(2, "k", [(0, 1), (1, 2)], time: 6...7).judge()
    let moved = Log(sending: 2).poll(1, "k", [(0, 1), (5, 2)]).judge()
    let copied = Log(sending: 2).poll(100, "k", [(0, 1), (5, 2)]).judge()
    let replaced = Log(sending: 1).send(1, "k", 2, .info).poll(1, "k", [(0, 2)]).judge()
    let lost = Log(sending: 3).poll(1, "k", [(0, 1), (2, 3)]).judge()
    let lostFirst = Log().send(0, "k", 1, time: 1...4).send(1, "k", 2, at: 1, time: 2...5)
      .poll(2, "k", [(1, 2)], time: 6...7).judge()
    let unseen = Log(sending: 2).poll(1, "k", [(0, 1)])
    let (offsets, stored, leftOut) = ("inconsistent-offsets", "not stored", "leave the record out")
    return [
      CauseCase("duplicate", twice, [], "appended twice"),
      CauseCase(
        "duplicate", twice, [.services, .nodeMessages], "appended twice", "retried", "arrives twice"
      ),
      CauseCase("duplicate", raced, [], "one lock", "compute offsets"),
      CauseCase("duplicate", moved, [.services, .nodeMessages], "compute offsets"),
      CauseCase("duplicate", copied, [], "its own next offset", "send_ok does not have"),
      CauseCase(
        offsets, conflict(by: 1, overlapping: true), [], "without a lock", "not incremented"),
      CauseCase(offsets, conflict(by: 1, overlapping: false), [.services], "not incremented"),
      CauseCase(offsets, conflict(by: 100, overlapping: true), [.silence], "sent no messages"),
      CauseCase(offsets, conflict(by: 100, overlapping: true), [.services], "on its own"),
      CauseCase(offsets, replaced, [.silence, .restarts], "overwritten", "killed"),
      CauseCase("lost-write", lost, [], stored, leftOut),
      CauseCase(
        "lost-write", lostFirst, [.lostMessages], stored, leftOut, "concurrent", "first record",
        "not sent again"),
      CauseCase("unseen", unseen.judge(), [], stored, "stop before the end"),
      CauseCase(
        "unseen", unseen.poll(1, [], .info).poll(2, [], .info).judge(), [], "last polls"),
    ]
  }

  /// After a timeout, Maelstrom's next client polls no keys, and succeeds.
  private var finalPollCases: [CauseCase] {
    func timeout(of client: UInt32) -> Judgement {
      Log(sending: 1).assign(client).poll(client, [], .info).poll(2, []).poll(2, []).judge()
    }
    let inLoad = Log(sending: 1).assign(1).assign(2).poll(1, [], .info)
      .send(0, "k", 2, at: 1).poll(2, [], .info).assign(3).poll(3, []).poll(3, [])
    let ofOtherKey = Log(sending: 1).assign(1).poll(1, []).assign(1, ["other"])
      .poll(1, [], .info).poll(2, [])
    let stopped = Log(sending: 1).assign(1).poll(1, [], .info).assign(2).poll(2, [], .info)
    let (stored, short) = ("not stored", "stop before the end")
    return [
      CauseCase("unseen", timeout(of: 1), [], "final polls", stored, short),
      CauseCase("unseen", timeout(of: 101), [], "final polls", stored, short),
      CauseCase("unseen", inLoad.judge(), [], stored, short),
      CauseCase("unseen", ofOtherKey.judge(), [], stored, short),
      CauseCase("unseen", stopped.judge(), [], "last polls"),
    ]
  }

  /// The last two polls on n0 fail, which proves the cause unless a final poll of the key has succeeded on n0.
  private var lastPollCases: [CauseCase] {
    func failing(after log: Log) -> Judgement {
      log.assign(1).poll(1, [], .info).assign(3).poll(3, [], .info).judge()
    }
    let answered = Log(sending: 2).assign(2).poll(2, "k", [(0, 1)])
    let answeredEmpty = Log(sending: 1).assign(2).poll(2, [])
    let unassigned = Log(sending: 1).assign(1).poll(1, []).assign(2, nil, .info)
      .poll(3, [], .info).poll(4, [], .info)
    let onOtherNode = Log(sending: 1).assign(101).poll(101, [])
    let ofOtherKey = Log(sending: 1).assign(2, ["other"]).poll(2, [])
    let inLoad = Log(sending: 1).assign(2).poll(2, "k", [(0, 1)]).send(0, "k", 2, at: 1)
    let (stored, short) = ("not stored", "stop before the end")
    return [
      CauseCase("unseen", failing(after: answered), [], "final polls", stored, short),
      CauseCase("unseen", failing(after: answeredEmpty), [], "final polls", stored, short),
      CauseCase("unseen", unassigned.judge(), [], "final polls", stored, short),
      CauseCase("unseen", failing(after: onOtherNode), [], "last polls"),
      CauseCase("unseen", failing(after: ofOtherKey), [], "last polls"),
      CauseCase("unseen", failing(after: inLoad), [], "last polls"),
    ]
  }

  private var clientCases: [CauseCase] {
    let remote = Log(sending: 1).send(100, "k", 2, at: 1).send(0, "k", 3, at: 2)
    let late = Log(sending: 1).send(0, "k", 3, at: 2).poll(1, "k", records([0, 2])).send(
      3, "k", 2, at: 1)
    let pending = Log(sending: 1).send(0, "k", 3, at: 2).poll(1, "k", records([0, 2]))
      .send(3, "k", 2, at: 1, time: 1...7)
    let refused = Log(sending: 3).poll(1, "k", records([0])).poll(1, "k", records([1]), .fail)
    let falling = Log().send(0, "k", 1, at: 1).send(0, "k", 2, at: 0)
    let unordered = Log().send(0, "k", 1, at: 1).send(100, "k", 2, at: 0).judge()
    let (inside, back, early) = (
      "int-nonmonotonic-poll", "nonmonotonic-poll", "before polls can see"
    )
    return [
      CauseCase("poll-skip", polls([0], [2, 3]), [], "starts above", early),
      CauseCase("poll-skip", polls([2], of: refused), [], "refused a commit"),
      CauseCase("int-poll-skip", polls([0, 2]), [], "from the middle", early),
      CauseCase(
        "int-poll-skip", polls([0, 2], of: remote), [], "from the middle", "own copy", early),
      CauseCase("int-poll-skip", polls(of: late), [], "already returned"),
      CauseCase("int-poll-skip", polls(of: pending), [], "still being stored"),
      CauseCase(
        "poll-skip",
        polls(
          [0], [2], of: Log(sending: 1).send(0, "k", 3, at: 2).send(3, "k", 2, at: 1, time: 1...99)),
        [], "still being stored"),
      CauseCase(back, polls([0, 1], [1, 2]), [], "one record below"),
      CauseCase(back, polls([0, 1], [0, 1, 2]), [], "beginning of the log"),
      CauseCase(back, polls([0, 1, 2], [1, 2]), [], "starts below"),
      CauseCase(inside, polls([0, 1, 1, 2]), [], "a record twice"),
      CauseCase(inside, polls([2, 1, 0]), [], "hash table"),
      CauseCase("nonmonotonic-send", falling.judge(), [], "one counter"),
      CauseCase(
        "nonmonotonic-send", falling.send(1, "l", 1, time: 1...9).judge(), [], "one counter",
        "older value"),
      CauseCase("G0-realtime", unordered, [], "order of the sends"),
    ]
  }

  private var readCases: [CauseCase] {
    let earlier = Log().send(0, "k", 1, at: 2).poll(1, "k", [(0, 1), (1, 2), (2, 1)]).judge()
    return [
      CauseCase(
        "G1a", Log().send(0, "k", 1, .fail).poll(1, "k", [(0, 1)]).judge(), [],
        "also refuses it: if the outcome is uncertain, reply with an indeterminate error"),
      CauseCase(
        "G1c-realtime", Log().poll(1, "k", [(0, 1)]).send(0, "k", 1).judge(), [], "earlier run"),
      CauseCase("no-writer-of", stray("null"), [], "default value"),
      CauseCase("no-writer-of", stray(#"{"m":1}"#), [], "wraps"),
      CauseCase("no-writer-of", stray("9"), [], "another key"),
      CauseCase("no-writer-of", stray(#""1""#), [], "different form"),
      CauseCase("empty-list", Log().poll(1, "k", []).judge(), [], "gets a list"),
      CauseCase("earlier-records", earlier, [], "directory"),
      CauseCase(
        "forgotten-commit", Log().commit(0, "k", 1).list(1, "k", nil).judge(), [], "not stored"),
      CauseCase(
        "forgotten-commit", Log().commit(0, "k", 0).commit(0, "l", 0).list(1, "k", nil).judge(), [],
        "not stored", "all keys", "offset 0"),
      CauseCase(
        "lower-commit", Log().commit(0, "k", 1).list(1, "k", 0).judge(),
        [.nodeMessages, .services, .overlap],
        "earlier commit", "before it reaches", "in the service"),
    ]
  }

  @Test func everyCauseIsPrintedOnlyWhereItFits() {
    let cases = logCases + finalPollCases + lastPollCases + clientCases + readCases
    CauseCase.check(cases, cover: KafkaAnomaly.self)
  }

  @Test func aValueAtTwoOffsetsAccountsForTheStepsAroundIt() {
    let log = Log(sending: 3).send(0, "k", 4, at: 4).poll(1, "k", [(0, 1)])
      .poll(1, "k", [(1, 2), (2, 3), (3, 2), (4, 4)]).poll(2, "k", [(0, 1), (1, 2), (2, 3)])
    let judgement = log.judge()
    #expect(judgement.explained == ["duplicate"])
    #expect(Set(judgement.followOns.values) == ["duplicate"] && judgement.followOns.count > 2)
    #expect(
      judgement.anomalies.first { $0.kafkaKind == .nonmonotonicSend }?.text() == """
        nonmonotonic-send, once
          cause  This follows from the bug reported as duplicate (one value at several
                 offsets).

        """)
    #expect(judgement.anomaly(explaining: "poll-skip")?.kafkaKind == .duplicate)
  }

  /// The final polls may still return the value, so only the skip is certain.
  @Test func noWriteIsLostInARunThatWasCutShort() {
    let skipping = Log(sending: 3).poll(1, "k", records([0, 2])).history
      .judge(requests: nil, replies: nil, isCutShort: true)
    #expect(skipping.counts == ["int-poll-skip": 1] && skipping.explained == ["int-poll-skip"])
    let unread = Log(sending: 3).poll(1, "k", records([2])).history
      .judge(requests: nil, replies: nil, isCutShort: true)
    #expect(unread.counts.isEmpty && unread.verdict == .unknown)
  }

  @Test func oneBugIsExplainedOnce() {
    let lost = Log(sending: 3).poll(1, "k", records([0, 2])).poll(2, "k", records([0]))
      .poll(2, "k", records([2])).judge()
    #expect(
      lost.followOns == [
        "int-poll-skip": "lost-write", "poll-skip": "lost-write", "unseen": "lost-write",
      ])
    #expect(
      lost.reasons == [
        "Rules were broken: int-poll-skip (1), poll-skip (1), lost-write (1), unseen (1)."
      ])
    #expect(conflict(by: 1, overlapping: true).explained == ["inconsistent-offsets"])
    #expect(polls([0], [2, 1, 3]).explained == ["int-nonmonotonic-poll"])
    #expect(polls([0, 1, 2], [1], [3]).explained == ["nonmonotonic-poll"])
  }

  @Test func aSecondBugKeepsItsOwnExplanation() {
    // Offset 1 is lost. Offset 3 exists, and one reply omits it.
    let judgement = Log(sending: 5).poll(1, "k", records([0, 2, 4]))
      .poll(2, "k", records([0, 2, 3, 4])).judge()
    #expect(judgement.explained == ["int-poll-skip", "lost-write"])
    let skips = judgement.anomalies[0]
    #expect(skips.count == 3 && skips.explanations.count == 1)
    #expect(
      skips.remainder?.hasPrefix("… and 2 more, which follow from the bug reported as lost-write")
        == true)
  }

  @Test func anUnknownVerdictDespiteBrokenRulesNamesMaelstromsException() {
    let judgement = Log(sending: 2).poll(1, [("k", [(1, 2)]), ("l", [])]).judge()
    #expect(judgement.verdict == .unknown)
    #expect(judgement.reasons.last?.hasPrefix("The node is wrong, but Maelstrom's checker") == true)
  }
}
