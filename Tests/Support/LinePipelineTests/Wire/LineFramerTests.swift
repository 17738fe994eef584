import Foundation
import TestSupport
import Testing

@testable import MKLinePipeline
@testable import Maelstrom

/// Lines come out of the buffer as they went in, in whatever pieces they came.
@Suite struct LineFramerTests {
  /// A buffer that reads from a simulated host, and what came of it.
  private struct Feed: ~Copyable {
    private var buffer: LineFramer
    private let host = SimulatedHost(clock: SimulatedClock())
    /// The complete lines so far, with their line feeds.
    private(set) var lines: [UInt8] = []
    private(set) var outcomes: [LineFramer.Outcome] = []

    init(lineByteCountMax: Int, readByteCount: Int = LineFramer.defaultReadByteCount) {
      buffer = LineFramer(lineByteCountMax: lineByteCountMax, readByteCount: readByteCount)
    }

    /// Hands out bytes and reads them.
    mutating func feed(_ bytes: [UInt8]) {
      host.send(bytes)
      read()
    }

    /// Reads until there is nothing left.
    private mutating func read() {
      while host.hasInput {
        let outcome = buffer.readAndFrame(from: host, before: nil)
        lines += buffer.lines
        buffer.removeLines()
        outcomes.append(outcome)
        if outcome == .ended { return }
      }
    }

    mutating func end() {
      host.endInput()
      read()
    }
  }

  @Test func splitAtEveryPositionGivesTheSameLines() {
    let text = Array("first\n\nthird line\r\n{\"a\":1}\nlast".utf8)
    for position in 0...text.count {
      var feed = Feed(lineByteCountMax: 100)
      feed.feed(Array(text[..<position]))
      let end = text[..<position].lastIndex(of: LineFeed.byte) ?? -1
      #expect(feed.lines == Array(text.prefix(end + 1)))
      feed.feed(Array(text[position...]))
      feed.end()
      #expect(feed.lines == text + [LineFeed.byte])
      #expect(feed.outcomes.last == .ended)
    }
  }

  @Test(arguments: [
    ("", ""), ("\n", "\n"), ("a", "a\n"), ("a\n", "a\n"), ("a\nb", "a\nb\n"), ("\n\n", "\n\n"),
  ])
  func lastLineNeedsNoLineFeed(_ text: String, _ lines: String) {
    var feed = Feed(lineByteCountMax: 100)
    feed.feed(Array(text.utf8))
    feed.end()
    #expect(feed.lines == Array(lines.utf8))
  }

  /// Lines around the limit, in pieces of many sizes.
  @Test(arguments: [1, 7, 100, 1_000, 65_536])
  func onlyLinesOverTheLimitAreShortened(_ pieceByteCount: Int) {
    let limit = 500
    var text: [UInt8] = []
    var kept: [[UInt8]] = []
    for count in [0, 10, 499, 500, 501, 502, 503, 10, 999, 500, 7_000, 0, 500, 2_000, 3] {
      let line = [UInt8](repeating: UInt8(ascii: "a") + UInt8(count % 26), count: count)
      text += line + [LineFeed.byte]
      kept.append(Array(line.prefix(limit + 1)))
    }
    var feed = Feed(lineByteCountMax: limit)
    var rest = text[...]
    while !rest.isEmpty {
      feed.feed(Array(rest.prefix(pieceByteCount)))
      rest = rest.dropFirst(pieceByteCount)
    }
    feed.end()
    // A line over the limit that came in one piece is complete.
    let lines = feed.lines.split(separator: LineFeed.byte, omittingEmptySubsequences: false)
    #expect(lines.dropLast().map { Array($0.prefix(limit + 1)) } == kept)
    #expect(lines.allSatisfy { $0.count <= limit + pieceByteCount })
  }

  @Test func endWithinALineOverTheLimitGivesItsBeginningOnce() {
    var feed = Feed(lineByteCountMax: 64)
    feed.feed(Array("kept\n".utf8) + [UInt8](repeating: 0x78, count: 65))
    feed.feed([UInt8](repeating: 0x78, count: 1_000))
    feed.end()
    #expect(feed.lines == Array("kept\n\(String(repeating: "x", count: 65))\n".utf8))
  }

  @Test func aBufferThatHasGrownReadsNoMoreThanUsual() {
    var feed = Feed(lineByteCountMax: 1_000_000, readByteCount: 100)
    feed.feed([UInt8](repeating: 0x78, count: 50_000))
    let readCount = feed.outcomes.count
    feed.feed([UInt8](repeating: LineFeed.byte, count: 2_000))
    #expect(feed.outcomes.count - readCount == 10)
  }

