import FastJSON
import TestSupport
import Testing

/// Values of a known shape end where a scanner says, and what is no valid value has no known shape.
@Suite struct KnownShapesTests {
  let memory = GuardedMemory()

  private func expectAgreement(on text: [UInt8], knowing known: [UInt8]) {
    let disagreement = memory.withTextAtEnd(text) {
      ShapeAgreement.disagreement(on: $0, knowing: known.span.bytes)
    }
    if let disagreement {
      Issue.record(
        "\(disagreement)\n\(String(decoding: known, as: UTF8.self))\n\(String(decoding: text, as: UTF8.self))"
      )
    }
  }

  /// The text with other strings and numbers instead of those that it has.
  private func withOtherScalars(_ text: [UInt8], _ random: inout RandomText) throws -> [UInt8] {
    var scalars: [(range: Range<Int>, isString: Bool)] = []
    func collect(_ value: NaiveJSON) {
      switch value.content {
      case .object(let members): members.forEach { collect($0.value) }
      case .array(let elements): elements.forEach(collect)
      case .string: scalars.append((value.range, true))
      case .number: scalars.append((value.range, false))
      case .boolean, .null: break
      }
    }
    collect(try NaiveJSON.read(text))
    var changed = text
    for (range, isString) in scalars.reversed() {
      changed.replaceSubrange(range, with: isString ? random.stringText() : random.numberText())
    }
    return changed
  }

  @Test func aValueWithOtherStringsAndNumbersIsKnown() throws {
    var random = RandomText()
    var knownCount = 0
    for _ in 0..<Effort.rounds(400) {
      let text = random.document(depthMax: 4).trimmed
      var shapes = KnownShapes()
      shapes.learn(JSONSlice(start: 0, end: text.count), of: text.span.bytes)
      let other = try withOtherScalars(text, &random)
      let end = memory.withTextAtEnd(other) { shapes.endOfValue(in: $0, from: 0) }
      // Each string, number and 32 bytes between them take a piece, of which 64 are kept.
      guard end != nil || text.count > 500 else {
        Issue.record(
          "\(String(decoding: text, as: UTF8.self))\n\(String(decoding: other, as: UTF8.self))")
        continue
      }
      if let end {
        #expect(end == other.count)
        knownCount += 1
      }
    }
    #expect(knownCount > 200)
  }

  @Test func harmedValuesAreNotTakenForKnownOnes() {
    var random = RandomText()
    for _ in 0..<Effort.rounds(400) {
      let text = random.document(depthMax: 4).trimmed
      expectAgreement(on: text, knowing: text)
      for _ in 0..<4 { expectAgreement(on: random.mutated(text), knowing: text) }
    }
  }

  static let value =
    #"{"id":51,"tags":["a","é\n"],"by":{"name":"Zoe","n":-3.5e2,"of":[]},"ok":true}"#

  @Test func anyByteAnywhereIsCheckedAsByAScanner() {
    let text = Array(Self.value.utf8)
    for place in text.indices {
      for byte in UInt8.min...UInt8.max where Effort.isExhaustive || byte % 3 == place % 3 {
        var changed = text
        changed[place] = byte
        expectAgreement(on: changed, knowing: text)
      }
      expectAgreement(on: Array(text[..<place]), knowing: text)
    }
  }

  @Test func aValueIsFoundInTheMidstOfAText() {
    let value = Array(Self.value.utf8)
    var shapes = KnownShapes(depth: 2)
    shapes.learn(JSONSlice(start: 0, end: value.count), of: value.span.bytes)
    for before in 0...3 {
      for after in ["", ",", "}}\n{\"id\":52}", String(repeating: " ", count: 40)] {
        let text = [UInt8](repeating: 0x20, count: before) + value + after.utf8
        let end = memory.withTextAtEnd(text) { shapes.endOfValue(in: $0, from: before) }
        #expect(end == before + value.count)
      }
    }
  }

  @Test func whatIsNoValueIsNotLearnt() {
    for text in ["[1", "[1]]", " [1]", "[01]", "{\"a\"}", "\"a", "", "\"\\q\""] {
      let bytes = Array(text.utf8)
      var shapes = KnownShapes()
      shapes.learn(JSONSlice(start: 0, end: bytes.count), of: bytes.span.bytes)
      #expect(shapes.endOfValue(in: bytes.span.bytes, from: 0) == nil, "\(text)")
    }
  }

  /// What was learnt was not too deep, so nothing of its shape is.
  @Test func aKnownValueIsNoDeeperThanTheOneThatWasLearnt() {
    let depth = JSONScanner.maximumDepth - 1
    var shapes = KnownShapes(depth: depth)
    shapes.learn(JSONSlice(start: 0, end: 3), of: Array("[1]".utf8).span.bytes)
    #expect(shapes.endOfValue(in: Array("[27]".utf8).span.bytes, from: 0) == 4)
    #expect(shapes.endOfValue(in: Array("[[1]]".utf8).span.bytes, from: 0) == nil)
  }

  /// More shapes than there is room for, which come in turns: whatever is forgotten, nothing is mistaken.
  @Test func manyShapesInTurnsAreReadRight() {
    var generator = SeededGenerator()
    var shapes = KnownShapes()
    var knownCount = 0
    for round in 0..<Effort.rounds(3_000) {
      // The first thousand values have one of six shapes, so that they are known.
      let kind = Int.random(in: 0..<(round < 1_000 ? 6 : 60), using: &generator)
      let name = String(repeating: "n", count: kind % 7)
      let text = Array(
        #"{"\#(name)":[\#(round),"\#(round)",{"k\#(kind)":\#(kind % 3 == 0)}]}"#.utf8)
      let bytes = text.span.bytes
      if let end = shapes.endOfValue(in: bytes, from: 0) {
        #expect(end == text.count)
        knownCount += 1
      } else {
        shapes.learn(JSONSlice(start: 0, end: text.count), of: bytes)
      }
    }
    #expect(knownCount > 900)
  }
}

extension [UInt8] {
  /// The text without whitespace around it.
  fileprivate var trimmed: [UInt8] {
    let isWhitespace: (UInt8) -> Bool = { [0x20, 0x09, 0x0A, 0x0D].contains($0) }
    return Array(drop(while: isWhitespace).reversed().drop(while: isWhitespace).reversed())
  }
}
