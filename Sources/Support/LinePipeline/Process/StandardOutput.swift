import Libc
import Platform

/// Standard output, or another descriptor: takes whole lines, in order.
package final class StandardOutput {
  private let descriptor: Int32
  /// How much is written at once.
  private let writeByteCountMax: Int
  /// The same if a pipe has its usual size.
  private let usualByteCountMax: Int
  /// Whether `widen` has been called.
  private var isWidened = false
  /// The reader's last progress; nil until a signal has ended the input.
  private var lastProgress: Progress?

  init(descriptor: Int32 = STDOUT_FILENO) {
    self.descriptor = descriptor
    writeByteCountMax = Descriptor.isSocket(descriptor) ? Self.readyByteCount : .max
    usualByteCountMax = min(writeByteCountMax, Descriptor.defaultPipeByteCount)
  }

  /// Writes all bytes; if the reader stalls, waits for it.
  ///
  /// While it waits no more than one further block is read, by the other worker: so what has not been
  /// written is bounded. Once a signal has ended the input every wait is interrupted now and then
  /// (`Signals`), and is given up if the reader has stalled.
  ///
  /// - Parameter due: when what has not been taken is dropped; nil: never. Maelstrom gives a client
  ///   up after 5 s, and a node that answers a client which is gone is not listened to for the rest
  ///   of the test (`doc/protocol.md` does not say so; its source does).
  @inline(__always)
  package func write(_ bytes: RawSpan, before due: Instant?) -> OutputOutcome {
    if due == nil, bytes.byteCount <= usualByteCountMax, !Signals.hasEndedInput {
      // Most writes complete at once. On error take the slow path, which retries and reports it.
      // SAFETY: the buffer is the span's, which is alive.
      let count = unsafe bytes.withUnsafeBytes { buffer in
        unsafe Libc.write(descriptor, buffer.baseAddress, buffer.count)
      }
      return count == bytes.byteCount ? .written : write(bytes, from: max(0, count), before: nil)
    }
    return write(bytes, from: 0, before: due)
  }

  @inline(never)
  private func write(
    _ bytes: RawSpan, from start: Int, before due: Instant?
  ) -> OutputOutcome {
    if bytes.byteCount > Descriptor.defaultPipeByteCount, !isWidened, due == nil { widen() }
    var due = due
    var end = bytes.byteCount
    var start = start
    var lateLineCount = 0
    while start < end {
      var blockByteCount = min(end - start, writeByteCountMax)
      if let instant = due {
        let timeout = MonotonicClock.now.milliseconds(until: instant)
        guard timeout > 0 else {
          // Too late for the rest, but the line that is under way must be whole.
          end = Self.endOfLine(at: start, of: bytes)
          lateLineCount = LineFeed.count(in: bytes, from: end)
          due = nil
          continue
        }
        guard Descriptor.wait(descriptor, for: POLLOUT, timeout: timeout) else {
          if hasStalled() { return .stalled }
          continue
        }
        blockByteCount = min(blockByteCount, Self.readyByteCount)
      }
      let block = bytes.extracting(start..<start + blockByteCount)
      do throws(SystemError) {
        start += try Descriptor.writeSome(block, to: descriptor)
        if Signals.hasEndedInput { lastProgress = Progress(descriptor) }
      } catch {
        if let outcome = outcome(of: error) { return outcome }
      }
    }
    return lateLineCount == 0 ? .written : .late(lineCount: lateLineCount)
  }

  /// Writes borrowed bytes without copying them, unless there is a deadline or the output is a socket.
  package func write(
    _ bytes: RawSpan, with borrowed: BorrowedBytes, before due: Instant?
  ) -> OutputOutcome {
    guard due == nil, writeByteCountMax == .max else {
      return write(borrowed.joined(with: bytes).bytes, before: due)
    }
    if bytes.byteCount + borrowed.byteCount > Descriptor.defaultPipeByteCount, !isWidened {
      widen()
    }
    // SAFETY: the bytes are borrowed for this call.
    var gathered = unsafe borrowed.gathered(with: bytes)
    while !gathered.isEmpty {
      do throws(SystemError) {
        try gathered.writeSome(to: descriptor)
        if Signals.hasEndedInput { lastProgress = Progress(descriptor) }
      } catch {
        if let outcome = outcome(of: error) { return outcome }
      }
    }
    return .written
  }

  /// The outcome of a failed write; nil if it should be retried.
  private func outcome(of error: SystemError) -> OutputOutcome? {
    switch error.number {
    case EINTR: break
    case EAGAIN: Descriptor.wait(descriptor, for: POLLOUT, timeout: -1)
    case EPIPE: return .closed
    default: return .failed(error.number)
    }
    return hasStalled() ? .stalled : nil
  }

  /// How long the reader may take nothing once a signal has ended the input, in seconds.
  ///
  /// The sender of the signal waits for the end; a second is a usual measure of its patience. If the
  /// system does not say what lies in a pipe, only a write shows that the reader reads, and that may take
  /// longer.
  private static func gracePeriod(isWatched: Bool) -> Double { isWatched ? 0.7 : 5 }

  /// When the reader took something, and how much it left.
  ///
  /// A pipe accepts another write only after a whole page has been read. A slow reader may need more than the
  /// grace period for that, but the count of unread bytes shows its progress. A local socket lowers that
  /// count only by whole writes, so sockets get at most a page at once.
  private struct Progress {
    let instant = MonotonicClock.now
    let unreadByteCount: Int32?

    init(_ descriptor: Int32) {
      unreadByteCount = System.unreadByteCount(descriptor)
    }
  }

  /// Whether, after a signal, the reader has taken nothing for the grace period; called after each failed
  /// wait.
  private func hasStalled() -> Bool {
    guard Signals.hasEndedInput else { return false }
    let current = Progress(descriptor)
    guard let last = lastProgress, last.unreadByteCount == current.unreadByteCount else {
      lastProgress = current
      return false
    }
    return current.instant
      >= last.instant.advanced(
        bySeconds: Self.gracePeriod(isWatched: current.unreadByteCount != nil))
  }

  /// Enlarges a pipe as far as possible, so that writer and reader seldom wait for each other.
  ///
  /// This is done for writes that exceed the usual size of a pipe, unless replies have a deadline.
  private func widen() {
    isWidened = true
    System.enlargePipe(descriptor, to: Descriptor.pipeByteCountMax)
  }

  /// A pipe that is ready takes so much without blocking; a longer write would not return before all of
  /// it is taken, whatever the deadline.
  private static let readyByteCount = System.readyPipeByteCount

  /// The end of the line that is partly written up to `start`; `start` itself between two lines.
  private static func endOfLine(at start: Int, of bytes: RawSpan) -> Int {
    guard start > 0, bytes.byte(at: start - 1) != LineFeed.byte else { return start }
    return LineFeed.firstPosition(in: bytes, from: start).map { $0 + 1 } ?? bytes.byteCount
  }
}
