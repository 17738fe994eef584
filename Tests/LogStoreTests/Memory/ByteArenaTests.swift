import MKPlatform
import TestSupport
import Testing

@testable import LogStore

/// Appended strings stay at their locations.
@Suite struct ByteArenaTests {
  /// Sizes up to the largest that shares a chunk, and sizes that need a chunk of their own.
  static let sizes = [0, 1, 9, 70, 16_383, 16_384, 16_385, 65_527, 65_528, 65_529, 200_000]

  static func expectAllReadBack(_ sizes: [Int]) {
    var arena = ByteArena()
    var locations: [(location: UInt64, bytes: [UInt8])] = []
    for (number, size) in sizes.enumerated() {
      let bytes = Array(repeating: UInt8(truncatingIfNeeded: number), count: size)
      locations.append((arena.append(bytes.span.bytes), bytes))
    }
    for (location, bytes) in locations {
      let isFound = arena.bytes(at: location, byteCount: bytes.count).isEqual(to: bytes.bytes)
      #expect(isFound, "\(bytes.count) bytes, in the order \(sizes)")
    }
  }

  @Test func stringsOfAllSizesAreReadBack() {
    Self.expectAllReadBack(Array(0...70) + Self.sizes + Array(0...70) + Self.sizes)
  }

  /// The order determines which chunk comes first, and whether it is shared.
  @Test func stringsAreReadBackForEveryOrderOfSizes() {
    let sizes = [0, 9, 16_384, 16_385, 65_528, 65_529]
    for first in sizes {
      for second in sizes {
        for third in sizes { Self.expectAllReadBack([first, second, third]) }
      }
    }
  }

  @Test func stringsOfRandomSizesAreReadBack() {
    var random = SeededGenerator()
    for _ in 0..<50 {
      Self.expectAllReadBack((0..<60).map { _ in random.pick(Self.sizes) })
    }
  }

  @Test func everyByteAllocatedIsCounted() {
    var arena = ByteArena()
    #expect(arena.footprint == 0)
    for size in Self.sizes.reversed() + Self.sizes {
      _ = arena.append(Array(repeating: UInt8(0x61), count: size).span.bytes)
      var footprint = arena.chunks.byteCount
      for chunk in 0..<arena.chunks.count { footprint += arena.chunks[chunk].footprint }
      #expect(arena.footprint == footprint)
    }
  }

  @Test func smallStringsShareChunks() {
    var arena = ByteArena()
    let key: [UInt8] = Array("a-key-of-16-byte".utf8)
    for _ in 0..<50_000 { _ = arena.append(key.span.bytes) }
    #expect(arena.chunks.count == 13)
    #expect(arena.footprint < 50_000 * 18)
  }
}
