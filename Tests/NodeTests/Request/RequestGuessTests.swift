import LinePipeline
import TestSupport
import Testing

/// No guess is looser than the general decoder: if it accepts a line, it reads the same request.
@Suite struct RequestGuessTests {
  /// Whether a guess accepts a line; if so, expects the result of the general decoder.
  private func isGuessed(_ line: [UInt8], by guess: Guess) -> Bool {
    let request = guess.read(line)
    if guess == .fixed {
      let isSteady = (guess.lines + [line]).allSatisfy { guess.read(line, after: $0) == request }
      #expect(isSteady, "an earlier line changes how this one is read: \(line.text)")
    }
    guard let request else { return false }
    #expect(request == .read(Array(line.prefix { $0 != LineFeed.byte })), "\(line.text)")
    return true
  }

  /// A guess counts the line feed: exactly at the limit, the general decoder decides.
  @Test(arguments: Guess.allCases)
  func linesAreGuessedUpToTheLimitOfTheirLength(_ guess: Guess) {
    for line in guess.lines {
      #expect(isGuessed(line, by: guess), "\(line.text)")
      #expect(
        (0...2).map { guess.read(line, limit: line.count + $0) != nil } == [false, true, true])
    }
  }

  @Test(arguments: [
    #"{ "src": "c17", "body": { "msg": {"a":[1]}, "msg_id": 0, "type": "send", "key": "" }, "dest": "n12" }"#,
    #"{"body":{"type":"send","key":"a key that is longer than a word","msg":-1.5e3,"msg_id":123456789012},"#
      + #""dest":"n0","id":3,"src":"c2"}"#,
    #"{"src":"c2","dest":"n0","body":{"type":"list_committed_offsets","keys":["k1" ,"k1", "k3"]}}"#,
    #"{"src":"c2","dest":"n0","body":{"type":"poll","offsets":{"a":1, "b" : 2,"a":3},"msg_id":7}}"#,
  ])
  func aLineWithOtherValuesIsKnown(_ line: String) {
    #expect(isGuessed(Array(line.utf8), by: .known))
  }

  private static let otherForms: [Guess: [String]] = [
    .fixed: [
      #"{"src":"c2","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":3}}"#,
      #"{"id":1, "src":"c2","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":3}}"#,
      #"{"id":1,"src":"c\u0032","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":3}}"#,
      #"{"id":1,"src":"c2","dest":"n0","body":{"key":"é","msg":1,"type":"send","msg_id":3}}"#,
      #"{"id":1,"src":"c2","dest":"n0","body":{"msg":1,"key":"k","type":"send","msg_id":3}}"#,
      #"{"id":1,"src":"c2","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":-3}}"#,
      #"{"id":1,"src":"c2","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":1234567890123456}}"#,
      #"{"id":1,"src":"c2","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":3}} "#,
      #"{"id":1,"src":"c2","dest":"n0","body":{"offsets":{"k":-1},"type":"poll","msg_id":3}}"#,
      #"{"id":1,"src":"c2","dest":"n0","body":{"offsets":{"k":0},"type":"send","msg_id":3}}"#,
    ],
    .unordered: [
      #"{"src":"c2","src":"c3","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":3}}"#,
      #"{"src":"c2","dest":"n0","body":{"key":"k","msg":1,"type":"send","type":"send","msg_id":3}}"#,
      #"{"src":"c\u0032","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":3}}"#,
      #"{"src":"c2","dest":"n0","body":{"k\u0065y":"k","msg":1,"type":"send","msg_id":3}}"#,
      #"{"src":"c2","dest":"n0","body":{"key":"é","msg":1,"type":"send","msg_id":3}}"#,
      #"{"src":"c2","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":-3}}"#,
      #"{"src":"c2","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":3,"offsets":{}}}"#,
      #"{"src":"c2","dest":"n0","body":{"key":"k","msg":1,"type":"sending","msg_id":3}}"#,
      #"{"src":"c2","dest":"n0","body":{"key":"k","type":"send","msg_id":3}}"#,
      #"{"src":"c2","dest":"n0","body":{"offsets":{"k":-1},"type":"poll","msg_id":3}}"#,
      #"{"src":"c2","dest":"n0","body":{"offsets":{"k":1.5},"type":"poll","msg_id":3}}"#,
      #"{"src":"c2","dest":"n0","body":{"keys":["k",1],"type":"list_committed_offsets","msg_id":3}}"#,
      #"{"src":"","dest":"n0","body":{"keys":[],"type":"list_committed_offsets","msg_id":3}}"#,
      #"{"src":"c2","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":3},"extra":1}"#,
      #"{"src":"c2","dest":"n0"}"#,
      #"{}"#,
    ],
    .known: [
      #"{ "src": "c2", "body": { "msg": 1, "msg_id": 2, "type": "poll", "key": "5" }, "dest": "n0" }"#,
      #"{ "src": "", "body": { "msg": 1, "msg_id": 2, "type": "send", "key": "5" }, "dest": "n0" }"#,
      #"{ "src": "c\n", "body": { "msg": 1, "msg_id": 2, "type": "send", "key": "5" }, "dest": "n0" }"#,
      #"{ "src": "c2", "body": { "msg": 1, "msg_id": -2, "type": "send", "key": "5" }, "dest": "n0" }"#,
      #"{ "src": "c2", "body": { "msg": 01, "msg_id": 2, "type": "send", "key": "5" }, "dest": "n0" }"#,
      #"{"src":"c2","dest":"n0","body":{"type":"poll","offsets":{"a":1.5},"msg_id":7}}"#,
      #"{"dest":"n0","src":"c2","body":{"type":"poll","offsets":{},"msg_id":7}}"#,
    ],
  ]

  @Test func otherFormsAreLeftToTheGeneralDecoder() {
    for (guess, lines) in Self.otherForms {
      #expect(lines.filter { isGuessed(Array($0.utf8), by: guess) } == [], "\(guess)")
    }
  }

  @Test(arguments: Guess.allCases)
  func aLineFeedEndsTheLineWhereverItStands(_ guess: Guess) {
    for line in guess.lines {
      for place in 0...(line.lastIndex(of: UInt8(ascii: "}")) ?? 0) {
        var harmed = line
        harmed.insert(LineFeed.byte, at: place)
        #expect(guess.read(harmed) == nil, "\(harmed.text)")
      }
    }
  }

  /// The window of the fixed guess may end at any place.
  @Test func namesAndListsOfEachLengthAreReadAlike() {
    var lines: [String] = []
    for length in 0...300 {
      let name = String(repeating: "k", count: length)
      let offsets = (0..<length).map { #""\#($0)":\#($0 * $0)"# }.joined(separator: ",")
      lines += [
        #"{"id":1,"src":"\#(name)","dest":"n0","body":{"key":"5","msg":1,"type":"send","msg_id":3}}"#,
        #"{"id":1,"src":"c2","dest":"\#(name)","body":{"key":"5","msg":1,"type":"send","msg_id":3}}"#,
        #"{"id":1,"src":"c2","dest":"n0","body":{"key":"\#(name)","msg":1,"type":"send","msg_id":3}}"#,
        #"{"id":1,"src":"c2","dest":"n0","body":{"offsets":{"\#(name)":7,"b":1},"type":"poll","msg_id":3}}"#,
        #"{"id":1,"src":"c2","dest":"n0","body":{"offsets":{\#(offsets)},"type":"poll","msg_id":3}}"#,
      ]
    }
    // All lists, and the shorter names.
    #expect(lines.count { isGuessed(Array($0.utf8), by: .fixed) } > 700)
  }

  @Test(arguments: [(Guess.fixed, 20, 1_000), (.unordered, 80, 2_000)])
  func randomRequestsAreReadAlike(_ guess: Guess, wildPercentage: Int, lineCount: Int) {
    var traffic = Traffic(SeededGenerator(), wildPercentage: wildPercentage)
    let count = (0..<Effort.rounds(lineCount)).count { _ in
      isGuessed(Array(traffic.next().text.utf8), by: guess)
    }
    #expect(count > Effort.rounds(150))
  }

  @Test(arguments: [(Guess.fixed, 2_000, 10), (.unordered, 4_000, 100), (.known, 8_000, 150)])
  func randomlyHarmedRequestsAreReadAlike(_ guess: Guess, lineCount: Int, guessedCountMin: Int) {
    var random = SeededGenerator()
    var traffic = Traffic(random, wildPercentage: 0)
    let lines = guess.lines
    let count = (0..<Effort.rounds(lineCount)).count { _ in
      var line = guess == .fixed ? Array(traffic.next().text.utf8) : random.pick(lines)
      for _ in 0..<Int.random(in: 1...3, using: &random) { Harm.atRandom(&line, &random) }
      return isGuessed(line, by: guess)
    }
    #expect(count > Effort.rounds(guessedCountMin))
  }

  /// A node that guesses gives the replies of one that does not, and serves the next line.
  @Test func everyFaultIsAnsweredAlike() {
    var random = SeededGenerator()
    let next = #"{"id":1,"src":"c9","dest":"n0","body":{"offsets":{},"type":"poll","msg_id":8}}"#
    let answer = #"{"src":"n0","dest":"c9","body":{"type":"poll_ok","msgs":{},"in_reply_to":8}}"#
    let ending = Array("\n\(next)\n".utf8)
    for line in Guess.fixed.lines + Guess.unordered.lines + [Array(initLine().utf8)] {
      var guessing = NodeInProcess.initialized(.guessing)
      var general = NodeInProcess.initialized(.general)
      for harmed in Harm.inOneByte(line, sampling: 6, &random) {
        let replies = guessing.serve(harmed + ending).lines
        if replies != general.serve(harmed + ending).lines || replies.last != answer {
          Issue.record("\(harmed.text): \(replies)")
        }
      }
      #expect(guessing.dropped == general.dropped)
      #expect(guessing.statistics.recordCount == general.statistics.recordCount)
    }
  }
}
