import MKLibc
import TestSupport
import Testing

@testable import MKCluster
@testable import MKPlatform

@Suite struct InputBufferTests {
  /// Writes chunks to a pipe and collects the lines after each.
  private func lines(_ chunks: [String], capacity: Int) throws -> (
    lines: [String], positions: [Int64], rest: String
  ) {
    let pipe = try PipeEnds()
    defer { close(pipe.readEnd) }
    _ = fcntl(pipe.readEnd, F_SETFL, O_NONBLOCK)
    var buffer = InputBuffer(capacity: capacity)
    var lines: [String] = []
    var positions: [Int64] = []
    for chunk in chunks {
      _ = Array(chunk.utf8).withUnsafeBytes { write(pipe.writeEnd, $0.baseAddress, $0.count) }
      while case .bytes = try buffer.fill(from: pipe.readEnd) {
        while let line = buffer.nextLine() {
          lines.append(String(decoding: line.bytes.copy, as: UTF8.self))
          positions.append(line.position)
        }
      }
    }
    close(pipe.writeEnd)
    // A process that another test is starting may hold the other end for a moment.
    let hasEnded = try eventually { try buffer.fill(from: pipe.readEnd) == .endOfStream }
    #expect(hasEnded)
    return (lines, positions, String(decoding: buffer.unfinishedLine.bytes.copy, as: UTF8.self))
  }

  @Test(arguments: [2, 3, 4, 5, 8, 13, 64])
  func linesDoNotDependOnTheCapacity(capacity: Int) throws {
    let text = "a\n\nbcd\nefghijklmnopqrstuvwxyz\n{}\nlast"
    let result = try lines([text], capacity: capacity)
    #expect(result.lines == ["a", "", "bcd", "efghijklmnopqrstuvwxyz", "{}"])
    #expect(result.positions == [0, 2, 3, 7, 30])
    #expect(result.rest == "last")
  }

  @Test func aLineMaySpanSeveralReads() throws {
    let text = "hello world\nand more\n"
    for split in 0...text.count {
      let chunks = [String(text.prefix(split)), String(text.dropFirst(split))]
      let result = try lines(chunks.filter { !$0.isEmpty }, capacity: 16)
      #expect(result.lines == ["hello world", "and more"])
      #expect(result.positions == [0, 12])
    }
  }

  @Test func anEmptyPipeIsNotAnError() throws {
    let pipe = try PipeEnds()
    defer { pipe.close() }
    _ = fcntl(pipe.readEnd, F_SETFL, O_NONBLOCK)
    var buffer = InputBuffer()
    #expect(try buffer.fill(from: pipe.readEnd) == .nothing)
    #expect(throws: SystemError(call: "read", number: EBADF)) { try buffer.fill(from: -1) }
  }
}
