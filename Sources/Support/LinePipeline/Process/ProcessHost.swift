import Libc
import Platform
import Synchronization

/// A process as the host of a node: standard input, output and error, the monotonic clock, signals.
///
/// There is one in a process: descriptors and signals are the process's own.
package final class ProcessHost: Host {
  private let name: String
  /// Interrupts a waiting read; nil if the host is not wakeable.
  private let alarm: Alarm?
  // SAFETY: one thread at a time writes (`Host.write`).
  private nonisolated(unsafe) let output = StandardOutput()
  private let isOutputPipe: Bool
  /// Whether the input pipe has been enlarged.
  private let isInputWidened = Atomic(false)

  /// Takes the process over: from now on signals end the input.
  ///
  /// - Parameters:
  ///   - name: what stands before each line on standard error.
  ///   - isWakeable: whether `wake` is called; then each read asks first whether there is anything to
  ///     read, which is one system call more.
  package init(name: String, isWakeable: Bool = false) {
    self.name = name
    alarm = isWakeable ? Alarm() : nil
    StandardStreams.reserveStandardDescriptors()
    isOutputPipe = Descriptor.isPipe(STDOUT_FILENO)
    Heap.growInLargeSteps()
    Signals.install()
  }

  /// Wakes a read that waits, or the next one, which then returns nothing.
  ///
  /// Any thread may call it.
  package func wake() {
    alarm?.ring()
  }

  /// Reads of this size or more indicate bulk input.
  private static var largeByteCount: Int { 4096 }

  @inline(never)
  private func prepareForBulkInput(_ byteCount: Int) {
    // The heap grows by little with a few requests.
    Heap.offerGrowth()
    // A full pipe blocks its writer.
    if byteCount >= Descriptor.defaultPipeByteCount, !isInputWidened.load(ordering: .relaxed) {
      isInputWidened.store(true, ordering: .relaxed)
      System.enlargePipe(STDIN_FILENO, to: Descriptor.pipeByteCountMax)
    }
  }

  package var now: Instant { MonotonicClock.now }

  /// Without a deadline the read itself waits: that is one system call less for each request.
  @inline(__always)
  package func read(
    into room: UnsafeMutableRawBufferPointer, before deadline: Instant?
  ) -> InputOutcome {
    if alarm == nil, deadline == nil, !Signals.hasEndedInput {
      // SAFETY: the room is as large as it says.
      let count = unsafe readInput(into: room)
      if count > 0 {
        if count >= Self.largeByteCount { prepareForBulkInput(count) }
        return .bytes(count)
      }
      // On error take the slow path, which retries and reports it.
      return unsafe count == 0 ? .ended : readAfterWaiting(into: room, before: nil)
    }
    return unsafe readAfterWaiting(into: room, before: deadline)
  }

  @inline(never)
  private func readAfterWaiting(
    into room: UnsafeMutableRawBufferPointer, before deadline: Instant?
  ) -> InputOutcome {
    while !Signals.hasEndedInput {
      if alarm != nil || deadline != nil {
        switch wait(before: deadline) {
        case .ready: break
        case .interrupted: continue
        case .timeout, .rung: return .nothing
        }
      }
      // SAFETY: the room is as large as it says.
      let count = unsafe readInput(into: room)
      if count > 0 {
        if count >= Self.largeByteCount { prepareForBulkInput(count) }
        return .bytes(count)
      }
      guard count < 0 else { return .ended }
      switch errno {
      case EINTR: break
      case EAGAIN: if deadline == nil { Descriptor.wait(STDIN_FILENO, for: POLLIN, timeout: -1) }
      default: return .failed(errno)
      }
    }
    return .ended
  }

  /// Waits until there is input, or until `deadline`.
  ///
  /// - Returns: `.timeout` only if the deadline has come.
  private func wait(before deadline: Instant?) -> Alarm.Outcome {
    let timeout = deadline.map { now.milliseconds(until: $0) } ?? -1
    let outcome =
      alarm?.wait(for: STDIN_FILENO, timeout: timeout)
      ?? (Descriptor.wait(STDIN_FILENO, for: POLLIN, timeout: timeout) ? .ready : .timeout)
    if case .timeout = outcome, let deadline, deadline > now { return .interrupted }
    return outcome
  }

  /// How many written bytes the reader has not taken; 0 if the system cannot tell, or the output is not a
  /// pipe.
  package var unreadByteCount: Int {
    isOutputPipe ? Int(System.unreadByteCount(STDOUT_FILENO) ?? 0) : 0
  }

  @inline(__always)
  package func write(_ bytes: RawSpan, before due: Instant?) -> OutputOutcome {
    unsafe output.write(bytes, before: due)
  }

  package func write(
    _ bytes: RawSpan, with borrowed: BorrowedBytes, before due: Instant?
  ) -> OutputOutcome {
    unsafe output.write(bytes, with: borrowed, before: due)
  }

  package func endInput() {
    Signals.endInput()
  }

  package func startThread(_ body: @escaping @Sendable () -> Void) -> Bool {
    System.availableProcessorCount > 1 && SecondThread.start(body)
  }

  @discardableResult
  package func report(_ line: String) -> Bool {
    StandardError.write("\(name): \(line)")
  }
}

/// Calls read(2) on standard input; inside `ProcessHost` a method hides that name.
///
/// SAFETY: the caller has shown that the room is as large as it says.
@unsafe
private func readInput(into room: UnsafeMutableRawBufferPointer) -> Int {
  unsafe read(STDIN_FILENO, room.baseAddress, room.count)
}
