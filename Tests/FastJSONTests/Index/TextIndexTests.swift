import TestSupport
import Testing

@testable import FastJSON

/// The index holds the same values as the naive twin's tree, and rejects the same documents.
@Suite struct TextIndexTests {
  @Test func everyEntryAgreesWithTheNaiveTwin() {
    var random = RandomText()
    for _ in 0..<Effort.rounds(150) {
      let text = random.document()
      for bytes in [text, Array(text.dropLast()), text + [UInt8(ascii: ",")]] {
        let expected = Result { () throws(JSONError) in Self.lines(of: try NaiveJSON.read(bytes)) }
        #expect(Result { () throws(JSONError) in try Self.lines(indexing: bytes) } == expected)
      }
    }
  }

  @Test func theGivenDepthLimitApplies() throws {
    #expect(try Self.lines(indexing: Array("[[[]]]".utf8), depthMax: 3).count == 3)
    #expect(throws: JSONError(.tooDeep, at: 2)) {
      try Self.lines(indexing: Array("[[[]]]".utf8), depthMax: 2)
    }
  }

  @Test func aBufferKeepsItsElementsWhenItGrowsAndReleasesThoseItDrops() {
    final class Element {}
    var element = Element()
    do {
      var buffer = UniqueBuffer<(Int, Element)>()
      for number in 0..<100 { buffer.append((number, element)) }
      buffer.truncate(to: 70)
      buffer.truncate(to: 80)
      buffer.append(repeating: (-1, element), count: 300)
      let numbers = (0..<buffer.count).map { buffer[$0].0 }
      #expect(numbers == Array(0..<70) + Array(repeating: -1, count: 300))
    }
    #expect(isKnownUniquelyReferenced(&element))
  }

  /// Returns a line for each value, with its kind, its range, its number of children and its number
  /// of entries.
  private static func lines(of twin: NaiveJSON) -> [String] {
    var (kind, children, nameCount): (JSONKind, [NaiveJSON], Int) = (.null, [], 0)
    switch twin.content {
    case .object(let members):
      (kind, children, nameCount) = (.object, members.map(\.value), members.count)
    case .array(let elements): (kind, children) = (.array, elements)
    case .string: kind = .string
    case .number: kind = .number
    case .boolean(let value): return ["\(value) \(twin.range)"]
    case .null: break
    }
    let inner = children.flatMap { (nameCount > 0 ? ["name"] : []) + lines(of: $0) }
    return ["\(kind) \(twin.range) \(children.count) \(inner.count + 1)"] + inner
  }

  private static func lines(indexing text: [UInt8], depthMax: Int = 1024) throws(JSONError)
    -> [String]
  {
    let entries = try TextIndex.entries(of: text.span.bytes, depthMax: depthMax)
    return (0..<entries.count).map { index in
      let entry = entries[index]
      let range = entry.slice.start..<entry.slice.end
      if entry.next == 0 { return "name" }
      if entry.kind == .boolean { return "\(entry.isFlagged) \(range)" }
      if entry.kind == .string {
        let hasEscapes = text[range].contains(UInt8(ascii: "\\"))
        let isPlain = !hasEscapes && text[range].allSatisfy { $0 < 0x80 }
        if entry.isFlagged != hasEscapes || entry.isPlainASCII && !isPlain { return "wrong flags" }
      }
      let count = entry.kind == .string ? 0 : entry.count
      return "\(entry.kind) \(range) \(count) \(Int(entry.next) - index)"
    }
  }
}
