import MKPlatform

/// A node's interface to the system: its input, output and clock, and an optional second thread.
///
/// The pipeline needs nothing else from the system. `ProcessHost` implements it with the process's standard
/// streams. In tests the host consists of byte queues and a virtual clock, so many nodes can share one
/// process.
@usableFromInline
package protocol Host: AnyObject, Sendable {
  var now: Instant { get }

  /// Waits for input until `deadline`, or indefinitely if it is nil, and reads as much as fits into `room`.
  func read(into room: UnsafeMutableRawBufferPointer, before deadline: Instant?) -> InputOutcome

  /// Writes complete lines to the output; called by one thread at a time.
  ///
  /// Lines that the reader has not accepted by `deadline` are dropped. If `deadline` is nil, none are dropped.
  func write(_ bytes: RawSpan, before deadline: Instant?) -> OutputOutcome

  /// Writes `bytes` with the borrowed bytes inserted; together they form complete lines.
  func write(_ bytes: RawSpan, with borrowed: BorrowedBytes, before deadline: Instant?)
    -> OutputOutcome

  /// The total time for which writes with a deadline have waited for the reader, without pauses of the process.
  ///
  /// Any thread may read it.
  var outputWaitNanoseconds: UInt64 { get }

  /// Ends the input, so that a blocked read and all later reads return `.ended`.
  ///
  /// Any thread may call it.
  func endInput()

  /// The signals that have ended the input; nil if there has been none.
  var stopSignals: StopSignals? { get }

  /// Starts a second thread.
  ///
  /// - Returns: whether the thread was started.
  func startThread(_ body: @escaping @Sendable () -> Void) -> Bool

  /// Prints a line for the operator; it is not part of the output.
  ///
  /// - Returns: false if the line was dropped because printing it would block.
  @discardableResult
  func report(_ line: String) -> Bool
}

extension Host {
  /// The default for a host whose writes never block.
  package var outputWaitNanoseconds: UInt64 { 0 }

  /// Copies the borrowed bytes into the text, and writes the result.
  package func write(
    _ bytes: RawSpan, with borrowed: BorrowedBytes, before deadline: Instant?
  ) -> OutputOutcome {
    write(borrowed.joined(with: bytes).bytes, before: deadline)
  }
}

/// The signals with which the operator has asked a node to stop.
@usableFromInline
package struct StopSignals: Sendable {
  /// When the first one arrived.
  let firstTime: Instant
  /// Whether the operator has repeated the request.
  let isRepeated: Bool
}

@usableFromInline
package enum InputOutcome: Equatable, Sendable {
  /// The number of bytes read, which is at least one.
  case bytes(Int)
  /// No input arrived before the deadline, or the host does not block.
  case nothing
  /// There is no more input.
  case ended
  /// Reading failed, with this error number.
  case failed(Int32)
}

@usableFromInline
package enum OutputOutcome: Equatable, Sendable {
  case written
  /// The last lines were dropped, because they had not been written by the deadline.
  case late(lineCount: Int)
  /// The reader has closed its end.
  case closed
  /// A signal has ended the input, and the reader has since made no progress for the grace period.
  case stalled
  /// Writing failed, with this error number.
  case failed(Int32)
}
