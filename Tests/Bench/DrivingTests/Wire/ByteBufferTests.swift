import MKLibc
import TestSupport
import Testing

@testable import MKDriving
@testable import MKPlatform

@Suite struct ByteBufferTests {
  @Test func numbersOfEachLengthAreAppendedInDecimal() {
    let powers = sequence(first: 1) { $0 * 10 }.prefix(19)
    let edges = powers.flatMap { (power: Int) -> [Int] in [power - 1, power, power + 1, -power] }
    for number in edges + [12_345, .max, .min] {
      var buffer = ByteBuffer(capacity: 1)
      buffer.append(decimal: number)
      #expect(buffer.text == String(number))
    }
  }

  @Test func everyKindOfAppendGrowsTheBuffer() {
    var buffer = ByteBuffer(capacity: 1)
    buffer.append("one")
    buffer.append(UInt8(ascii: " "))
    buffer.append("zwölf")
    buffer.append(Array("!\n".utf8).bytes)
    buffer.removeNewline()
    #expect(buffer.text == "one zwölf!")
    #expect(buffer.pendingCount == 11)
  }

  /// A reader that is always behind must not cost more memory than it is behind.
  @Test func writtenBytesAreReclaimed() throws {
    let pipe = try PipeEnds()
    defer { pipe.close() }
    _ = fcntl(pipe.writeEnd, F_SETFL, O_NONBLOCK)
    var buffer = ByteBuffer(capacity: 1 << 12)
    var expected: [UInt8] = []
    var received: [UInt8] = []
    var piece = [UInt8](repeating: 0, count: 8000)
    for number in 0..<100_000 {
      buffer.append(decimal: number)
      expected += Array(String(number).utf8)
      guard buffer.pendingCount > 100_000 else { continue }
      #expect(buffer.write(to: pipe.writeEnd) == true)
      received += piece[..<MKLibc.read(pipe.readEnd, &piece, piece.count)]
    }
    #expect(buffer.pendingCount > 0 && buffer.count < 400_000)
    let latest = buffer.latest(5).copy
    #expect(latest == Array("99999".utf8))
    while received.count < expected.count {
      #expect(buffer.write(to: pipe.writeEnd) == true)
      received += piece[..<MKLibc.read(pipe.readEnd, &piece, piece.count)]
    }
    #expect(received == expected)
    #expect(buffer.count == 0)
  }

  @Test func aClosedPipeIsAnError() throws {
    signal(SIGPIPE, SIG_IGN)
    let pipe = try PipeEnds()
    close(pipe.readEnd)
    defer { close(pipe.writeEnd) }
    // A process that another test is starting may hold the other end for a moment.
    let hasFailed = eventually {
      var buffer = ByteBuffer()
      buffer.append("x")
      return !buffer.write(to: pipe.writeEnd)
    }
    #expect(hasFailed)
  }
}

extension ByteBuffer {
  var text: String { String(decoding: bytes.copy, as: UTF8.self) }
}
