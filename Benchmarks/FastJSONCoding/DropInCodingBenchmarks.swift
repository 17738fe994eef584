import FastJSONFoundation
import Foundation
import XCTest

/// The drop-in coders beside Foundation's, both with `Data` and with the same options.
///
/// The checksums are counts and lengths, so the values themselves are compared before anything is timed.
///
///     scripts/bench DropIn
final class DropInCodingBenchmarks: FastJSONBenchmark {
  private struct Order: Codable, Equatable {
    let id: UUID
    let placed: Date
    let page: URL
    let token: Data
    let total: Decimal
    let tags: [String]
  }

  /// Two members of a status.
  private struct Headline: Codable, Equatable {
    let id: Int
    let lang: String
  }

  private struct Request: Codable, Equatable {
    let src: String
    let dest: String
    let body: Body

    struct Body: Codable, Equatable {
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
    let work = GrowthCase.decode(UntypedValue.self, from: Self.statuses[0])
    try measure(job("decode  statuses, untyped", itemCount: 1, work))
  }

  /// Each case at two sizes; the time for an item must not grow with the size.
  func testGrowth() throws {
    var jobs: [Job] = []
    for growth in GrowthCase.all {
      for size in Self.isFull ? [growth.size, 10 * growth.size] : [growth.size / 100] {
        jobs.append(try job(growth.name, itemCount: size, growth.job(size)))
      }
    }
    try measure(jobs)
  }

  private func job(_ name: String, itemCount: Int, _ work: @escaping GrowthCase.Job) throws -> Job {
    let ours = { try work(FastFoundationDecoder(), FastFoundationEncoder()) }
    let theirs = { try work(JSONDecoder(), JSONEncoder()) }
    let output = try ours()
    XCTAssertTrue(try output.value() == theirs().value(), name)
    return Job(
      name, itemCount: itemCount, byteCount: output.byteCount,
      [
        Contender("drop-in") { try ours().byteCount },
        Contender("Foundation") { try theirs().byteCount },
      ])
  }

  /// Encodes the values of the texts, and decodes the texts.
  private func compare<Value: Codable & Equatable>(
    _ name: String, _ type: Value.Type, _ texts: [Data],
    configure: (JSONDecoder, JSONEncoder) -> Void = { _, _ in }
  ) throws {
    let (decoder, encoder) = (FastFoundationDecoder(), FastFoundationEncoder())
    let (theirDecoder, theirEncoder) = (JSONDecoder(), JSONEncoder())
    configure(decoder, encoder)
    configure(theirDecoder, theirEncoder)
    func decode(_ texts: [Data], by decoder: JSONDecoder) throws -> [Value] {
      try texts.map { try decoder.decode(type, from: $0) }
    }
    let values = try decode(texts, by: decoder)
    let encoded = try values.map { try encoder.encode($0) }
    let byteCount = encoded.reduce(0) { $0 + $1.count }
    XCTAssertTrue(try decode(texts, by: theirDecoder) == values, "decode  \(name)")
    XCTAssertTrue(try decode(encoded, by: theirDecoder) == values, "encode  \(name)")

    func decoding(_ name: String, _ decoder: JSONDecoder) -> Contender {
      Contender(name) { try decode(texts, by: decoder).count }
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
