/// The lines sent in one direction over a node's pipe, addressed by their start position.
///
/// A history holds only positions; the recorder decides where the bytes are stored.
package protocol RecordedLines {
  /// The line that begins at a position of the stream, without its newline; `nil` if it was not recorded or
  /// does not exist.
  func line(at position: Int64) -> [UInt8]?

  /// The time of the line at `position`, in nanoseconds from the start of the run; `nil` if only the
  /// history has it.
  func time(at position: Int64) -> Int64?
}

extension RecordedLines {
  package func time(at position: Int64) -> Int64? { nil }
}
