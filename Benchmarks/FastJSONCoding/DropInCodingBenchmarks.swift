import FastJSONFoundation
import Foundation
import XCTest

/// The drop-in coders beside Foundation's, both with `Data` and with the same options.
///
///     scripts/bench DropIn
final class DropInCodingBenchmarks: FastJSONBenchmark {
  private struct Order: Codable {
    let id: UUID
    let placed: Date
    let page: URL
    let token: Data
    let total: Decimal
    let tags: [String]
  }

  /// Two members of a status.
  private struct Headline: Codable {
    let id: Int
    let lang: String
  }

  private struct Request: Codable {
    let src: String
    let dest: String
    let body: Body

    struct Body: Codable {
      let type: String
      let msgId: Int
    }
  }

  private static let requests = BenchmarkText.maelstromLines(itemCount).map { Data($0) }
  private static let statuses = [Data(BenchmarkText.statuses(byteCount: documentByteCount))]

  func testRequests() throws { try compare("requests", KafkaRequest.self, Self.requests) }

  func testRequestsInSnakeCase() throws {
    try compare("requests, snake case", Request.self, Self.requests) { decoder, encoder in
      decoder.keyDecodingStrategy = .convertFromSnakeCase
      encoder.keyEncodingStrategy = .convertToSnakeCase
    }
  }

  func testStatuses() throws { try compare("statuses", [Status].self, Self.statuses) }

  func testTwoMembersOfEachStatus() throws {
    try compare("statuses, two members", [Headline].self, Self.statuses)
  }

  func testStatusesSortedAndIndented() throws {
    try compare("statuses, sorted and indented", [Status].self, Self.statuses) { _, encoder in
      encoder.outputFormatting = [.sortedKeys, .prettyPrinted]
    }
  }

  func testFoundationTypes() throws {
    let orders = (1_000..<2_000).map { number in
      """
      {"id":"E621E1F8-C36C-495A-93FC-0C247A3E\(number)","placed":"2026-03-\(10 + number % 19)T12:34:56Z",\
      "page":"https://example.org/orders/\(number)","token":"AAECAwQFBgcICQoLDA0ODw==",\
      "total":\(number).25,"tags":["new","gift"]}
      """
    }
    let text = Data("[\(orders.joined(separator: ","))]".utf8)
    try compare("Foundation's types", [Order].self, [text]) { decoder, encoder in
      decoder.dateDecodingStrategy = .iso8601
      encoder.dateEncodingStrategy = .iso8601
    }
  }

  func testANewCoderForEachCall() throws {
    struct Reply: Codable { var ok = true }
    let text = try JSONEncoder().encode(Reply())
    func job(_ name: String, _ work: @escaping (_ isOurs: Bool) throws -> Int) -> Job {
      let contenders = [("drop-in", true), ("Foundation", false)].map { name, isOurs in
        Contender(name) { try (0..<Self.itemCount).reduce(0) { sum, _ in try sum + work(isOurs) } }
      }
      return Job(name, itemCount: Self.itemCount, contenders)
    }
    try measure([
      job("decode  one member, new coder") {
        try ($0 ? FastFoundationDecoder() : JSONDecoder()).decode(Reply.self, from: text).ok ? 1 : 0
      },
      job("encode  one member, new coder") {
        try ($0 ? FastFoundationEncoder() : JSONEncoder()).encode(Reply()).count
      },
    ])
  }

  func testUntypedStatuses() throws {
    let text = Self.statuses[0]
    try measure(
      job("decode  statuses, untyped", itemCount: 1, byteCount: text.count) { decoder, _ in
        _ = try decoder.decode(UntypedValue.self, from: text)
        return text.count
      })
  }

  /// Each case at two sizes; the time for an item must not grow with the size.
  func testGrowth() throws {
    var jobs: [Job] = []
    for growth in GrowthCase.all {
      for size in Self.isFull ? [growth.size, 10 * growth.size] : [growth.size / 100] {
        let work = growth.job(size)
        let byteCount = try work(FastFoundationDecoder(), FastFoundationEncoder())
        jobs.append(job(growth.name, itemCount: size, byteCount: byteCount, work))
      }
    }
    try measure(jobs)
  }

  private func job(
    _ name: String, itemCount: Int, byteCount: Int, _ work: @escaping GrowthCase.Job
  ) -> Job {
    Job(
      name, itemCount: itemCount, byteCount: byteCount,
      [
        Contender("drop-in") { try work(FastFoundationDecoder(), FastFoundationEncoder()) },
        Contender("Foundation") { try work(JSONDecoder(), JSONEncoder()) },
      ])
  }

  /// Encodes the values of the texts, and decodes the texts.
  private func compare<Value: Codable>(
    _ name: String, _ type: Value.Type, _ texts: [Data],
    configure: (JSONDecoder, JSONEncoder) -> Void = { _, _ in }
  ) throws {
    let (decoder, encoder) = (FastFoundationDecoder(), FastFoundationEncoder())
    let (theirDecoder, theirEncoder) = (JSONDecoder(), JSONEncoder())
    configure(decoder, encoder)
    configure(theirDecoder, theirEncoder)
    let values = try texts.map { try decoder.decode(type, from: $0) }
    let byteCount = try values.reduce(0) { try $0 + encoder.encode($1).count }
    let theirValues = try texts.map { try theirDecoder.decode(type, from: $0) }
    XCTAssertEqual(try encoder.encode(values).count, try encoder.encode(theirValues).count)

    func decoding(_ name: String, _ decoder: JSONDecoder) -> Contender {
      Contender(name) { try texts.map { try decoder.decode(type, from: $0) }.count }
    }
    func encoding(_ name: String, _ encoder: JSONEncoder) -> Contender {
      Contender(name) { try values.reduce(0) { try $0 + encoder.encode($1).count } }
    }
    try measure([
      Job(
        "decode  \(name)", itemCount: texts.count, byteCount: texts.joined().count,
        [
          decoding("FastFoundationDecoder", decoder), decoding("JSONDecoder", theirDecoder),
        ]),
      Job(
        "encode  \(name)", itemCount: texts.count, byteCount: byteCount,
        [
          encoding("FastFoundationEncoder", encoder), encoding("JSONEncoder", theirEncoder),
        ]),
    ])
  }
}
