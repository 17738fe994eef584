import MKPlatform
import TestSupport
import Testing

@testable import LogStore

/// The methods that observe a limit never exceed it, and refuse only near it.
@Suite struct TableLimitTests {
  @Test(arguments: [(8, 4), (40, 4), (30_000, 4), (2, 300), (2, 40_000), (1, 3)])
  func aTableIsFilledUpToItsLimit(keyByteCountMax: Int, payloadByteCountMax: Int) {
    var random = SeededGenerator()
    var table = LogTable(seed: 1)
    table.byteCountMax = Int.random(in: 400_000...700_000, using: &random)
    var (refusalCount, peak) = (0, 0)
    while refusalCount < 100 {
      var key = [UInt8](repeating: 0, count: .random(in: 1...keyByteCountMax, using: &random))
      for index in key.indices.prefix(3) { key[index] = .random(in: 0..<32, using: &random) }
      let payload = [UInt8](
        repeating: 1, count: .random(in: 1...payloadByteCountMax, using: &random))
      let before = (table.logCount, table.chargedByteCount)
      let log =
        key.count <= 8
        ? table.logIndexWithinLimit(
          creatingWord: key.bytes.packedWord, byteCount: key.count, forPayload: payload.count)
        : table.logIndexWithinLimit(creatingLong: key.bytes, forPayload: payload.count)
      if log.flatMap({ table.appendWithinLimit(payload.bytes, to: $0) }) == nil {
        refusalCount += 1
        #expect((table.logCount, table.chargedByteCount) == before, "a refusal changes nothing")
      }
      peak = max(peak, table.chargedByteCount, table.statistics.allocatedByteCount)
    }
    #expect(peak <= table.byteCountMax && peak > table.byteCountMax - 170_000)
  }

  @Test(arguments: [1, 8, 9, 20_000], [1, 1_000, 50_000])
  func theRoomForNewKeysIsNotOverestimated(keyByteCount: Int, textByteCount: Int) {
    var table = LogTable(seed: 1)
    var number = 0
    for _ in 0..<3 {
      let count = min(textByteCount / (keyByteCount + 3), keyByteCount == 1 ? 80 : 3_000)
      let longKeyByteCount = keyByteCount > 8 ? count * keyByteCount : 0
      let lowestLimit = lowerBound(in: 0..<1 << 30) { limit in
        table.byteCountMax = limit
        return !table.hasRoom(forLogCount: count, longKeyByteCount: longKeyByteCount)
          && !table.hasAmpleRoom(forKeysIn: textByteCount)
      }
      for _ in 0..<count {
        number += 1
        let key = (0..<keyByteCount).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
        _ = table.logIndex(creating: key.bytes)
      }
      #expect(count == 0 || table.chargedByteCount <= lowestLimit)
    }
  }
}
