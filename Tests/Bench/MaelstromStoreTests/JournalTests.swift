import Foundation
import MKPlatform
import TestSupport
import Testing

@testable import MKMaelstromStore

@Suite struct JournalTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func open(_ bytes: [UInt8], _ names: NameTable) throws -> JournalFile {
    try Data(bytes).write(to: URL(fileURLWithPath: folder.path + "/journal"))
    return try JournalFile(folder.path + "/journal", names)
  }

  /// Events with random bodies, in Maelstrom's format, and each message as JSON.
  private func journal(
    _ count: Int, _ random: inout SeededGenerator
  ) -> (bytes: [UInt8], lines: [String]) {
    var writer = FressianWriter()
    var lines: [String] = []
    for id in 0..<count {
      let value = TestValue.random(depth: 3, using: &random)
      let body: TestValue.Members = [("type", .string("txn")), ("value", value)]
      writer.event(
        id, at: Int64(id) << Int64.random(in: 0...55, using: &random), isSend: true, message: id,
        from: "c\(id % 40)", to: "n1", body)
      lines.append(
        #"{"id":\#(id),"src":"c\#(id % 40)","dest":"n1","body":\#(TestValue.object(body).json)}"#)
    }
    return (writer.bytes, lines)
  }

  @Test(arguments: [
    (["n5", "n1"], [5, 1]), (["node1", "node2"], [0, 1]), (["a", "n0"], [0, 1]),
  ])
  func nodesGetDistinctNumbersWhateverTheirNames(names: [String], numbers: [Int]) {
    #expect(NetJournal.numbers(ofNodes: names).map { Int($0) } == numbers)
  }

  @Test func eventsAreReadAgainByPosition() throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(20) {
      let (bytes, lines) = journal(100, &random)
      let names = NameTable()
      let file = try open(bytes, names)
      var offsets: [Int] = []
      file.forEachEvent { event, offset in
        #expect(names.text(of: event.type ?? 0) == "txn")
        offsets.append(offset)
      }
      #expect(!file.isTorn && file.errorOffset == nil)
      #expect(offsets.count == lines.count)
      for (offset, line) in zip(offsets, lines).shuffled(using: &random) {
        #expect(file.line(at: offset).map { String(decoding: $0, as: UTF8.self) } == line)
      }
    }
  }

  /// The file is read in blocks of 256 KiB.
  @Test func eventsMayCrossAndExceedBlocks() throws {
    let lengths = [200_000, 100_000, 5, 300_000, 0]
    var writer = FressianWriter()
    for (id, length) in lengths.enumerated() {
      let body: TestValue.Members = [("key\(id)", .string(String(repeating: "x", count: length)))]
      writer.event(id, at: 0, isSend: true, message: id, from: "c\(id)", to: "n0", body)
    }
    let file = try open(writer.bytes, NameTable())
    var offsets: [Int] = []
    file.forEachEvent { offsets.append($1) }
    let envelope = #"{"id":0,"src":"c0","dest":"n0","body":{"key0":""}}"#
    #expect(offsets.map { file.line(at: $0)?.count } == lengths.map { $0 + envelope.count })
    #expect(!file.isTorn && file.errorOffset == nil)
  }

  @Test func namespacesAndNonStringTypesAreRead() throws {
    let types: [TestValue] = [
      .integer(5000), .list([.string("x")]), .string("5000"), .integer(5000),
    ]
    var writer = FressianWriter()
    for (id, type) in types.enumerated() {
      let body: TestValue.Members = [("a/b", .integer(1)), ("type", type)]
      writer.event(id, at: 0, isSend: true, message: id, from: "n0", to: "n1", body)
    }
    let file = try open(writer.bytes, NameTable())
    var offsets: [Int] = []
    file.forEachEvent { offsets.append($1) }
    #expect(file.errorOffset == nil && offsets.count == types.count)
    for (offset, type) in zip(offsets, types) {
      let line = String(decoding: file.line(at: offset) ?? [], as: UTF8.self)
      #expect(line.hasSuffix(#"{"a/b":1,"type":\#(type.json)}}"#))
    }
  }

  @Test func aTornFileIsReadUpToItsLastCompleteEvent() throws {
    var random = SeededGenerator()
    let (bytes, _) = journal(5, &random)
    var counts: [Int] = []
    let step = Effort.isExhaustive ? 1 : bytes.count / 100 + 1
    for end in Array(stride(from: 0, to: bytes.count, by: step)) + [bytes.count] {
      let names = NameTable()
      let file = try open(Array(bytes[..<end]), names)
      var count = 0
      file.forEachEvent { _, _ in count += 1 }
      #expect(file.errorOffset == nil)
      counts.append(count)
    }
    #expect(counts == counts.sorted() && counts.last == 5)
  }

  @Test func corruptBytesAreRefusedOrGiveValidJSON() {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(1000) {
      var (bytes, _) = journal(3, &random)
      for _ in 0..<Int.random(in: 1...3, using: &random) {
        bytes[Int.random(in: 0..<bytes.count, using: &random)] = UInt8.random(
          in: 0...255, using: &random)
      }
      let disagreement = StoreAgreement.disagreement(onFressian: bytes.span.bytes)
      #expect(disagreement == nil)
    }
  }
}
