/// The lines that went one way over a node's pipe, found by the position at which they begin.
///
/// A history holds positions only; the recorder decides where the bytes are kept.
package protocol RecordedLines {
  /// The line that begins at a position of the stream, without its newline; `nil` if it was not
  /// kept, or if there is none.
  func line(at position: Int64) -> [UInt8]?

  /// When that line went over the pipe, in nanoseconds from the start of the run; `nil` if only the history
  /// knows.
  func time(at position: Int64) -> Int64?
}

extension RecordedLines {
  package func time(at position: Int64) -> Int64? { nil }
}
