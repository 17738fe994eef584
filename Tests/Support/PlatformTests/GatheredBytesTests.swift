import Foundation
import TestSupport
import Testing

@testable import MKPlatform

/// All pieces arrive completely and in order, however short the writes are.
@Suite struct GatheredBytesTests {
  /// Writes pieces to a nonblocking pipe of 4,096 bytes, draining it whenever it is full, and
  /// returns what was read.
  private func written(_ pieces: [[UInt8]]) throws -> [UInt8] {
    let pipe = try PipeEnds()
    defer { pipe.close() }
    let setPipeSize: Int32 = 1031
    _ = fcntl(pipe.writeEnd, setPipeSize, 4_096)
    _ = fcntl(pipe.readEnd, F_SETFL, O_NONBLOCK)
    _ = fcntl(pipe.writeEnd, F_SETFL, O_NONBLOCK)
    var read: [UInt8] = []
    var block = [UInt8](repeating: 0, count: 3_000)
    // The arrays outlive the loop, so that their bytes stay where they are.
    try withExtendedLifetime(pieces) {
      var gathered = GatheredBytes()
      for piece in pieces { gathered.append(PinnedBytes(piece.bytes)) }
      #expect(gathered.joined == Array(pieces.joined()))
      while !gathered.isEmpty {
        do throws(SystemError) {
          try gathered.writeSome(to: pipe.writeEnd)
        } catch {
          try #require(error.number == EAGAIN)
          read += block[..<(try Descriptor.readSome(from: pipe.readEnd, into: &block))]
        }
      }
    }
    while let count = try? Descriptor.readSome(from: pipe.readEnd, into: &block) {
      read += block[..<count]
    }
    return read
  }

  @Test func anEmptyListWritesNothing() throws {
    #expect(GatheredBytes().isEmpty)
    #expect(try written([[], []]) == [])
  }

  /// Pieces of all sizes around a page, empty ones between them.
  @Test func piecesOfAnySizeArriveWhole() throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(12) {
      let pieces = (0..<Int.random(in: 1...40, using: &random)).map { _ in
        let sizes = [0...0, 1...9, 1...9, 4_090...4_100, 10_000...20_000]
        let size = Int.random(in: sizes.randomElement(using: &random) ?? 0...0, using: &random)
        return (0..<size).map { _ in UInt8.random(in: .min ... .max, using: &random) }
      }
      let isSame = try written(pieces) == Array(pieces.joined())
      #expect(isSame, "\(pieces.map(\.count))")
    }
  }

  /// There are more pieces than one call of writev accepts.
  @Test func thousandsOfPiecesArriveInOrder() throws {
    let pieces = (0..<5_000).map { Array("\($0),".utf8) }
    let isSame = try written(pieces) == Array(pieces.joined())
    #expect(isSame)
  }

  @Test func aClosedDescriptorThrows() {
    let text: [UInt8] = [1]
    var gathered = GatheredBytes()
    gathered.append(PinnedBytes(text.bytes))
    #expect(throws: SystemError(call: "writev", number: EBADF)) { try gathered.writeSome(to: -1) }
    #expect(!gathered.isEmpty)
  }
}
