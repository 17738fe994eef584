import TestSupport
import Testing

@testable import FastJSON

/// Compares each operation on a block of 64 bytes with the same operation on single bytes.
@Suite struct ByteBlockTests {
  private func mask(_ bytes: some Sequence<UInt8>, _ isSet: (UInt8) -> Bool) -> UInt64 {
    bytes.enumerated().reduce(0) { $0 | (isSet($1.element) ? 1 << UInt64($1.offset) : 0) }
  }

  private func expectAnswers(_ text: [UInt8], at position: Int, about byte: UInt8) throws {
    try #require(position >= 0 && position + 64 <= text.count)
    // SAFETY: the line above has checked that 64 bytes follow `position`.
    let block = unsafe ByteBlock(text.span.bytes, unchecked: position)
    let bytes = text[position..<position + 64]
    let other = byte &+ 7
    #expect(block.equal(to: byte).bits == mask(bytes) { $0 == byte })
    let either = block.equal(to: byte) | block.equal(to: other)
    #expect(either.bits == mask(bytes) { $0 == byte || $0 == other })
    #expect(either.isAnySet == bytes.contains { $0 == byte || $0 == other })
    let one = block.below(byte) ^ block.equal(to: other)
    #expect(one.bits == mask(bytes) { ($0 < byte) != ($0 == other) })
    #expect(block.notASCII.bits == mask(bytes) { $0 >= 0x80 })
    if byte >= 0x80 {
      #expect(block.atLeast(byte).bits == mask(bytes) { $0 >= byte })
    }
    let none = BlockMask.none
    #expect(none.bits == 0 && !none.isAnySet)
    #expect(none.isAnySet(or: block.v3) == bytes.suffix(16).contains { $0 >= 0x80 })
  }

  @Test func everyValueIsComparedWithEveryOther() throws {
    for first in stride(from: 0, to: 256, by: 64) {
      let text = (first..<first + 64).map { UInt8($0) }
      for byte in UInt8.min...UInt8.max { try expectAnswers(text, at: 0, about: byte) }
    }
  }

  @Test func everyLaneHasItsOwnBit() throws {
    for byte: UInt8 in Effort.isExhaustive ? Array(0...255) : [0, 0x22, 0x7F, 0x80, 0xFF] {
      for index in 0..<64 {
        var text = [UInt8](repeating: 0x61, count: 100)
        text[20 + index] = byte
        try expectAnswers(text, at: 20, about: byte)
      }
    }
  }

  @Test func randomBytesAreCompared() throws {
    var generator = SeededGenerator()
    for _ in 0..<2_000 {
      let text = (0..<100).map { _ in UInt8.random(in: 0...255, using: &generator) }
      let position = Int.random(in: 0...36, using: &generator)
      try expectAnswers(
        text, at: position, about: UInt8.random(in: 0...255, using: &generator))
    }
  }

  /// Compares the searches for set lanes with a search in an array.
  @Test func laneSearchesAgreeWithAnArray() {
    var generator = SeededGenerator()
    for _ in 0..<2_000 {
      let share = Int.random(in: 0...16, using: &generator)
      let flagged = (0..<16).map { _ in Int.random(in: 0..<16, using: &generator) < share }
      var vector = SIMD16<UInt8>(repeating: 0)
      for index in 0..<16 where flagged[index] { vector[index] = 0xFF }
      #expect(vector.firstSetLane == flagged.firstIndex(of: true))
      #expect(vector.leadingSetLaneCount == flagged.firstIndex(of: false) ?? 16)
      for count in 0...16 {
        #expect(
          vector.firstSetLane(after: count)
            == flagged.dropFirst(count).firstIndex(of: true).map { $0 - count })
      }
    }
  }

  @Test func vectorOperationsAgreeWithScalarOnes() {
    var generator = SeededGenerator()
    for _ in 0..<Effort.rounds(300) {
      let a = SIMD16<UInt8>.random(in: 0...255, using: &generator)
      let b = SIMD16<UInt8>.random(in: 0...255, using: &generator)
      for index in 0..<16 {
        let (x, y) = (a[index], b[index])
        let vectors = [a | b, a & b, a ^ b, ~a, a.adding(y), a.reduced(by: y), a.below(signed: b)]
        let mark: UInt8 = Int8(bitPattern: x) < Int8(bitPattern: y) ? 0xFF : 0
        let bytes: [UInt8] = [x | y, x & y, x ^ y, ~x, x &+ y, x - min(x, y), mark]
        #expect(vectors.map { $0[index] } == bytes)
        #expect((a.movemask >> index).isMultiple(of: 2) == (x < 0x80))
      }
    }
  }

  @Test func aBlockIsAvailableOnlyIf64BytesFollow() {
    for count in 0...140 {
      let text = [UInt8](repeating: 0x61, count: count)
      let bounds = WordBounds(byteCount: count)
      for position in -70...count + 70 {
        let isGiven = text.span.bytes.hasBlock(at: position, within: bounds)
        #expect(isGiven == (position >= 0 && count - position >= 64), "\(position) of \(count)")
      }
    }
  }
}
