import Foundation
import MKPlatform
import TestSupport
import Testing

@testable import MKLinePipeline

/// Replies are written complete and in order, whatever the reader does, and none after its deadline.
@Suite(.waiting) struct StandardOutputTests {
  /// A pipe that a thread reads after a pause.
  private final class Reader: @unchecked Sendable {
    private let pipe: PipeEnds
    private let isDone = DispatchSemaphore(value: 0)
    private var bytes: [UInt8] = []
    var sink: Int32 { pipe.writeEnd }

    /// The pause begins with the first byte, so it ends after any shorter deadline of the writer.
    init(isBlocking: Bool = true, pauseSeconds: Double = 0) throws {
      pipe = try PipeEnds()
      if !isBlocking { _ = fcntl(sink, F_SETFL, O_NONBLOCK) }
      Thread.detachNewThread { [self] in
        while !Descriptor.wait(pipe.readEnd, for: POLLIN, timeout: -1) {}
        Thread.sleep(forTimeInterval: pauseSeconds)
        bytes = Array(FileHandle(fileDescriptor: pipe.readEnd).readDataToEndOfFile())
        isDone.signal()
      }
    }

    /// Closes the pipe, and returns what was read from it.
    func finish() -> [UInt8] {
      close(sink)
      isDone.wait()
      close(pipe.readEnd)
      return bytes
    }
  }

  /// Lines of different lengths, none of which ends where a block of 4,096 bytes does.
  private static func lines(_ count: Int) -> [UInt8] {
    (0..<count).flatMap { Array("line \($0)\(String(repeating: "x", count: $0 % 90))\n".utf8) }
  }

  /// Writes lines; if `isLending`, every second piece of them is borrowed.
  private func write(
    _ lines: [UInt8], to descriptor: Int32, within seconds: Double? = nil, isLending: Bool = false
  ) -> OutputOutcome {
    let stream = StandardOutput(descriptor: descriptor)
    let due = seconds.map { MonotonicClock.now.advanced(bySeconds: $0) }
    guard isLending else { return stream.write(lines.bytes, before: due) }
    var copied: [UInt8] = []
    var borrowed = BorrowedBytes()
    var start = 0
    while start < lines.count {
      let end = min(start + 777, lines.count)
      copied += lines[start..<end]
      start = min(end + 1_500, lines.count)
      borrowed.append(PinnedBytes(lines.span.bytes.extracting(end..<start)), at: copied.count)
    }
    return stream.write(copied.bytes, with: borrowed, before: due)
  }

  @Test(arguments: [true, false], [true, false])
  func everythingIsWrittenHoweverLateItsReaderIs(isBlocking: Bool, isLending: Bool) throws {
    let lines = Self.lines(6_000)
    for (pause, seconds) in [(0, nil), (0.05, nil), (0, 600), (0.05, 600)] as [(Double, Double?)] {
      let reader = try Reader(isBlocking: isBlocking, pauseSeconds: pause)
      #expect(write(lines, to: reader.sink, within: seconds, isLending: isLending) == .written)
      #expect(Data(reader.finish()) == Data(lines))
    }
  }

  @Test(arguments: [true, false], [true, false])
  func linesUnreadAtTheDeadlineAreDroppedEntirely(isBlocking: Bool, isLending: Bool) throws {
    let lines = Self.lines(6_000)
    let reader = try Reader(isBlocking: isBlocking, pauseSeconds: 0.2)
    let outcome = write(lines, to: reader.sink, within: 0.1, isLending: isLending)
    let read = reader.finish()
    #expect(outcome == .late(lineCount: 6_000 - read.lines.count))
    #expect(read.count < lines.count / 2)
    // On a busy machine the deadline may pass before the first write.
    #expect(read.isEmpty || read.last == LineFeed.byte)
    #expect(lines.starts(with: read))
  }

  @Test func replyThatIsLateBeforeItIsWrittenIsNot() throws {
    let reader = try Reader()
    #expect(write(Self.lines(10), to: reader.sink, within: -1) == .late(lineCount: 10))
    #expect(reader.finish() == [])
  }

  /// The wait counts if the reader resumes before the deadline, and also while a line is finished after it.
  @Test(arguments: [600, 0.05]) func theWaitForTheReaderIsCounted(seconds: Double) throws {
    let line = Array(repeating: UInt8(ascii: "x"), count: 100_000) + [LineFeed.byte]
    try repeatingAfterStalls {
      let reader = try Reader(pauseSeconds: 0.4)
      let output = StandardOutput(descriptor: reader.sink)
      var stalls = StallDetector(seconds: 0.5)
      _ = output.write(line.bytes, before: MonotonicClock.now.advanced(bySeconds: seconds))
      stalls.step()
      // On a busy machine the deadline may pass before the first write.
      if reader.finish().isEmpty { throw Stall() }
      try stalls.check()
      let waited = output.waitNanoseconds.load(ordering: .relaxed)
      #expect((100_000_000..<500_000_000).contains(waited))
    }
  }

  @Test func nothingIsWrittenOfNothing() {
    #expect(write([], to: -1) == .written)
  }

  @Test func closedPipeAndInvalidDescriptorAreReported() throws {
    signal(SIGPIPE, SIG_IGN)
    let pipe = try PipeEnds()
    close(pipe.readEnd)
    // A child process that another test is starting holds the reading end for a moment.
    while !Descriptor.wait(pipe.writeEnd, for: POLLERR, timeout: -1) {}
    #expect(write(Self.lines(1), to: pipe.writeEnd) == .closed)
    #expect(write(Self.lines(1), to: pipe.writeEnd, within: 600) == .closed)
    #expect(write(Self.lines(99), to: pipe.writeEnd, isLending: true) == .closed)
    close(pipe.writeEnd)
    #expect(write(Self.lines(1), to: -1) == .failed(EBADF))
    #expect(write(Self.lines(99), to: -1, isLending: true) == .failed(EBADF))
  }

  /// How many bytes a pipe is made to hold for replies of so many bytes (F_GETPIPE_SZ of fcntl(2)).
  private func pipeByteCount(
    after byteCount: Int, within seconds: Double? = nil
  ) throws -> Int32 {
    let reader = try Reader()
    let lines = [UInt8](repeating: 0x0A, count: byteCount)
    #expect(write(lines, to: reader.sink, within: seconds) == .written)
    let getPipeSize: Int32 = 1032
    let size = fcntl(reader.sink, getPipeSize)
    #expect(reader.finish().count == byteCount)
    return size
  }

  @Test func aPipeIsWidenedWhereMoreIsWrittenThanItHolds() throws {
    let common = try pipeByteCount(after: 1)
    #expect(try pipeByteCount(after: 65_536) == common)
    #expect(try pipeByteCount(after: 65_537) == 1 << 20)
    #expect(try pipeByteCount(after: 65_537, within: 600) == common)
  }
}
