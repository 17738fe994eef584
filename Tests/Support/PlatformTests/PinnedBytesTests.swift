import Testing

@testable import MKPlatform

/// Pinned bytes refer to the original memory.
@Suite struct PinnedBytesTests {
  @Test(arguments: [0, 1, 7, 5_000])
  func bytesHaveTheSameContentsAndAddress(byteCount: Int) {
    let text = (0..<byteCount).map { UInt8(truncatingIfNeeded: $0) }
    let pinned = PinnedBytes(text.bytes)
    #expect(pinned.byteCount == byteCount)
    #expect(pinned.bytes.copy == text)
    let isSameAddress = pinned.bytes.isIdentical(to: text.bytes)
    #expect(isSameAddress || byteCount == 0)
  }
}
