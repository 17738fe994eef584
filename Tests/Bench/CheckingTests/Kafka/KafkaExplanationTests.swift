import Testing

@testable import MKChecking
@testable import MKExplaining

/// Explanations from recorded lines: their excerpts, and the bytes that are marked.
struct KafkaExplanationTests {
  @Test func aSkipIsPrintedWithItsRuleCauseAndLines() {
    let wire = Wire().send(1, "5", 1, offset: 0).send(1, "5", 2, offset: 1)
      .send(1, "5", 3, offset: 2).poll(2, "5", from: 0, [(0, 1)]).poll(2, "5", from: 1, [(2, 3)])
      .poll(3, "5", from: 0, [(0, 1), (1, 2), (2, 3)])
    let expected = #"""
      verdict: invalid
        Rules were broken: poll-skip (1).

      poll-skip, once
        rule   A client's next poll of a key continues with the next record that
               exists.
        cause  Possibly a poll starts above the requested offset; or a record is
               acknowledged before polls can see it.

        1. c2 had polled key "5" up to offset 0 (value 1); its next poll of that key
           began at offset 2 (value 3) and skipped offset 1.
           0.002000 s  c1 ->  {"id":2,"src":"c1","dest":"n0","body":{"key":"5","msg":2,"type":"send","msg_id":2}}
                                                                                     ^ value 2 is sent
           0.003000 s  c1 <-  {"src":"n0","dest":"c1","body":{"type":"send_ok","offset":1,"in_reply_to":2}}
                                                                                        ^ offset 1 exists
           0.006000 s  c2 <-  {"src":"n0","dest":"c2","body":{"type":"poll_ok","msgs":{"5":[[0,1]]},"in_reply_to":4}}
                                                                                            ^^^^^ the last record of key "5" in this reply
           0.008000 s  c2 ->  {"id":6,"src":"c2","dest":"n0","body":{"offsets":{"5":1},"type":"poll","msg_id":6}}
                                                                                    ^ the requested offset
           0.009000 s  c2 <-  {"src":"n0","dest":"c2","body":{"type":"poll_ok","msgs":{"5":[[2,3]]},"in_reply_to":6}}
                                                                                            ^^^^^ the first record that was returned

      """#
    #expect(wire.judge().text() == expected)
  }

  @Test func aSkipAfterARefusedCommitPointsAtItsCode() {
    let wire = Wire(sending: 3).poll(2, "5", from: 0, [(1, 1)])
      .poll(2, "5", from: 2, [(2, 2)], commitCode: 11).poll(2, "5", from: 3, [(3, 3)])
      .poll(3, "5", from: 0, [(1, 1), (2, 2), (3, 3)])
    #expect(wire.marks("poll-skip") == ["2", "2", "[1,1]", "11", "3", "[3,3]"])
  }

  @Test func aRefusedCommitOfAnotherKeyDoesNotExplainASkip() {
    let wire = Wire(sending: 3).send(1, "6", 1, offset: 1).poll(2, "5", from: 0, [(1, 1)])
      .poll(2, "6", from: 1, [(1, 1)], commitCode: 11).poll(2, "5", from: 2, [(3, 3)])
      .poll(3, "5", from: 0, [(1, 1), (2, 2), (3, 3)])
    #expect(wire.marks("poll-skip") == ["2", "2", "[1,1]", "2", "[3,3]"])
  }

  @Test func aStepBackMarksTheRequestedAndTheReturnedOffset() {
    let wire = Wire().send(1, "k\"1", 1, offset: 70).send(1, "k\"1", 2, offset: 80)
      .poll(2, "k\"1", from: 0, [(70, 1), (80, 2)]).poll(2, "k\"1", from: 81, [(80, 2)])
    #expect(wire.marks("nonmonotonic-poll") == ["[80,2]", "81", "[80,2]"])
  }

  @Test func insideAReplyTheRecordAfterTheGapIsPointedOut() {
    let wire = Wire(sending: 3).poll(2, "5", from: 0, [(1, 1), (3, 3)])
      .poll(3, "5", from: 0, [(2, 2), (1, 1)])
    #expect(wire.marks("int-poll-skip") == ["2", "2", "[3,3]"])
    #expect(wire.marks("int-nonmonotonic-poll") == ["[1,1]"])
  }

  @Test func aLostWriteIsShownBesideAHigherOffsetThatWasRead() {
    let wire = Wire().send(1, "5", 1, offset: 10).send(1, "5", 2, offset: 11)
      .poll(2, "5", from: 0, [(11, 2)])
    #expect(wire.marks("lost-write") == ["1", "10", "[11,2]"])
    let tail = Wire(sending: 2).poll(2, "5", from: 0, [(1, 1)])
    #expect(tail.marks("unseen") == ["2", "2", "[1,1]"])
  }

  @Test func duplicatesAndConflictsShowEveryOffset() {
    let wire = Wire().send(1, "5", 1, offset: 10).send(2, "5", 2, offset: 20)
      .poll(3, "5", from: 0, [(10, 1), (20, 1)])
    #expect(wire.marks("duplicate") == ["1", "10", "[10,1]", "[20,1]"])
    let conflict = Wire().send(1, "5", 1, offset: 10).send(2, "5", 2, offset: 10)
    #expect(conflict.marks("inconsistent-offsets") == ["1", "10", "2", "10"])
  }

  @Test func anExampleShowsOnlyTheFewValuesThatProveIt() throws {
    let wire = Wire()
    for value in 1...50 as ClosedRange<ValueNumber> { wire.send(1, "5", value, offset: 0) }
    let explanation = try #require(wire.judge().explanation("inconsistent-offsets"))
    #expect(explanation.summary.hasSuffix("holds 50 values, among them value 1 and value 2."))
    #expect(explanation.lines.count == 4)
  }

  @Test func fallingOffsetsOfOneClientShowBothSends() {
    let wire = Wire().send(1, "5", 1, offset: 10).send(1, "5", 2, offset: 9)
      .poll(3, "5", from: 0, [(9, 2), (10, 1)])
    #expect(wire.marks("nonmonotonic-send") == ["1", "10", "2", "9"])
    #expect(wire.marks("G0-realtime") == ["1", "10", "2", "9"])
  }

  @Test func anAbortedReadShowsTheCodeAndTheRecord() {
    let wire = Wire().send(1, "5", 1, offset: 0, code: 11).poll(3, "5", from: 0, [(0, 1)])
    #expect(wire.marks("G1a") == ["1", "11", "[0,1]"])
  }

  @Test func aValueThatNobodySentIsPointedOut() {
    let wire = Wire().send(1, "5", 1, offset: 0).poll(3, "5", from: 0, [(0, 1), (1, 99)])
    #expect(wire.marks("no-writer-of") == ["[1,99]"])
  }

  @Test func aReadBeforeItsSendShowsBoth() {
    let wire = Wire().poll(3, "5", from: 0, [(0, 1)]).send(1, "5", 1, offset: 0)
    #expect(wire.marks("G1c-realtime") == ["[0,1]", "1", "0"])
  }

  @Test func onlyTheFirstFewAreExplainedAndAllAreCounted() throws {
    let wire = Wire(sending: 9).poll(3, "5", from: 0, [])
    let report = try #require(wire.judge().anomalies.first)
    #expect(report.kafkaKind == .unseen && report.count == 9 && report.explanations.count == 3)
    #expect(report.text().contains("… and 6 more"))
  }

  @Test func longLinesAreTruncatedAroundTheMarkWithByteCounts() throws {
    let wire = Wire()
    let values = 1...200 as ClosedRange<ValueNumber>
    for value in values where value != 100 { wire.send(1, "5", value, offset: Int64(value)) }
    wire.send(1, "5", 100, offset: 100, code: 11)
    wire.poll(3, "5", from: 0, values.map { (Int64($0), $0) })
    let report = try #require(wire.judge().anomalies.first { $0.kafkaKind == .abortedRead })
    let line = try #require(report.explanations.first?.lines.last)
    #expect(line.text.utf8.count == 56 + "[100,100]".utf8.count + 56)
    #expect(line.omittedBefore > 700 && line.omittedAfter > 700)
    #expect(report.text().contains("[\(line.omittedBefore) bytes] … "))
    #expect(wire.marks("G1a")?.last == "[100,100]")
  }

  @Test func onlyTheStartOfALongRecordIsMarked() {
    let wire = Wire()
    let filling = String(repeating: "x", count: 300)
    wire.poll(3, "5", from: 0, [(1000, 1)], payloads: [#""1 \#(filling)""#])
    #expect(wire.marks("no-writer-of") == [#"[1000,"1 xxxxxxxxxxxxxxx"#])
  }

  @Test func anOmissionIsNeverShorterThanItsMarker() throws {
    for count in 0..<120 {
      let wire = Wire()
      let filling = String(repeating: "x", count: count)
      wire.poll(3, "5", from: 0, [(0, 1)], tail: #","a":"\#(filling)","b":"\#(filling)""#)
      let line = try #require(wire.judge().anomalies.first?.explanations.first?.lines.first)
      #expect(line.omittedBefore == 0 || line.omittedBefore >= 16)
      #expect(line.omittedAfter == 0 || line.omittedAfter >= 16)
    }
  }

  @Test func theCaretIsAlignedAfterWideCharacters() throws {
    let wire = Wire().poll(3, "日本😀", from: 0, [(7, 1)])
    let lines = wire.judge().text().split(separator: "\n")
    let index = try #require(lines.firstIndex { $0.contains("[[7,1]]") })
    let before = try #require(lines[index].split(separator: "[7,1]").first)
    // Three wide characters take three extra columns.
    #expect(lines[index + 1].prefix { $0 == " " }.count == before.count + 3)
  }

  @Test func truncationNeverSplitsACharacter() throws {
    // The payload shifts the window over text of 2, 3 and 4 bytes a character, byte by byte.
    for shift in 0..<12 {
      let wire = Wire()
      let filling = String(repeating: "é€😀", count: 30)
      let key = String(repeating: "x", count: shift) + filling
      wire.poll(3, key, from: 0, [(0, 1)], tail: #","text":"\#(filling)""#)
      let report = try #require(wire.judge().anomalies.first)
      let line = try #require(report.explanations.first?.lines.first)
      #expect(!line.text.contains("\u{FFFD}"))
      #expect(wire.marks("no-writer-of") == ["[0,1]"])
    }
  }

  @Test func controlCharactersAreEscaped() throws {
    let wire = Wire().poll(3, "5\t\u{1B}[31m", from: 0, [(0, 1)])
    let line = try #require(wire.judge().anomalies.first?.explanations.first?.lines.first)
    #expect(line.text.contains(#""5\t\u001b[31m""#))
    // The line is not JSON, so there is nothing to point at.
    #expect(line.mark == nil)
  }

  /// The last of repeated names counts, and a name may be written with escapes.
  @Test func aLocationIsFoundDespiteEscapesAndRepeatedNames() {
    let line =
      Array(
        #"{"body":{"offset":1},"b\u006fdy":{"offset":2,"msgs":{"5":[[0,1]],"\u0035":[[0,7],[1,8]]},"#
          .utf8) + Array(#""o\u0066fset":3}}"#.utf8)
    func text(_ location: LineLocation) -> String? {
      location.find(in: line).map { String(decoding: line[$0], as: UTF8.self) }
    }
    #expect(text(.acknowledgedOffset) == "3")
    #expect(text(.record(key: "5", ordinal: 1)) == "[1,8]")
    #expect(text(.record(key: "5", ordinal: 2)) == nil)
    #expect(text(.record(key: "6", ordinal: 0)) == nil)
    #expect(text(.errorCode) == nil)
  }

  @Test func unrecordedLinesAreReconstructed() throws {
    let wire = Wire().send(1, "5", 1, offset: 7).send(1, "5", 2, offset: 8)
      .send(1, "5", 3, offset: 9).poll(2, "5", from: 0, [(7, 1)])
      .poll(2, "5", from: 0, [(8, 2)], commitCode: 11).poll(2, "5", from: 0, [(9, 3)])
      .poll(3, "5", from: 0, [(7, 1), (8, 2), (9, 3)])
    let lines = try #require(wire.history.judge().anomalies.first?.explanations.first?.lines)
    let expected = [
      #"send of value 2 to key "5""#, "send_ok with offset 8", #"poll_ok with [7,1] in key "5""#,
      "error, in reply to the commit", #"poll of key "5""#, #"poll_ok with [9,3] in key "5""#,
    ]
    #expect(lines.map(\.text) == expected.map { "(not recorded) " + $0 })
    #expect(lines.allSatisfy { $0.mark == nil && $0.omittedBefore == 0 && $0.omittedAfter == 0 })
  }
}

/// A history together with the lines that went over the pipes.
private final class Wire: SyntheticRun {
  private(set) var history = KafkaHistory()
  private(set) var lines = ExchangedLines()
  private var now: Int64 = 0

  /// Sends the values 1 … `count` to key "5", each to the offset of its own number.
  init(sending count: UInt32 = 0) {
    for value in 1..<count + 1 { send(1, "5", value, offset: Int64(value)) }
  }

  @discardableResult func send(
    _ client: UInt32, _ key: String, _ value: ValueNumber, offset: Int64, code: Int? = nil
  ) -> Self {
    let answer =
      code.map { #""type":"error","code":\#($0)"# } ?? #""type":"send_ok","offset":\#(offset)"#
    let lines = exchange(
      client, #""key":\#(quoted(key)),"msg":\#(value),"type":"send""#, answer)
    history.appendSend(
      EndedOperation(
        client: client, outcome: code == nil ? .ok : .fail, invoked: now - 1_000_000,
        completed: now, lines: lines), key: history.key(named: key), value: value, offset: offset)
    return self
  }

  @discardableResult func poll(
    _ client: UInt32, _ key: String, from start: Int64, _ records: [(Int64, ValueNumber)],
    commitCode: Int? = nil, payloads: [String]? = nil, tail: String = ""
  ) -> Self {
    let values = payloads ?? records.map { String($0.1) }
    let list = zip(records, values).map { "[\($0.0),\($1)]" }.joined(separator: ",")
    let lines = exchange(
      client, #""offsets":{\#(quoted(key)):\#(start)},"type":"poll""#,
      #""type":"poll_ok","msgs":{\#(quoted(key)):[\#(list)]}\#(tail)"#)
    history.beginPolled()
    history.appendPolled(
      key: history.key(named: key), records.map { ObservedRecord(offset: $0.0, value: $0.1) })
    let polled = history.endPolled()
    let invoked = now - 1_000_000
    let replied = now
    let commitLines = exchange(
      client, #""offsets":{\#(quoted(key)):0},"type":"commit_offsets""#,
      commitCode.map { #""type":"error","code":\#($0)"# } ?? #""type":"commit_offsets_ok""#)
    history.appendPoll(
      EndedOperation(
        client: client, outcome: commitCode == nil ? .ok : .fail, invoked: invoked, completed: now,
        lines: lines, laterLines: commitLines), polled: polled, replied: replied)
    return self
  }

  /// The key in quotes, with its quotes escaped and nothing else.
  private func quoted(_ key: String) -> String { "\"" + key.replacing("\"", with: "\\\"") + "\"" }

  /// Puts a request and its reply on the wire, a millisecond apart.
  private func exchange(_ client: UInt32, _ request: String, _ reply: String) -> Exchange {
    now += 1_500_000
    return lines.exchange(client, 0, request, reply)
  }
}
