import Testing

@testable import Platform

/// Bytes are the same again, without being copied.
@Suite struct PinnedBytesTests {
  @Test(arguments: [0, 1, 7, 5_000])
  func bytesAreTheSameAtTheSamePlace(byteCount: Int) {
    let text = (0..<byteCount).map { UInt8(truncatingIfNeeded: $0) }
    let settled = PinnedBytes(text.bytes)
    #expect(settled.byteCount == byteCount)
    #expect(settled.bytes.copy == text)
    let isSamePlace = settled.bytes.isIdentical(to: text.bytes)
    #expect(isSamePlace || byteCount == 0)
  }
}
