import FastJSON
import Foundation
import XCTest

/// Emitting: the node's shortest reply, in three ways, and arrays of integers, doubles and strings.
///
/// JSONSerialization and JSONEncoder are told not to escape slashes; the order of their members and
/// their forms of doubles are their own. So the checksum of doubles only counts elements, and each array is
/// read back before it is timed.
///
/// FastJSON writes into a reused buffer, by design, and a run copies the constant parts of the reply as literals.
/// Foundation needs each reply as a dictionary or a struct, and allocates each result.
final class EmitterBenchmarks: FastJSONBenchmark {
  private struct Reply: Encodable {
    let src: String
    let dest: String
    let body: Body

    struct Body: Encodable {
      let type: String
      let in_reply_to: Int
      let offset: Int
    }
  }

  func testSendOK() throws {
    var emitter = JSONEmitter()
    let encoder = JSONEncoder()
    let count = Self.itemCount
    func number(_ index: Int) -> Int { 1_000_000 + index }
    let foundation: [Contender] = [
      Contender("JSONSerialization") {
        try (0..<count).reduce(0) { byteCount, index in
          let body: [String: Any] = [
            "type": "send_ok", "in_reply_to": number(index), "offset": index % 10,
          ]
          let reply: [String: Any] = ["src": "n0", "dest": "c12", "body": body]
          return try byteCount + JSONSerialization.data(withJSONObject: reply).count + 1
        }
      },
      Contender("JSONEncoder") {
        try (0..<count).reduce(0) { byteCount, index in
          let body = Reply.Body(type: "send_ok", in_reply_to: number(index), offset: index % 10)
          let reply = Reply(src: "n0", dest: "c12", body: body)
          return try byteCount + encoder.encode(reply).count + 1
        }
      },
    ]
    let byMethods = Contender("FastJSON") {
      emitter.removeAll()
      for index in 0..<count {
        emitter.beginObject()
        emitter.name("src")
        emitter.string("n0")
        emitter.name("dest")
        emitter.string("c12")
        emitter.name("body")
        emitter.beginObject()
        emitter.name("type")
        emitter.string("send_ok")
        emitter.name("in_reply_to")
        emitter.integer(number(index))
        emitter.name("offset")
        emitter.integer(index % 10)
        emitter.endObject()
        emitter.endObject()
        emitter.newline()
      }
      return emitter.count
    }
    let byRuns = Contender("FastJSON by runs") {
      emitter.removeAll()
      for index in 0..<count {
        emitter.run(atMost: 120) { run in
          run.literal(#"{"src":"n0","dest":"c12","body":{"type":"send_ok","in_reply_to":"#)
          run.digits(Int64(number(index)))
          run.literal(#","offset":"#)
          run.digits(Int64(index % 10))
          run.literal("}}\n")
        }
      }
      return emitter.count
    }
    let expected = (0..<count).map {
      #"{"src":"n0","dest":"c12","body":{"type":"send_ok","in_reply_to":\#(number($0)),"offset":\#($0 % 10)}}\#n"#
    }.joined()
    for contender in [byMethods, byRuns] {
      _ = try contender.run()
      XCTAssertTrue(
        emitter.bytes.withUnsafeBytes { $0.elementsEqual(expected.utf8) }, contender.name)
    }
    try measure(
      Job(
        "emit  send_ok", itemCount: count, byteCount: expected.utf8.count,
        [byMethods, byRuns] + foundation))
  }

  func testIntegers() throws {
    let values = try JSONDecoder().decode(
      [Int].self, from: Data(BenchmarkText.integers(Self.itemCount)))
    try compareArrays("integers", values, countsBytes: true) { $0.integer($1) }
  }

  func testDoubles() throws {
    let values = (0..<Self.itemCount).map { Double($0) * 1.1 + 0.001 }
    try compareArrays("doubles", values, countsBytes: false) { $0.double($1) }
  }

  func testStrings() throws {
    let text = BenchmarkText.kilobyteStrings(
      Self.itemCount / 20, of: ["plain ", "words", "é", "€ ", "\\n", "\\\"", "日本"])
    let values = try JSONDecoder().decode([String].self, from: Data(text))
    try compareArrays("strings of a kilobyte", values, countsBytes: true) { $0.string($1) }
  }

  private func compareArrays<Value: Codable & Equatable>(
    _ job: String, _ values: [Value], countsBytes: Bool,
    _ emit: @escaping (inout JSONEmitter, Value) -> Void
  ) throws {
    var emitter = JSONEmitter()
    let encoder = JSONEncoder()
    encoder.outputFormatting = .withoutEscapingSlashes
    let emitArray = {
      emitter.removeAll()
      emitter.beginArray()
      for value in values { emit(&emitter, value) }
      emitter.endArray()
      return emitter.count
    }
    let serialize = {
      try JSONSerialization.data(withJSONObject: values, options: .withoutEscapingSlashes)
    }
    let encode = { try encoder.encode(values) }
    let byteCount = emitArray()
    for text in [emitter.bytes.withUnsafeBytes { Data($0) }, try serialize(), try encode()] {
      XCTAssertTrue(try JSONDecoder().decode([Value].self, from: text) == values, job)
    }
    func checksum(_ byteCount: Int) -> Int { countsBytes ? byteCount : values.count }
    try measure(
      Job(
        "emit  \(job)", itemCount: values.count, byteCount: byteCount,
        [
          Contender("FastJSON") { checksum(emitArray()) },
          Contender("JSONSerialization") { checksum(try serialize().count) },
          Contender("JSONEncoder") { checksum(try encode().count) },
        ]))
  }
}
