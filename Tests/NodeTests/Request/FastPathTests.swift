import MKLinePipeline
import TestSupport
import Testing

/// If a fast path accepts a line, the general parser accepts it too and reads the same request.
@Suite struct FastPathTests {
  /// Whether a fast path accepts a line; if so, expects the result of the general parser.
  private func isAccepted(_ line: [UInt8], by path: FastPath) -> Bool {
    let request = path.read(line)
    if path == .canonical {
      let isSteady = (path.lines + [line]).allSatisfy { path.read(line, after: $0) == request }
      #expect(isSteady, "an earlier line changes how this one is read: \(line.text)")
    }
    guard let request else { return false }
    #expect(request == .read(Array(line.prefix { $0 != LineFeed.byte })), "\(line.text)")
    return true
  }

  /// A fast path counts the line feed, so it leaves a line of exactly the maximum length to the
  /// general parser.
  @Test(arguments: FastPath.allCases)
  func linesAreAcceptedUpToTheLengthLimit(_ path: FastPath) {
    for line in path.lines {
      #expect(isAccepted(line, by: path), "\(line.text)")
      #expect(
        (0...2).map { path.read(line, limit: line.count + $0) != nil } == [false, true, true])
    }
  }

  private static let otherForms: [FastPath: [String]] = [
    .canonical: [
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
  ]

  @Test func otherFormsAreLeftToTheGeneralParser() {
    for (path, lines) in Self.otherForms {
      #expect(lines.filter { isAccepted(Array($0.utf8), by: path) } == [], "\(path)")
    }
  }

  @Test(arguments: FastPath.allCases)
  func aLineFeedEndsTheLineAtAnyPosition(_ path: FastPath) {
    for line in path.lines {
      for position in 0...(line.lastIndex(of: UInt8(ascii: "}")) ?? 0) {
        var corrupted = line
        corrupted.insert(LineFeed.byte, at: position)
        #expect(path.read(corrupted) == nil, "\(corrupted.text)")
      }
    }
  }

  /// The window of the canonical parser may end at any position.
  @Test func namesAndListsOfEveryLengthAgreeWithTheGeneralParser() {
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
    // The fast path accepts all lists of offsets, and the shorter names.
    #expect(lines.count { isAccepted(Array($0.utf8), by: .canonical) } > 700)
  }

  @Test(arguments: [(FastPath.canonical, 20, 1_000), (.unordered, 80, 2_000)])
  func randomRequestsAgreeWithTheGeneralParser(
    _ path: FastPath, wildPercentage: Int, lineCount: Int
  ) {
    var traffic = Traffic(SeededGenerator(), wildPercentage: wildPercentage)
    let count = (0..<Effort.fullRounds(lineCount)).count { _ in
      isAccepted(Array(traffic.next().text.utf8), by: path)
    }
    #expect(count > Effort.fullRounds(150))
  }

  @Test(arguments: [(FastPath.canonical, 2_000, 10), (.unordered, 4_000, 100)])
  func corruptedRequestsAgreeWithTheGeneralParser(
    _ path: FastPath, lineCount: Int, acceptedCountMin: Int
  ) {
    var random = SeededGenerator()
    var traffic = Traffic(random, wildPercentage: 0)
    let lines = path.lines
    let count = (0..<Effort.fullRounds(lineCount)).count { _ in
      var line = path == .canonical ? Array(traffic.next().text.utf8) : random.pick(lines)
      for _ in 0..<Int.random(in: 1...3, using: &random) { Corruption.atRandom(&line, &random) }
      return isAccepted(line, by: path)
    }
    #expect(count > Effort.fullRounds(acceptedCountMin))
  }

  /// A node gives the same replies with and without fast paths, and serves the line after a
  /// corrupted one.
  @Test func fastPathsDoNotChangeTheRepliesToCorruptedLines() {
    var random = SeededGenerator()
    let next = #"{"id":1,"src":"c9","dest":"n0","body":{"offsets":{},"type":"poll","msg_id":8}}"#
    let answer = #"{"src":"n0","dest":"c9","body":{"type":"poll_ok","msgs":{},"in_reply_to":8}}"#
    let ending = Array("\n\(next)\n".utf8)
    for line in FastPath.canonical.lines + FastPath.unordered.lines + [Array(initLine().utf8)] {
      var fast = NodeInProcess.initialized(.fast)
      var general = NodeInProcess.initialized(.general)
      for corrupted in Corruption.inOneByte(line, sampling: 6, &random) {
        let replies = fast.serve(corrupted + ending).lines
        if replies != general.serve(corrupted + ending).lines || replies.last != answer {
          Issue.record("\(corrupted.text): \(replies)")
        }
      }
      #expect(fast.dropped == general.dropped)
      #expect(fast.statistics.recordCount == general.statistics.recordCount)
    }
  }
}
