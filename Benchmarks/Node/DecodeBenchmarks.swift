import FastJSON
import Foundation
import XCTest

@testable import MKLinePipeline
@testable import MKNode

/// Reading requests alone: the fast path, the general parser, and Foundation, on a line of each kind and on the
/// lines of each kind of traffic, which differ from line to line.
///
/// Each side finds the lines in the text. The node's parsers check the members of a request and record their
/// positions, by design. JSONSerialization must build a dictionary, whose members are not examined here.
final class DecodeBenchmarks: NodeBenchmark {
  private static let lines = [
    (
      "send",
      #"{"id":12,"src":"c2","dest":"n0","body":{"key":"5","msg":17,"type":"send","msg_id":3}}"#
    ),
    (
      "send of an object",
      #"{"id":12,"src":"c2","dest":"n0","body":{"key":"5","msg":{"id":17,"tags":["a","b",{"c":"#
        + #"[1,2.5,null,true]}],"t":"é\n\"quoted\""},"type":"send","msg_id":3}}"#
    ),
    (
      "poll of four keys",
      #"{"id":13,"src":"c2","dest":"n0","body":{"offsets":{"17":120,"4":3,"9":44,"12":7},"#
        + #""type":"poll","msg_id":4}}"#
    ),
    (
      "commit of two keys",
      #"{"id":14,"src":"c2","dest":"n0","body":{"offsets":{"17":123,"4":5},"#
        + #""type":"commit_offsets","msg_id":5}}"#
    ),
    (
      "list of three keys",
      #"{"id":15,"src":"c2","dest":"n0","body":{"keys":["17","4","9"],"#
        + #""type":"list_committed_offsets","msg_id":6}}"#
    ),
  ]

  /// What follows the lines of a pipeline.
  private let slack = [UInt8](repeating: 0, count: LineFeed.slackByteCount)

  func testEachKindOfLine() throws {
    let count: Int = Self.isFull ? 20_000 : 20
    try measure(
      Self.lines.map { name, line in
        job(name, Array(repeatElement(Array("\(line)\n".utf8), count: count).joined()))
      })
  }

  func testSimpleMix() throws { try compare("simple-mix") }
  func testJepsen() throws { try compare("jepsen") }
  func testSend() throws { try compare("send") }
  func testFat() throws { try compare("fat") }
  func testDeep() throws { try compare("deep") }

  private func compare(_ profile: String) throws {
    let text: [UInt8] = try Self.traffic(profile, count: Self.isFull ? 20_000 : 50)
    // The first line is the init, which has no fast path.
    try measure(job(profile, Array(text.drop { $0 != LineFeed.byte }.dropFirst())))
  }

  /// Returns the job of decoding lines, whose checksum is the number of requests.
  ///
  /// The requests of the two parsers are compared before anything is timed.
  private func job(_ name: String, _ text: [UInt8]) -> Job {
    let padded: [UInt8] = text + slack
    let data = Data(text)
    let lineCount: Int = text.count { $0 == LineFeed.byte }
    func fast(_ inspect: (borrowing RequestBatch) -> Void) -> Int {
      var parser = CanonicalRequestParser()
      return Self.decode(text, inspect) { start, batch in
        parser.parse(padded.span.bytes, from: start, lineByteCountMax: .max, into: &batch)
      }
    }
    func general(_ inspect: (borrowing RequestBatch) -> Void) -> Int {
      Self.decode(text, inspect) { start, batch in
        guard let end = LineFeed.firstPosition(in: text.span.bytes, from: start) else { return nil }
        let line = text.span.bytes.extracting(0..<end)
        guard (try? GeneralRequestParser.parse(line, from: start, into: &batch)) != nil else {
          return nil
        }
        return end + 1
      }
    }
    XCTAssertTrue(Self.descriptions(fast) == Self.descriptions(general), name)
    let foundation: Contender = Contender("JSONSerialization") {
      var start: Int = 0
      var requestCount: Int = 0
      while let end: Int = LineFeed.firstPosition(in: text.span.bytes, from: start) {
        if try JSONSerialization.jsonObject(with: data[start..<end]) is [String: Any] {
          requestCount += 1
        }
        start = end + 1
      }
      return requestCount
    }
    return Job(
      "decode  \(name)", itemCount: lineCount, byteCount: text.count,
      [
        Contender("fast path") { fast { _ in } }, Contender("general") { general { _ in } },
        foundation,
      ])
  }

  /// Returns the requests that a parser finds, and their keys and offsets, as text.
  private static func descriptions(_ parse: ((borrowing RequestBatch) -> Void) -> Int) -> [String] {
    var texts: [String] = []
    _ = parse { batch in
      for index in 0..<batch.requests.count { texts.append("\(batch.requests[index])") }
      for index in 0..<batch.entries.count {
        texts.append("\(batch.entries[index].key) \(batch.entries[index].offset)")
      }
    }
    return texts
  }

  /// Decodes all lines in batches, which it passes to `inspect`, and leaves out those for which `decode` returns nil.
  ///
  /// - Returns: how many requests that were.
  private static func decode(
    _ text: [UInt8], _ inspect: (borrowing RequestBatch) -> Void,
    _ decode: (Int, inout RequestBatch) -> Int?
  ) -> Int {
    var batch = RequestBatch()
    var position = 0
    var requestCount = 0
    while position < text.count {
      batch.removeAll()
      while batch.requests.count < 256, position < text.count {
        position =
          decode(position, &batch)
          ?? LineFeed.firstPosition(in: text.span.bytes, from: position).map { $0 + 1 }
          ?? text.count
      }
      inspect(batch)
      requestCount += batch.requests.count
    }
    return requestCount
  }
}
