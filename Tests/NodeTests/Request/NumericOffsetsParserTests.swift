import FastJSON
import TestSupport
import Testing

@testable import MKNode

/// The parser accepts exactly the objects that its naive twin accepts, with the same entries.
@Suite struct NumericOffsetsParserTests {
  private struct Parsed: Equatable {
    var keys: [[UInt8]] = []
    var words: [UInt64] = []
    var offsets: [Int64] = []
    var end = 0
  }

  /// Parses byte by byte, starting after the opening brace.
  private func naive(_ text: [UInt8]) -> Parsed? {
    var rest = text.dropFirst()
    func take(_ literal: String) -> Bool {
      guard rest.starts(with: literal.utf8) else { return false }
      rest.removeFirst(literal.utf8.count)
      return true
    }
    func digits() -> [UInt8] {
      let digits = Array(rest.prefix { (0x30...0x39).contains($0) })
      rest.removeFirst(digits.count)
      return digits
    }
    var parsed = Parsed()
    repeat {
      guard take("\""), case let key = digits(), take("\":"), case let value = digits(),
        value.count <= 8, key.count + value.count <= 12,
        let offset = Int64(value.text), "\(offset)" == value.text
      else { return nil }
      parsed.keys.append(key)
      parsed.words.append(key.prefix(8).reversed().reduce(0) { $0 << 8 | UInt64($1) })
      parsed.offsets.append(offset)
    } while take(",")
    guard take("}") else { return nil }
    parsed.end = rest.startIndex
    return parsed
  }

  private func fast(_ bytes: [UInt8]) -> Parsed? {
    var batch = RequestBatch()
    let text = bytes.span.bytes
    guard let end = NumericOffsetsParser.parse(text, from: 1, into: &batch) else { return nil }
    var parsed = Parsed(end: end)
    for index in 0..<batch.entries.count {
      let entry = batch.entries[index]
      parsed.keys.append(text.extracting(entry.key.slice).array)
      parsed.words.append(entry.key.word)
      parsed.offsets.append(entry.offset)
    }
    return parsed
  }

  /// Returns whether the object is accepted.
  ///
  /// Digits follow it, which a careless parser would include.
  @discardableResult
  private func expectAgreement(_ object: [UInt8]) -> Bool {
    let text = object + slack
    let parsed = fast(text)
    if parsed != naive(text) { Issue.record("\(object.text)") }
    return parsed != nil
  }

  @Test func keysAndValuesOfEveryLengthAgree() {
    var acceptedCount = 0
    for keyCount in 0...18 {
      for valueCount in 0...18 {
        for value in ["987654321098765432", "100000000000000000", "099999999999999999"] {
          let member = #""\#("012345678901234567".prefix(keyCount))":\#(value.prefix(valueCount))"#
          for object in ["{\(member)}", #"{"1":0,\#(member),\#(member),"22":3}"#] {
            if expectAgreement(Array(object.utf8)) { acceptedCount += 1 }
          }
        }
      }
    }
    // 68 pairs of lengths without a leading zero, and the value 0 with 12 lengths of the key.
    #expect(acceptedCount == 2 * (2 * 68 + 12))
  }

  @Test func everyByteAtEveryPositionAgrees() {
    let object = Array(#"{"2615":16,"7":0,"123456789":105,"":12345}"#.utf8)
    for position in 1..<object.count {
      expectAgreement(Array(object[..<position]))
      for byte in UInt8.min...UInt8.max {
        var changed = object
        changed[position] = byte
        expectAgreement(changed)
      }
    }
  }

  @Test func randomObjectsAgree() {
    var random = SeededGenerator()
    var acceptedCount = 0
    for _ in 0..<Effort.fullRounds(1_000) {
      let members = (0..<Int.random(in: 1...30, using: &random)).map { _ in
        let key = Int.random(in: 0..<random.pick([10, 1_000, 100_000]), using: &random)
        let offset = Int.random(in: 0..<random.pick([1, 20, 10_000, 10_000_000]), using: &random)
        return #""\#(key)":\#(offset)"#
      }
      var object = Array("{\(members.joined(separator: ","))}".utf8)
      if random.oneIn(2) { Corruption.atRandom(&object, &random) }
      if expectAgreement(object) { acceptedCount += 1 }
    }
    #expect(acceptedCount > Effort.fullRounds(400))
  }

  /// The parser reads 32 bytes from each key on, so it leaves members near the end to the other parsers.
  @Test func anObjectNearTheEndOfTheTextIsRefused() {
    let object = Array(#"{"1":2,"3":4}"#.utf8)
    let lastKey = 8
    for count in 0...40 {
      let text = object + slack.prefix(count)
      #expect((fast(text) != nil) == (text.count >= lastKey + 32))
    }
  }
}