  @Test(arguments: [1_000, LineFramer.defaultReadByteCount, 1 << 20])
  func longLineGrowsTheBufferAndLosesNoByte(readByteCount: Int) {
    var random = SeededGenerator()
    var feed = Feed(lineByteCountMax: 2_000_000, readByteCount: readByteCount)
    var text: [UInt8] = []
    // Its length is prime, so it does not repeat in step with the blocks.
    let piece = (0..<10_007).map { _ in UInt8.random(in: 0x20...0x7E, using: &random) }
    for count in [300_000, 3, 70_000, 0, 131_072, 131_071, 65_536, 1] {
      for start in stride(from: 0, to: count, by: piece.count) {
        text += piece.prefix(count - start)
      }
      text.append(LineFeed.byte)
    }
    var rest = text[...]
    while !rest.isEmpty {
      let count = Int.random(in: 1...65_536, using: &random)
      feed.feed(Array(rest.prefix(count)))
      rest = rest.dropFirst(count)
    }
    feed.end()
    #expect(Data(feed.lines) == Data(text))
  }

  /// Two buffers that read from one host, of which each goes on where the other has stopped.
  @Test(arguments: [1, 3, 64, 1_000, 65_536])
  func anotherBufferResumesTheUnfinishedLine(_ pieceByteCount: Int) {
    var random = SeededGenerator()
    var text: [UInt8] = []
    var kept: [UInt8] = []
    for _ in 0..<60 {
      let count = Int.random(in: 0...1_200, using: &random)
      let line = (0..<count).map { _ in UInt8.random(in: 0x20...0x7E, using: &random) }
      text += line + [LineFeed.byte]
      if count <= 1_000 { kept += line + [LineFeed.byte] }
    }
    let host = SimulatedHost(clock: SimulatedClock())
    var unfinished = UnfinishedLine()
    var lines: [UInt8] = []
    func read(_ buffer: inout LineFramer) -> LineFramer.Outcome {
      buffer.resume(&unfinished)
      let outcome = buffer.readAndFrame(from: host, before: nil)
      buffer.moveUnfinishedLine(into: &unfinished)
      lines += buffer.lines
      buffer.removeLines()
      return outcome
    }
    var first = LineFramer(lineByteCountMax: 1_000)
    var second = LineFramer(lineByteCountMax: 1_000)
    var rest = text[...]
    while !rest.isEmpty {
      let piece = Array(rest.prefix(pieceByteCount))
      host.send(piece)
      rest = rest.dropFirst(pieceByteCount)
      _ = read(&first)
      swap(&first, &second)
    }
    host.endInput()
    while host.hasInput, read(&first) != .ended {}
    #expect(read(&first) == .ended)
    // A line over the limit that came in one piece is the server's to drop.
    let shortLines = lines.split(separator: LineFeed.byte, omittingEmptySubsequences: false)
      .dropLast().filter { $0.count <= 1_000 }.flatMap { $0 + [LineFeed.byte] }
    #expect(shortLines == kept)
  }

  /// Also a reader of many bytes at once finds them after the last line, and at first always the same.
  @Test func bytesFollowWhatHasBeenRead() {
    var buffer = LineFramer(lineByteCountMax: 100)
    let host = SimulatedHost(clock: SimulatedClock())
    for text in ["a long line that comes first, and then short ones\n", "b\n", "c\nd", "\n"] {
      host.send(text.utf8)
      #expect(buffer.readAndFrame(from: host, before: nil) == .filled)
      let slack = buffer.text.array.suffix(LineFeed.slackByteCount)
      #expect(slack.count == LineFeed.slackByteCount && slack.prefix(8).allSatisfy { $0 == 0 })
      buffer.removeLines()
    }
  }

  @Test func linesThatWereNotServedAreNotOverwritten() async {
    await #expect(processExitsWith: .failure) {
      var buffer = LineFramer(lineByteCountMax: 100)
      let host = SimulatedHost(clock: SimulatedClock())
      host.send("a\n".utf8)
      _ = buffer.readAndFrame(from: host, before: nil)
      host.send("b\n".utf8)
      _ = buffer.readAndFrame(from: host, before: nil)
    }
  }
}

extension LineFramer {
  /// A copy of the complete lines.
  fileprivate var lines: [UInt8] {
    completeByteCount > 0 ? text.extracting(0..<completeByteCount).array : []
  }
}
