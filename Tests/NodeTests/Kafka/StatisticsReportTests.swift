import FastJSON
import Foundation
import TestSupport
import Testing

@testable import LogStore
@testable import MKNode

/// The line of statistics: its contents, and when it is printed.
@Suite(.waiting) struct StatisticsReportTests {
  @Test func theLineContainsEveryCounter() throws {
    var report = StatisticsReport()
    for (requestCount, byteCount) in [(3, 1_000), (17, 20), (5, 4)] {
      var batch = RequestBatch()
      for _ in 0..<requestCount {
        batch.requests.append(
          Request(
            source: JSONSlice(start: 0, end: 0), destination: JSONSlice(start: 0, end: 0),
            messageID: nil, operation: .refuse(.notInitialized)))
      }
      batch.byteCount = byteCount
      report.count(batch)
    }
    report.outputByteCount = 99
    let counts = RequestCounts(inits: 1, sends: 2, polls: 3, commits: 4, lists: 5, errors: 6)
    let line = report.line(
      counts,
      Statistics(logCount: 7, recordCount: 8, recordByteCount: 90, allocatedByteCount: 1_234),
      logByteCountMax: 5_000)
    let expected =
      "requests=21 init=1 send=2 poll=3 commit=4 list=5 error=6 bytes_in=1024 bytes_out=99 "
      + "logs=7 records=8 record_bytes=90 log_memory=1234 peak_memory="
    #expect(line.hasPrefix(expected))
    let rest = line.dropFirst(expected.count).split(separator: " ")
    #expect(try #require(Int(rest[0])) > 1 << 20)
    #expect(rest.dropFirst() == ["longest_batch=17", "log_memory_limit=5000"])
  }

  /// The test process is much larger than the node that it starts.
  @Test func thePeakMemoryIsNotThatOfTheParentProcess() throws {
    let node = try NodeProcess(["--stats", "1"])
    var reported = ""
    _ = eventually {
      reported += node.readErrors()
      return reported.contains("longest_batch")
    }
    let peak = try #require(reported.firstMatch(of: /peak_memory=(\d+)/).flatMap { Int($0.1) })
    #expect(try peak <= node.peakMemory() + (1 << 20))
  }

  @Test func statisticsArePrintedAtTheGivenInterval() throws {
    let start = Date.now
    let node = try NodeProcess(["--stats", "1"]).initialized()
    let send = Turn.send("12345", at: 0)
    try node.expect([send])
    var reported = ""
    _ = eventually {
      reported += node.readErrors()
      return reported.contains("requests=2")
    }
    let lines = reported.split(separator: "\n")
    let line = try #require(lines.first { $0.contains("requests=2") })
    #expect(line.hasPrefix("maelstrom-kafka: requests=2 init=1 send=1 poll=0 commit=0 list=0"))
    let inputByteCount = initLine().utf8.count + 1 + send.requestLine().utf8.count
    let outputByteCount = initReply.utf8.count + 1 + send.replyLine().utf8.count + 1
    #expect(
      line.contains(" bytes_in=\(inputByteCount) bytes_out=\(outputByteCount) logs=1 records=1 "))
    #expect(lines.count <= 3 + Int(Date.now.timeIntervalSince(start)))
  }
}
