import XCTest

/// How the cost of a request grows: with the keys and records of a poll, the payload, and the logs.
final class ShapeBenchmarks: NodeBenchmark {
  private static let requestCount = isFull ? 20_000 : 20

  func testPollByNumberOfKeys() throws {
    var jobs: [Job] = []
    for count in Self.sizes(1, 10, 100, 1_000) {
      // Short keys, and keys that differ only after their first eight bytes.
      for (form, prefix) in [("short", ""), ("alike", "a topic's partition ")] {
        let keys = (0..<count).map { "\(prefix)\($0)" }
        let sends = keys.map { Self.send("1", to: $0) }.joined()
        let offsets = keys.map { "\"\($0)\":0" }.joined(separator: ",")
        jobs.append(
          try job(
            "poll  keys \(count) \(form)", Self.requestCount / count + 1, preparation: sends,
            request: Self.line(#""offsets":{\#(offsets)},"type":"poll""#)))
      }
    }
    try measure(jobs)
  }

  func testPollByNumberOfRecords() throws {
    var jobs: [Job] = []
    for count in Self.sizes(1, 10, 100, 1_000, 10_000, 100_000) {
      let sends = (0..<count).map { Self.send("\($0)", to: "k") }.joined()
      jobs.append(
        try job(
          "poll  records \(count)", Self.requestCount / count + 1, preparation: sends,
          request: Self.line(#""offsets":{"k":0},"type":"poll""#)))
    }
    try measure(jobs)
  }

  func testSendByPayload() throws {
    var jobs: [Job] = []
    for byteCount in Self.sizes(1, 10, 100, 1_000, 10_000, 100_000, 1 << 20) {
      let payload = "\"\(String(repeating: "x", count: byteCount))\""
      jobs.append(
        try job(
          "send  payload \(byteCount) B", Self.requestCount * 10 / (byteCount + 10) + 1,
          request: Self.send(payload, to: "k")))
    }
    try measure(jobs)
  }

  func testSendByNumberOfLogs() throws {
    var jobs: [Job] = []
    for count in Self.sizes(10, 100, 1_000, 10_000, 100_000, 1_000_000) {
      let sends = (0..<count).map { Self.send("1", to: "\($0)") }.joined()
      // A walk through all logs that jumps about.
      let requests = (0..<min(count, 10_000)).map {
        Self.send("1", to: "\($0 &* 7_919 % count)")
      }.joined()
      jobs.append(
        try job(
          "send  logs \(count)", max(1, Self.requestCount / min(count, 10_000)),
          preparation: sends, request: requests))
    }
    try measure(jobs)
  }

  /// Returns the job of serving a request `roundCount` times, on a prepared node and its naive twin.
  private func job(
    _ shape: String, _ roundCount: Int, preparation: String = "", request: String
  ) throws -> Job {
    let before = Self.initLine + Array(preparation.utf8)
    let text = Array(repeatElement(Array(request.utf8), count: roundCount).joined())
    let lineCount = text.count { $0 == 0x0A }
    var ours = ServedNode()
    _ = try ours.replies(to: before)
    var twin = NaiveTwinNode()
    _ = try twin.replies(to: before)
    let replies = try ours.replies(to: text)
    XCTAssertEqual(try twin.replies(to: text), replies)

    return Job(
      shape, itemCount: lineCount,
      [
        Contender("ours") { try ours.replyByteCount(for: text) },
        Contender("naive twin") { try twin.replyByteCount(for: text) },
      ])
  }

  private static func line(_ body: String) -> String {
    #"{"id":1,"src":"c1","dest":"n0","body":{\#(body),"# + "\"msg_id\":2}}\n"
  }

  private static func send(_ payload: String, to key: String) -> String {
    line(#""key":"\#(key)","msg":\#(payload),"type":"send""#)
  }
}
