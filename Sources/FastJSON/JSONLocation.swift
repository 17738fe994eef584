/// A line and column in a document, as an editor shows them.
///
/// Errors hold only a byte offset. The line and column are computed from the document on demand:
///
///     print("\(error) (\(error.location(in: text)))")
public struct JSONLocation: Equatable, Sendable {
  /// The one-based line number; lines end with LF or CRLF.
  public var line: Int
  /// The one-based column, counted in Unicode scalars.
  public var column: Int

  /// Creates a location from a line and a column.
  public init(line: Int, column: Int) {
    self.line = line
    self.column = column
  }

  /// Computes the location of a byte offset in UTF-8 text; an offset beyond the end gives the end.
  ///
  /// - Complexity: O(`offset`).
  @inlinable
  public init(ofByte offset: Int, in text: some Sequence<UInt8>) {
    self.init(line: 1, column: 1)
    for byte in text.prefix(max(0, offset)) {
      if byte == ASCII.lineFeed {
        line += 1
        column = 1
      } else if byte & 0xC0 != 0x80 {
        column += 1
      }
    }
  }
}

extension JSONLocation: CustomStringConvertible {
  /// The location in the form `line 3, column 14`.
  public var description: String { "line \(line), column \(column)" }
}

extension JSONError {
  /// Returns the line and column of this error in the UTF-8 bytes that were read.
  ///
  /// - Complexity: O(`offset`).
  @inlinable
  public func location(in text: some Sequence<UInt8>) -> JSONLocation {
    JSONLocation(ofByte: offset, in: text)
  }
}

extension JSONViewError {
  /// Returns the line and column of this error in the UTF-8 bytes of the document.
  ///
  /// - Complexity: O(`offset`).
  @inlinable
  public func location(in text: some Sequence<UInt8>) -> JSONLocation {
    JSONLocation(ofByte: offset, in: text)
  }
}
