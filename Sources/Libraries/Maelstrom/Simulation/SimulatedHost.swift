import MKLinePipeline
import MKPlatform

/// An in-memory host whose input and output are byte queues and whose clock the test advances.
///
/// Many hosts, each with one node, share a process, a clock and a single thread. Nothing blocks: a read
/// without input returns immediately, which ends the worker's turn.
package final class SimulatedHost: Host, @unchecked Sendable {
  private let clock: SimulatedClock
  private var input: [UInt8] = []
  private var inputStart = 0
  private var isEnded = false
  private var output: [UInt8] = []
  /// Whether reading of the output is throttled, so that the node can observe a backlog.
  var isReadSlowly = false
  /// The lines of standard error.
  package private(set) var logLines: [String] = []
  /// The outcome of each write; unless it is `.written`, the bytes are dropped.
  package var outputOutcome = OutputOutcome.written

  /// The skew of the wall clock ahead of the simulation's clock, in nanoseconds.
  package var wallClockSkew: UInt64 = 0
  package var wallClock: Instant { clock.now + wallClockSkew }

  package init(clock: SimulatedClock) {
    self.clock = clock
  }

  /// The deadline that the node passed to its last read; `nil` if it is waiting only for input.
  package private(set) var awaitedDeadline: Instant?

  /// Whether a read would return bytes or the end of the input.
  package var hasInput: Bool { inputStart < input.count || isEnded }

  /// Appends bytes to the input; they need not be complete lines.
  package func send(_ bytes: some Sequence<UInt8>) {
    input += bytes
  }

  package func removeLogLines() -> [String] { exchange(&logLines, with: []) }

  package func removeOutput() -> [UInt8] { exchange(&output, with: []) }

  /// Removes and returns the first line of the output, or returns `nil` if there is none.
  func removeLine() -> [UInt8]? {
    guard let feed = output.firstIndex(of: LineFeed.byte) else { return nil }
    defer { output.removeFirst(feed + 1) }
    return Array(output[...feed])
  }

  /// The number of output bytes that have not been read.
  package var unreadByteCount: Int { isReadSlowly ? output.count : 0 }

  // MARK: Host

  package var now: Instant { clock.now }

  package func read(
    into room: UnsafeMutableRawBufferPointer, before deadline: Instant?
  ) -> InputOutcome {
    awaitedDeadline = deadline
    let count = min(room.count, input.count - inputStart)
    guard count > 0 else { return isEnded ? .ended : .nothing }
    // SAFETY: `count` is at most both the available input and the size of `room`.
    unsafe room.copyBytes(from: input[inputStart..<inputStart + count])
    inputStart += count
    if inputStart == input.count {
      input.removeAll(keepingCapacity: true)
      inputStart = 0
    }
    return .bytes(count)
  }

  package func write(_ bytes: RawSpan, before deadline: Instant?) -> OutputOutcome {
    guard outputOutcome == .written else { return outputOutcome }
    // SAFETY: the span outlives the call.
    unsafe bytes.withUnsafeBytes { unsafe output.append(contentsOf: $0) }
    return .written
  }

  /// Marks the end of the input, which takes effect after the buffered bytes have been read.
  package func endInput() {
    isEnded = true
  }

  /// A simulated node receives no signals.
  package var stopSignals: StopSignals? { nil }

  /// Declines to start a thread, so that the simulation stays deterministic.
  package func startThread(_ body: @escaping @Sendable () -> Void) -> Bool { false }

  @discardableResult
  package func report(_ line: String) -> Bool {
    logLines.append(line)
    return true
  }
}

/// The virtual clock that the hosts of a simulation share, which advances only when it is moved.
package final class SimulatedClock: @unchecked Sendable {
  package private(set) var now = Instant(nanoseconds: 0)

  package init() {}

  /// Advances the clock to `time`, which must not be in the past.
  package func move(to time: Instant) {
    precondition(time >= now, "the clock cannot move backwards")
    now = time
  }
}
