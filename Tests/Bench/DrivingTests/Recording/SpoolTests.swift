import Foundation
import TestSupport
import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKPlatform

/// A spool returns the bytes that were appended, wherever blocks and lines begin and end.
struct SpoolTests {
  private func append(_ bytes: [UInt8], to spool: Spool) -> Int {
    spool.append(bytes.bytes)
  }

  /// Lines and blocks of random sizes, around and beyond the sizes in which the spool writes and
  /// reads.
  @Test func linesSurviveAnyDivisionIntoBlocks() throws {
    var random = SeededGenerator()
    var stream: [UInt8] = []
    var starts: [Int] = []
    for _ in 0..<200 {
      let limit = random.pick([3, 200, 17_000, 40_000])
      let letter = UInt8.random(in: 0x20...0xFF, using: &random)
      starts.append(stream.count)
      stream += [UInt8](repeating: letter, count: .random(in: 0...limit, using: &random)) + [0x0A]
    }
    let spool = try Spool()
    var position = 0
    while position < stream.count {
      let limit = random.pick([10, 70_000, 1 << 20, 3 << 20])
      let end = min(stream.count, position + .random(in: 1...limit, using: &random))
      #expect(append(Array(stream[position..<end]), to: spool) == position)
      position = end
      // Reading back in between must not disturb what is written after it.
      if Bool.random(using: &random) { _ = spool.line(at: 0) }
    }
    for (start, end) in zip(starts, starts.dropFirst() + [stream.count]) {
      #expect(spool.line(at: Int64(start)) == Array(stream[start..<end - 1]))
    }
  }

  @Test func anUnterminatedLastLineIsReturned() throws {
    let spool = try Spool()
    let position = append(Array("whole\ntorn".utf8), to: spool)
    #expect(spool.line(at: Int64(position) + 6) == Array("torn".utf8))
  }

  @Test func aPositionOutsideTheStreamHasNoLine() throws {
    let spool = try Spool()
    #expect(spool.line(at: 0) == nil)
    _ = append(Array("a\n".utf8), to: spool)
    #expect(spool.line(at: Exchange.noLine) == nil)
    #expect(spool.line(at: 2) == nil)
  }

  /// Every length of head and tail around the lines "0\n" … "9\n": of 20 bytes in all.
  @Test func onlyTheHeadAndTheTailAreRetained() throws {
    for headByteCount in 0...21 {
      for tailByteCount in 1...21 {
        let spool = try Spool(headByteCount: headByteCount, tailByteCount: tailByteCount)
        for digit in 0...9 {
          #expect(append(Array("\(digit)\n".utf8), to: spool) == 2 * digit)
          // Reading flushes the spool, so the ring advances line by line.
          _ = spool.line(at: 0)
        }
        for digit in 0...9 {
          let bytes = 2 * digit..<2 * digit + 2
          let isRetained = bytes.allSatisfy { $0 < headByteCount || $0 >= 20 - tailByteCount }
          #expect(
            spool.line(at: Int64(bytes.lowerBound)) == (isRetained ? Array("\(digit)".utf8) : nil),
            "digit \(digit), head \(headByteCount), tail \(tailByteCount)")
        }
        #expect(spool.byteCount == 20)
      }
    }
  }

  @Test func theEndOfABlockLargerThanTheRingIsRetained() throws {
    let spool = try Spool(headByteCount: 2, tailByteCount: 5)
    let count = 3 << 20
    var stream = [UInt8](repeating: UInt8(ascii: "x"), count: count)
    stream.replaceSubrange(0..<2, with: Array("a\n".utf8))
    stream.replaceSubrange(count - 4..<count, with: Array("\nend".utf8))
    _ = append(stream, to: spool)
    #expect(spool.line(at: 0) == Array("a".utf8))
    #expect(spool.line(at: 2) == nil)
    #expect(spool.line(at: Int64(count) - 3) == Array("end".utf8))
  }

  @Test func aMissingDirectoryIsAnError() {
    let text = "cannot create a temporary file in /nowhere (TMPDIR): No such file or directory"
    #expect(throws: BenchFailure(text)) { _ = try Spool(directory: "/nowhere") }
  }

  @Test func invalidSizesTrap() async {
    await #expect(processExitsWith: .failure) { _ = try Spool(tailByteCount: 0) }
    await #expect(processExitsWith: .failure) { _ = try Spool(headByteCount: -1) }
  }

  @Test func theFileHasNoName() throws {
    let directory = try TemporaryFolder()
    let spool = try Spool(directory: directory.path)
    _ = append([0x0A], to: spool)
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path) == [])
    #expect(spool.line(at: 0) == [])
  }
}
