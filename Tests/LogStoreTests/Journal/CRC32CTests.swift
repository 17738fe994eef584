import MKPlatform
import TestSupport
import Testing

@testable import LogStore

/// The checksum matches the published CRC-32C values and a bitwise reference implementation.
@Suite struct CRC32CTests {
  /// The vectors of RFC 3720, appendix B.4, and the standard check value of "123456789".
  @Test(
    arguments: [
      (bytes: [], checksum: 0),
      (bytes: Array("123456789".utf8), checksum: 0xE306_9283),
      (bytes: [UInt8](repeating: 0, count: 32), checksum: 0x8A91_36AA),
      (bytes: [UInt8](repeating: 0xFF, count: 32), checksum: 0x62A8_AB43),
      (bytes: Array(0..<32), checksum: 0x46DD_794E),
      (bytes: Array((0..<32).reversed()), checksum: 0x113F_DB5C),
    ] as [(bytes: [UInt8], checksum: UInt32)])
  func knownBytesHaveTheirKnownChecksum(bytes: [UInt8], checksum: UInt32) {
    #expect(CRC32C.checksum(bytes.bytes) == checksum)
    #expect(NaiveJournal.checksum(bytes[...]) == UInt64(checksum))
  }

  @Test func everyLengthAgreesWithTheNaiveTwin() {
    var random = SeededGenerator()
    let bytes = (0..<200).map { _ in UInt8.random(in: 0...255, using: &random) }
    for start in 0..<9 {
      for end in start...bytes.count {
        let expected = UInt32(NaiveJournal.checksum(bytes[start..<end]))
        #expect(CRC32C.checksum(bytes.bytes.extracting(start..<end)) == expected)
      }
    }
  }
}
