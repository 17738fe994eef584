import MKPlatform
import TestSupport
import Testing

@testable import MKLinePipeline

/// Borrowed bytes are inserted at their positions, copied or not.
@Suite struct BorrowedBytesTests {
  @Test func withoutBorrowedBytesTheTextIsUnchanged() {
    let text = Array("line\n".utf8)
    #expect(BorrowedBytes().isEmpty && BorrowedBytes().byteCount == 0)
    #expect(BorrowedBytes().joined(with: text.bytes) == text)
  }

  /// At the start, at the end, several at one position, empty ones: as strings are put together.
  @Test func borrowedBytesAreInsertedAtTheirPositions() throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(300) {
      let text = Array("a text of lines".utf8.prefix(Int.random(in: 0...15, using: &random)))
      let places = (0..<Int.random(in: 1...5, using: &random))
        .map { _ in Int.random(in: 0...text.count, using: &random) }.sorted()
      let pieces = places.indices.map { [UInt8](repeating: 0x30 + UInt8($0), count: $0 % 3) }
      var expected = text
      for (position, piece) in zip(places, pieces).reversed() {
        expected.insert(contentsOf: piece, at: position)
      }
      // The arrays outlive what is made of them, so that their bytes stay where they are.
      withExtendedLifetime(pieces) {
        var borrowed = BorrowedBytes()
        for (position, piece) in zip(places, pieces) {
          borrowed.append(PinnedBytes(piece.bytes), at: position)
        }
        #expect(borrowed.byteCount == expected.count - text.count)
        #expect(borrowed.joined(with: text.bytes) == expected, "\(text.count) \(places)")
        borrowed.removeAll()
        #expect(borrowed.isEmpty && borrowed.byteCount == 0)
      }
    }
  }
}
