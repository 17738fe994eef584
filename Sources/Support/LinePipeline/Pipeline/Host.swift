import Platform

/// The surroundings of a node: its input, its output, its clock, and a second thread if one can be had.
///
/// The pipeline asks nothing else of the system. `ProcessHost` is a process with its standard streams.
/// In a test the host is a queue of bytes and a clock that is moved by hand, and many nodes live in one
/// process.
@usableFromInline
package protocol Host: AnyObject, Sendable {
  var now: Instant { get }

  /// Waits until there is input, or until `deadline` (nil: without limit), and reads what there is, as
  /// far as there is room.
  func read(into room: UnsafeMutableRawBufferPointer, before deadline: Instant?) -> InputOutcome

  /// Writes all of `bytes` to the output, which are whole lines; called by one thread at a time.
  ///
  /// - Parameter due: when lines that have not been taken are dropped; nil: never.
  func write(_ bytes: RawSpan, before due: Instant?) -> OutputOutcome

  /// Writes `bytes` with the borrowed bytes inserted; together they are whole lines.
  func write(_ bytes: RawSpan, with borrowed: BorrowedBytes, before due: Instant?) -> OutputOutcome

  /// Ends the input: a read that waits, and each one that follows, returns `.ended`. Any thread may
  /// call it.
  func endInput()

  /// Starts a second thread.
  ///
  /// - Returns: whether there is one.
  func startThread(_ body: @escaping @Sendable () -> Void) -> Bool

  /// Prints a line for the operator; it is not part of the output.
  ///
  /// - Returns: false if the line was dropped because printing it would block.
  @discardableResult
  func report(_ line: String) -> Bool
}

extension Host {
  /// Copies the borrowed bytes into the text, and writes the result.
  package func write(
    _ bytes: RawSpan, with borrowed: BorrowedBytes, before due: Instant?
  ) -> OutputOutcome {
    write(borrowed.joined(with: bytes).bytes, before: due)
  }
}

@usableFromInline
package enum InputOutcome: Equatable, Sendable {
  /// So many bytes came, at least one.
  case bytes(Int)
  /// The deadline has come, and nothing else; or the host is one that does not wait.
  case nothing
  /// There is no more input.
  case ended
  /// Reading failed, with this error number.
  case failed(Int32)
}

@usableFromInline
package enum OutputOutcome: Equatable, Sendable {
  case written
  /// The last lines were dropped, because the reader had not taken them by the deadline.
  case late(lineCount: Int)
  /// The reader has closed its end.
  case closed
  /// A signal has ended the input, and the reader has taken nothing for too long since.
  case stalled
  /// Writing failed, with this error number.
  case failed(Int32)
}
