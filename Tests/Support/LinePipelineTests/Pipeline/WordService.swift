import FastJSON
import MKPlatform

@testable import MKLinePipeline
@testable import Maelstrom

/// The smallest service there is: answers each line with its number and the line itself.
///
/// A line `!` is dropped; `+5` sets a timer for five nanoseconds later, which then emits `ring`.
struct WordService: Service, ~Copyable {
  typealias Parser = WordParser

  var clock: SimulatedClock?
  /// Whether each timer that has rung is set again, to the present time.
  var repeatsTimers = false
  var pendingWrites: PendingWritesTests.CountingWrites?
  /// The number of the line at which the service fails.
  var failingLine: Int?
  var timers = EventQueue<Int>()
  var servedCount = 0

  /// Lines set timers only if there is a clock.
  var isShareable: Bool { clock == nil }
  var nextDeadline: Instant? { timers.next?.due }

  mutating func execute(
    _ batch: borrowing LineBatch, from index: Int, of lines: RawSpan, into outbox: inout Outbox
  ) -> Int {
    var index = index
    repeat {
      let line = lines.extracting(batch.lines[index])
      if line.byteCount > 1, line.byte(at: 0) == UInt8(ascii: "+"), let clock {
        let delay = line.withUnsafeBytes { Int64(String(decoding: $0.dropFirst(), as: UTF8.self)) }
        timers.add(servedCount, at: clock.now.advanced(byNanoseconds: delay ?? 0))
      }
      outbox.lines.digits(Int64(servedCount))
      outbox.lines.literal(UInt8(ascii: " "))
      outbox.lines.literal(line)
      outbox.lines.newline()
      if servedCount == failingLine { outbox.failure = ServiceFailure("line \(servedCount)") }
      servedCount += 1
      index += 1
    } while index < batch.count && !outbox.isFull
    pendingWrites?.servedCount = servedCount
    outbox.pendingWrites = pendingWrites
    return index
  }

  mutating func fireTimers(at now: Instant, into outbox: inout Outbox) {
    var rung: [Int] = []
    defer { if repeatsTimers { for timer in rung { timers.add(timer, at: now) } } }
    while let (timer, _) = timers.popDue(at: now) {
      rung.append(timer)
      outbox.lines.literal("ring ".utf8.span.bytes)
      outbox.lines.digits(Int64(timer))
      outbox.lines.newline()
      outbox.logLines.append("timer \(timer)")
    }
  }
}

struct WordParser: LineParser, ~Copyable {
  let lineByteCountMax: Int

  mutating func parse(
    _ lines: RawSpan, from position: Int, to linesEnd: Int, atMost messageCountMax: Int,
    into batch: inout LineBatch, drop: (LineProblem, RawSpan) -> Void
  ) -> Int {
    var position = position
    while batch.count < messageCountMax, position < linesEnd {
      guard let end = LineFeed.firstPosition(in: lines, from: position) else { break }
      let line = lines.extracting(position..<end)
      if line.byteCount > lineByteCountMax {
        drop(.tooLong(limit: lineByteCountMax), line)
      } else if line.byteCount == 1, line.byte(at: 0) == UInt8(ascii: "!") {
        drop(.noSource, line)
      } else {
        batch.lines.append(position..<end)
      }
      position = end + 1
    }
    return position
  }
}

struct LineBatch: MessageBatch, ~Copyable {
  var lines: [Range<Int>] = []
  var count: Int { lines.count }

  mutating func removeAll() {
    lines.removeAll(keepingCapacity: true)
  }
}
