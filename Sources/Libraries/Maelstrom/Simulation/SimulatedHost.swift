import LinePipeline
import Platform

/// A host without a system: input and output are queues of bytes, and time passes when the test moves the
/// clock.
///
/// Many of them live in one process, each with a node on it, and share a clock. Nothing waits: where
/// there is no input a read says so, and the worker's turn is over. All is done by one thread.
package final class SimulatedHost: Host, @unchecked Sendable {
  private let clock: SimulatedClock
  private var input: [UInt8] = []
  private var inputStart = 0
  private var isEnded = false
  private var output: [UInt8] = []
  /// Whether the output is read slowly, so that the node can see how much of it waits.
  var isReadSlowly = false
  /// The lines of standard error.
  package private(set) var notes: [String] = []
  /// The outcome of each write; unless it is `.written`, the bytes are dropped.
  package var outputOutcome = OutputOutcome.written

  /// By how many nanoseconds the wall clock is ahead of the simulation's clock.
  package var wallClockLead: UInt64 = 0
  package var wallClock: Instant { clock.now + wallClockLead }

  package init(clock: SimulatedClock) {
    self.clock = clock
  }

  /// When the node wants to be woken, by its last read; nil: by input only.
  package private(set) var awaitedDeadline: Instant?

  /// Whether there is something that a read would return.
  package var hasInput: Bool { inputStart < input.count || isEnded }

  /// Adds bytes to the input: lines, or pieces of lines.
  package func send(_ bytes: some Sequence<UInt8>) {
    input += bytes
  }

  package func takeNotes() -> [String] { exchange(&notes, with: []) }

  package func takeOutput() -> [UInt8] { exchange(&output, with: []) }

  /// Takes the first line that the node has written; nil if there is none.
  func takeLine() -> [UInt8]? {
    guard let feed = output.firstIndex(of: LineFeed.byte) else { return nil }
    defer { output.removeFirst(feed + 1) }
    return Array(output[...feed])
  }

  /// How much of the output waits to be read.
  package var unreadByteCount: Int { isReadSlowly ? output.count : 0 }

  // MARK: Host

  package var now: Instant { clock.now }

  package func read(
    into room: UnsafeMutableRawBufferPointer, before deadline: Instant?
  ) -> InputOutcome {
    awaitedDeadline = deadline
    let count = min(room.count, input.count - inputStart)
    guard count > 0 else { return isEnded ? .ended : .nothing }
    // SAFETY: `count` bytes are there, and there is room for them.
    unsafe room.copyBytes(from: input[inputStart..<inputStart + count])
    inputStart += count
    if inputStart == input.count {
      input.removeAll(keepingCapacity: true)
      inputStart = 0
    }
    return .bytes(count)
  }

  package func write(_ bytes: RawSpan, before due: Instant?) -> OutputOutcome {
    guard outputOutcome == .written else { return outputOutcome }
    // SAFETY: the span lives through the call.
    unsafe bytes.withUnsafeBytes { unsafe output.append(contentsOf: $0) }
    return .written
  }

  /// Ends the input once what is there has been read.
  package func endInput() {
    isEnded = true
  }

  /// There is one thread, so that a seed means the same each time.
  package func startThread(_ body: @escaping @Sendable () -> Void) -> Bool { false }

  @discardableResult
  package func report(_ line: String) -> Bool {
    notes.append(line)
    return true
  }
}

/// The clock that the hosts of a simulation share: it stands still until it is moved.
package final class SimulatedClock: @unchecked Sendable {
  package private(set) var now = Instant(nanoseconds: 0)

  package init() {}

  /// Moves the clock to a time that is not before its own.
  package func move(to time: Instant) {
    precondition(time >= now, "time does not go back")
    now = time
  }
}
